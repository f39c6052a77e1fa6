package dev.redflag.twins.shared;

import dev.redflag.agent.tests.Reflective;
import dev.redflag.runtime.memory.Memory;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Finds the classes and the static objects of libraries, without initializing a class. */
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

  /** Returns what the current thread has in the static thread-local variables of a class. */
  @SuppressWarnings("unchecked") // Each value returns to the variable that it came from.
  public static Map<ThreadLocal<Object>, Object> threadLocalsOf(String className) {
    Map<ThreadLocal<Object>, Object> values = new LinkedHashMap<>();
    for (Object constant : staticsOf(className)) {
      Object value = constant instanceof ThreadLocal<?> local ? local.get() : null;
      if (value != null) {
        values.put((ThreadLocal<Object>) constant, value);
      }
    }
    return values;
  }

  /** Calls a static method of a class that the program has initialized, and else returns null. */
  public static @Nullable Object callStatic(String type, String name, Object... arguments) {
    Class<?> owner = staticsOf(type).isEmpty() ? null : find(type);
    Method method = owner == null ? null : Reflective.declared(owner, name, arguments.length);
    return (method == null || !Modifier.isStatic(method.getModifiers()))
        ? null
        : Reflective.invoke(method, null, arguments);
  }
}
