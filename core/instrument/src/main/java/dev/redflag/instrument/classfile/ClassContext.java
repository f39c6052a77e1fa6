package dev.redflag.instrument.classfile;

import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.ClassRecords;
import dev.redflag.runtime.site.FieldRecord;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the classes and fields that the code of one class names, as far as that is possible
 * without loading a class. All class names are internal names.
 */
@NullMarked
public final class ClassContext {
  private final ClassShape shape;
  private final @Nullable ClassLoader loader;
  private final ClassRecord record;

  /** The key is the name, followed by the descriptor if an earlier field has the same name. */
  private @Nullable Map<String, FieldRecord> ownFields;

  private final Map<String, @Nullable ClassRecord> otherClasses = new HashMap<>();

  /** Creates the context of a class; {@code loader} is null for the boot class loader. */
  public ClassContext(ClassShape shape, @Nullable ClassLoader loader, ClassRecord record) {
    this.shape = shape;
    this.loader = loader;
    this.record = record;
  }

  private Map<String, FieldRecord> ownFields() {
    if (ownFields != null) {
      return ownFields;
    }
    ownFields = new HashMap<>();
    for (ClassShape.Member declared : shape.fields) {
      FieldRecord field = record.field(declared.name(), declared.descriptor());
      if (field != null && field.access() == declared.access()) {
        boolean overloaded = ownFields.containsKey(declared.name());
        ownFields.put(
            overloaded ? declared.name() + ';' + declared.descriptor() : declared.name(), field);
      }
    }
    return ownFields;
  }

  public String internalName() {
    return shape.internalName;
  }

  /** Returns the major version of the class file. */
  public int version() {
    return shape.version;
  }

  public ClassRecord record() {
    return record;
  }

  /** Whether the class declares {@code finalize()}. */
  public boolean hasFinalizer() {
    return shape.hasFinalizer();
  }

  /** Returns true if the class declares a native method of this name. */
  public boolean declaresNative(String method) {
    return shape.nativeMethods().contains(method);
  }

  /** Whether a name denotes this class. */
  public boolean isOwn(String owner) {
    return owner.equals(shape.internalName);
  }

  /** Whether a class is known to have no JDK superclass other than {@code Object}. */
  public boolean extendsObject(String owner) {
    ClassRecord known = recordOf(owner);
    return known != null && known.extendsObject;
  }

  /** Returns the record of this class, or of another class that the same loader has defined. */
  public @Nullable ClassRecord recordOf(String owner) {
    return isOwn(owner) ? record : recordOfOther(owner);
  }

  /**
   * Returns the record of another class if this class's loader has defined it. Only then is it
   * certain that the JVM resolves the name to that class.
   */
  public @Nullable ClassRecord recordOfOther(String owner) {
    ClassRecord known = otherClasses.get(owner);
    if (known == null && !otherClasses.containsKey(owner)) {
      known = ClassRecords.classRecord(owner.replace('/', '.'), loader);
      otherClasses.put(owner, known);
    }
    return known;
  }

  /** Returns the names that were passed to {@link #recordOfOther} so far. */
  public Set<String> consultedClasses() {
    return otherClasses.keySet();
  }

  /** Returns the field that an instruction names, if its owner is known to declare it. */
  public @Nullable FieldRecord declared(String owner, String name, String descriptor) {
    if (isOwn(owner)) {
      FieldRecord first = ownFields().get(name);
      return first == null || first.descriptor().equals(descriptor)
          ? first
          : ownFields().get(name + ';' + descriptor);
    }
    ClassRecord declaring = recordOfOther(owner);
    return declaring == null ? null : declaring.field(name, descriptor);
  }

  /** Returns the kind of the field that an instruction names. */
  public FieldKind kind(String owner, String name, String descriptor) {
    FieldRecord field = declared(owner, name, descriptor);
    if (field == null) {
      return FieldKind.UNKNOWN;
    }
    if (field.isVolatile()) {
      return FieldKind.VOLATILE;
    }
    return (field.isFinal() && !field.isLateFinal()) ? FieldKind.FINAL : FieldKind.PLAIN;
  }

  /**
   * Returns the field that an instruction names, if its owner declares both the field and its
   * shadow words, so that instrumented code can load them directly. Shadow words that all fields of
   * an object share belong to the topmost class that has any. That is certain to be the owner only
   * if the owner extends {@code Object}.
   */
  public @Nullable FieldRecord withShadowWords(String owner, String name, String descriptor) {
    FieldRecord field = declared(owner, name, descriptor);
    boolean hasWords =
        field != null
            && (Members.areOf(field) || (Members.areShared(field) && extendsObject(owner)));
    return hasWords ? field : null;
  }
}
