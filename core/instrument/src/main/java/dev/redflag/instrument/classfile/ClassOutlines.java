package dev.redflag.instrument.classfile;

import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;

/**
 * Reads and remembers what classes declare, without their code. Safe for use by several threads.
 */
@NullMarked
public final class ClassOutlines {

  private final ClassFiles files;
  private final Map<String, ClassShape> known = Collections.synchronizedMap(new HashMap<>());

  public ClassOutlines(ClassFiles files) {
    this.files = files;
  }

  /** Returns the shape of a class by its internal name. It is empty if the file cannot be read. */
  public ClassShape of(String name) {
    ClassShape shape = known.get(name);
    if (shape == null) {
      shape =
          (name.startsWith("[") || name.equals("java/lang/Object"))
              ? ClassShape.MISSING
              : read(name);
      known.put(name, shape);
    }
    return shape;
  }

  /** Returns the shape of a class, but an empty one for the packages {@code java.*}. */
  public ClassShape outsideJdk(String name) {
    return ClassShape.isJdk(name) ? ClassShape.MISSING : of(name);
  }

  /** Adds a class that the caller has read, and whose file the source may not have. */
  public void add(ClassShape shape) {
    known.put(shape.internalName, shape);
  }

  private ClassShape read(String name) {
    try {
      byte[] bytes = files.read(name + ".class");
      return bytes == null ? ClassShape.MISSING : ClassShape.read(new ClassReader(bytes));
    } catch (IOException | RuntimeException e) {
      return ClassShape.MISSING; // The loader is closed, or no JVM could load this file.
    }
  }
}
