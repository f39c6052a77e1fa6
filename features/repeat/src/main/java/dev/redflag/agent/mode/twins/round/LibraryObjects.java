package dev.redflag.agent.mode.twins.round;

import dev.redflag.runtime.memory.Memory;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and copies the internal objects of libraries, without running their code. */
public final class LibraryObjects {
  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
              .flatMap(owner -> Stream.of(owner.getDeclaredFields()))
              .filter(field -> !field.getType().isPrimitive())
              .toList();
        }
      };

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
    return FIELDS.get(type).stream()
        .filter(field -> Modifier.isStatic(field.getModifiers()))
        .map(
            field ->
                Memory.U.getReference(
                    Memory.U.staticFieldBase(field), Memory.U.staticFieldOffset(field)))
        .filter(Objects::nonNull)
        .toList();
  }

  /**
   * Returns an object whose reference fields are derived from another's. Its other fields are zero.
   */
  static Object copyOf(Object original, UnaryOperator<Object> ofPart) {
    try {
      Object copy = Memory.U.allocateInstance(original.getClass());
      for (Field field : FIELDS.get(original.getClass())) {
        if (!Modifier.isStatic(field.getModifiers())) {
          long offset = Memory.U.objectFieldOffset(field);
          Object part = Memory.U.getReference(original, offset);
          Memory.U.putReference(copy, offset, part == null ? null : ofPart.apply(part));
        }
      }
      return copy;
    } catch (InstantiationException e) {
      throw new IllegalArgumentException(e);
    }
  }
}
