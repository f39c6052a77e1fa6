package dev.redflag.scan.code;

import dev.redflag.instrument.classfile.RecordedMethod;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AnnotationNode;

/** A class, field or method of the scanned code. Each has one instance. */
public abstract class Declaration {
  public final String name;

  /** The simple names of its annotations. */
  public final List<String> annotations;

  final List<AnnotationNode> annotationNodes;
  private final int access;
  private final int hash = System.identityHashCode(this);

  Declaration(
      String name,
      int access,
      @Nullable List<AnnotationNode> visible,
      @Nullable List<AnnotationNode> invisible) {
    this.name = Objects.requireNonNull(name);
    this.access = access;
    this.annotationNodes = List.copyOf(RecordedMethod.annotationsOf(visible, invisible));
    this.annotations =
        annotationNodes.isEmpty()
            ? List.of()
            : annotationNodes.stream().map(Declaration::simpleName).toList();
  }

  private static String simpleName(AnnotationNode annotation) {
    String type = Type.getType(annotation.desc).getInternalName();
    return type.substring(Math.max(type.lastIndexOf('/'), type.lastIndexOf('$')) + 1);
  }

  /** Returns the strings and the names of the enum constants in its annotations. */
  public final List<String> annotationValues() {
    return annotationNodes.stream()
        .flatMap(annotation -> Stream.ofNullable(annotation.values))
        .flatMap(List::stream)
        .map(value -> value instanceof String[] constant ? constant[1] : value.toString())
        .toList();
  }

  /** Returns the first of some string elements of an annotation, given by its simple name. */
  public final @Nullable String annotationText(String type, String... elements) {
    int index = annotations.indexOf(type);
    List<Object> values = index < 0 ? null : annotationNodes.get(index).values;
    for (int i = 0; values != null && i < values.size(); i += 2) {
      if (List.of(elements).contains(values.get(i)) && values.get(i + 1) instanceof String text) {
        return text;
      }
    }
    return null;
  }

  /** Returns true if it has one of these access flags. */
  public final boolean is(int flags) {
    return (access & flags) != 0;
  }

  /** Declarations are hot keys, and the inherited method is slow without the optimizing JIT. */
  @Override
  @SuppressWarnings("EqualsHashCode") // Equality stays identity.
  public final int hashCode() {
    return hash;
  }
}
