package dev.redflag.twins.frameworks;

import dev.redflag.runtime.memory.Memory;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;

/**
 * Creates the second twin's test instance for the frameworks that cannot. It is a new object if its
 * constructor can be called, and otherwise a shallow copy of the first.
 */
final class TestInstances {
  private TestInstances() {}

  static Object ofJunit3(Object first, String name) throws ReflectiveOperationException {
    Constructor<?> usual = null;
    for (Constructor<?> constructor : first.getClass().getDeclaredConstructors()) {
      if (constructor.getParameterCount() > 0
          && !List.of(constructor.getParameterTypes()).equals(List.of(String.class))) {
        return copyOf(first);
      }
      usual = constructor;
    }
    return usual == null
        ? copyOf(first)
        : create(first, usual, Arrays.copyOf(new Object[] {name}, usual.getParameterCount()));
  }

  /**
   * Returns a new instance if the class has only a constructor without parameters, and otherwise a
   * copy.
   */
  static Object ofTestNg(Object first) throws ReflectiveOperationException {
    Constructor<?>[] constructors = first.getClass().getDeclaredConstructors();
    return (constructors.length == 1 && constructors[0].getParameterCount() == 0)
        ? create(first, constructors[0])
        : copyOf(first);
  }

  /** The fields that the constructor leaves empty get what was injected into the first instance. */
  private static Object create(Object first, Constructor<?> constructor, Object... arguments)
      throws ReflectiveOperationException {
    constructor.setAccessible(true);
    return copyFields(first, constructor.newInstance(arguments), false);
  }

  static Object copyOf(Object first) throws ReflectiveOperationException {
    return copyFields(first, Memory.U.allocateInstance(first.getClass()), true);
  }

  private static Object copyFields(Object from, Object to, boolean all)
      throws IllegalAccessException {
    for (Class<?> type = from.getClass(); type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())
            && field.trySetAccessible()
            && (all || field.get(to) == null)) {
          field.set(to, field.get(from));
        }
      }
    }
    return to;
  }
}
