package dev.redflag.scan.code;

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

  private final int access;

  Declaration(
      String name,
      int access,
      @Nullable List<AnnotationNode> visible,
      @Nullable List<AnnotationNode> invisible) {
    this.name = Objects.requireNonNull(name);
    this.access = access;
    this.annotations =
        (visible == null && invisible == null)
            ? List.of()
            : Stream.concat(Stream.ofNullable(visible), Stream.ofNullable(invisible))
                .flatMap(List::stream)
                .map(Declaration::simpleName)
                .toList();
  }

  private static String simpleName(AnnotationNode annotation) {
    String type = Type.getType(annotation.desc).getInternalName();
    return type.substring(Math.max(type.lastIndexOf('/'), type.lastIndexOf('$')) + 1);
  }

  /** Returns true if it has one of these access flags. */
  public final boolean is(int flags) {
    return (access & flags) != 0;
  }
}
