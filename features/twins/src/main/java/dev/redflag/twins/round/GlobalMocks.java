package dev.redflag.twins.round;

import dev.redflag.twins.shared.LibraryObjects;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;

/**
 * Recognizes the tests that mock static methods, objects or constructors for all threads. One twin
 * would reset or remove such a mock while the other relies on it. Callers have the hooks off.
 */
public final class GlobalMocks extends ClassValue<Boolean> {
  private static final List<String> LIBRARIES =
      List.of("io.mockk.MockK", "org.powermock.core.MockRepository", "mockit.MockUp");

  /** Kotlin inlines most of MockK's functions, which leaves the names of its factories. */
  private static final Pattern USE =
      Pattern.compile(
          "mockk(Static|Object|Constructor)|MockKGateway\\$(Static|Object|Constructor)MockFactory|org/powermock/(api|modules)/|\\bL?mockit/");

  private static final Pattern TYPE = Pattern.compile("L([\\w/$]+);");
  private static final int CONSTANT_CLASS = 7;

  /** Searches a test class, and all classes in its directory or jar that it leads to. */
  @Override
  protected Boolean computeValue(Class<?> test) {
    if (LIBRARIES.stream().allMatch(name -> LibraryObjects.find(name) == null)) {
      return false;
    }
    Set<String> seen = new HashSet<>();
    Set<String> places = new HashSet<>();
    for (Class<?> type = test;
        type != null && type.getClassLoader() != null;
        type = type.getSuperclass()) {
      String name = Type.getInternalName(type);
      seen.add(name);
      if (test.getResource('/' + name + ".class") == null) {
        return true; // Code that cannot be read may use them.
      }
      places.add(placeOf(test.getResource('/' + name + ".class"), name));
    }
    Deque<String> left = new ArrayDeque<>(seen);
    while (!left.isEmpty()) {
      String name = left.remove();
      URL file = test.getResource('/' + name + ".class");
      if (file != null && places.contains(placeOf(file, name))) {
        try (InputStream in = file.openStream()) {
          byte[] bytes = in.readAllBytes();
          String text = new String(bytes, StandardCharsets.ISO_8859_1);
          if (USE.matcher(text).find()) {
            return true;
          }
          Stream.concat(
                  classesIn(new ClassReader(bytes)),
                  TYPE.matcher(text).results().map(type -> type.group(1)))
              .filter(type -> !type.startsWith("java/"))
              .filter(seen::add)
              .forEach(left::add);
        } catch (IOException | IllegalArgumentException e) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns the directory or jar of a class file. */
  static String placeOf(@Nullable URL file, String name) {
    return String.valueOf(file).replaceFirst("(/[^/]*){" + name.split("/", -1).length + "}$", "");
  }

  private static Stream<String> classesIn(ClassReader file) {
    char[] buffer = new char[file.getMaxStringLength()];
    return IntStream.range(1, file.getItemCount())
        .map(file::getItem)
        .filter(offset -> offset > 0 && file.readByte(offset - 1) == CONSTANT_CLASS)
        .mapToObj(offset -> file.readUTF8(offset, buffer));
  }
}
