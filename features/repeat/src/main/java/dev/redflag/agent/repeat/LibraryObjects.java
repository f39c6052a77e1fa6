package dev.redflag.agent.repeat;

import dev.redflag.runtime.memory.Memory;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Finds the classes and the static objects of libraries, without running their code. */
public final class LibraryObjects {

  /** By loader, the classes that it does not have. A failed search of a class path is slow. */
  private static final Map<ClassLoader, Set<String>> ABSENT =
      Collections.synchronizedMap(new WeakHashMap<>());

  private LibraryObjects() {}

  /** Returns a class that the tests can see, without initializing it. */
  public static @Nullable Class<?> find(String name) {
    ClassLoader loader =
        Objects.requireNonNullElseGet(
            Thread.currentThread().getContextClassLoader(), ClassLoader::getSystemClassLoader);
    Set<String> absent = ABSENT.computeIfAbsent(loader, key -> ConcurrentHashMap.newKeySet());
    try {
      return absent.contains(name) ? null : Class.forName(name, false, loader);
    } catch (ClassNotFoundException | LinkageError e) {
      absent.add(name);
      return null;
    }
  }

  /** Returns the objects in the static fields of a class, if the tests have used it. */
  public static List<Object> staticsOf(String className) {
    Class<?> type = find(className);
    if (type == null || Memory.U.shouldBeInitialized(type)) {
      return List.of();
    }
    return ObjectFields.fieldsOf(type, true).stream()
        .filter(field -> !field.getType().isPrimitive())
        .map(field -> ObjectFields.get(type, field))
        .filter(Objects::nonNull)
        .toList();
  }
}
