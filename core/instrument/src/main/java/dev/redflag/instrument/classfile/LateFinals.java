package dev.redflag.instrument.classfile;

import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.ClassRecords;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;

/**
 * The final fields that a class assigns after {@code this} may have escaped. Unlike other final
 * fields, they can race.
 *
 * @param fields their names
 * @param leaksThis whether the class's own constructors may let the object escape
 */
@NullMarked
public record LateFinals(Set<String> fields, boolean leaksThis) {
  public static final LateFinals NONE = new LateFinals(Set.of(), false);

  /** Ends the search in damaged class files that extend each other. */
  private static final int MAX_DEPTH = 64;

  /** Examines a class that is being loaded. */
  public static LateFinals of(
      ClassReader reader, ClassShape shape, @Nullable ClassLoader loader, ClassFiles files) {
    Set<String> finals = new HashSet<>();
    for (ClassShape.Member field : shape.fields) {
      if ((field.access() & (Opcodes.ACC_STATIC | Opcodes.ACC_FINAL)) == Opcodes.ACC_FINAL) {
        finals.add(field.name());
      }
    }
    if (shape.isInterface()
        || "java/lang/Record".equals(shape.superName) // A record cannot get shadow words.
        || (finals.isEmpty() && (shape.access & Opcodes.ACC_FINAL) != 0)) {
      return NONE;
    }
    Constructors constructors = Constructors.of(reader);
    finals.retainAll(constructors.assigned);
    if (!finals.isEmpty() && !leaks(shape.superName, loader, files)) {
      finals.retainAll(constructors.assignedAfterEscape);
    }
    return new LateFinals(finals, constructors.leak);
  }

  /** Returns true if a class or one of its superclasses is known to let its objects escape. */
  private static boolean leaks(
      @Nullable String type, @Nullable ClassLoader loader, ClassFiles files) {
    String name = type;
    for (int i = 0; i < MAX_DEPTH && name != null && !ClassShape.isJdk(name); i++) {
      ClassRecord known = recordOf(name.replace('/', '.'), loader);
      if (known != null && known.superName != null) {
        if (known.leaksThis) {
          return true;
        }
        name = known.superName;
        continue;
      }
      try {
        byte[] bytes = files.read(name + ".class");
        if (bytes == null) {
          return false;
        }
        ClassReader reader = new ClassReader(bytes);
        if (Constructors.of(reader).leak) {
          return true;
        }
        name = reader.getSuperName();
      } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException unreadable) {
        return false; // Its class loader may decode the file first.
      }
    }
    return false;
  }

  private static @Nullable ClassRecord recordOf(String name, @Nullable ClassLoader loader) {
    ClassRecord record = ClassRecords.classRecord(name, loader);
    return (record != null || loader == null) ? record : recordOf(name, loader.getParent());
  }
}
