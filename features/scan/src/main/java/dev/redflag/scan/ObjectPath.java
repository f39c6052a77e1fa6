package dev.redflag.scan;

import dev.redflag.scan.code.FieldContents;
import dev.redflag.scan.code.ScannedClass;
import dev.redflag.scan.code.ScannedField;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;

/**
 * A shared object, named by the fields that lead to it from a class or from its shared instance.
 * Equal paths are the same object.
 */
final class ObjectPath implements Referent {
  private static final int MAX_LENGTH = 4;

  /** A class's lock is a sign of sharing only for its own fields, and for those of its parts. */
  private static final int MAX_GUARDED_LENGTH = 2;

  final ScannedClass rootClass;
  final boolean isStatic;
  final ObjectPath root;
  final List<ScannedField> fields;

  /** Whether the root is static or meant to be shared. Otherwise, only its locks suggest that. */
  final boolean isKnownShared;

  /** Whether the first field stands for a local variable, which only tasks share. */
  final boolean isLocal;

  /** Whether this is an element of the array or collection in the last field. */
  final boolean isElement;

  /** Whether this is an element, or lies behind one. It then stands for many objects. */
  final boolean passesElement;

  private final Map<@Nullable ScannedField, ObjectPath> children = new HashMap<>();

  /** Creates the path of a class object, of its shared instance, or of its local variables. */
  ObjectPath(ScannedClass rootClass, boolean isStatic, boolean isKnownShared, boolean isLocal) {
    this.isLocal = isLocal;
    this.isKnownShared = isKnownShared;
    this.rootClass = rootClass;
    this.isStatic = isStatic;
    root = this;
    fields = List.of();
    isElement = false;
    passesElement = false;
  }

  private ObjectPath(ObjectPath parent, @Nullable ScannedField field) {
    rootClass = parent.rootClass;
    isStatic = parent.isStatic;
    root = parent.root;
    isLocal = parent.isLocal;
    isKnownShared = parent.isKnownShared;
    fields = Stream.concat(parent.fields.stream(), Stream.ofNullable(field)).toList();
    isElement = field == null;
    passesElement = isElement || parent.passesElement;
  }

  Referent field(ScannedField field) {
    return (fields.size() == ((isKnownShared || isLocal) ? MAX_LENGTH : MAX_GUARDED_LENGTH)
            || fields.contains(field))
        ? Untracked.UNKNOWN
        : children.computeIfAbsent(field, key -> new ObjectPath(this, key));
  }

  Referent element() {
    return (passesElement || isRoot())
        ? Untracked.UNKNOWN
        : children.computeIfAbsent(null, key -> new ObjectPath(this, null));
  }

  boolean isRoot() {
    return fields.isEmpty();
  }

  ScannedField last() {
    return fields.get(fields.size() - 1);
  }

  /**
   * Returns true if the last field holds an array that the code creates for it, and that is not
   * empty.
   */
  boolean isOwnArray(FieldContents all) {
    return !isRoot()
        && last().symbol.descriptor().startsWith("[")
        && !all.of(last(), false).classes().isEmpty();
  }

  boolean isReplaceable() {
    return isElement || (!isRoot() && !last().is(Opcodes.ACC_FINAL));
  }

  FieldContents.Contents contents(FieldContents all) {
    return isRoot() ? FieldContents.Contents.UNKNOWN : all.of(last(), isElement);
  }

  boolean has(FieldContents.Trait trait, FieldContents all) {
    return contents(all).traits().contains(trait);
  }

  @Override
  public String toString() {
    return isRoot() ? rootClass + (isStatic ? ".class" : ".this") : last().toString();
  }
}
