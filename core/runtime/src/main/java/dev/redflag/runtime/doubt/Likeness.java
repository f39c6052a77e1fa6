package dev.redflag.runtime.doubt;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.memory.RawValues;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.Nullable;

/** Compares two objects field by field, without running any method of the program. */
final class Likeness {
  /** The most objects that one comparison visits, which also ends cycles. */
  private static final int BUDGET = 64;

  private int visited;

  private Likeness() {}

  /** Whether both have the same content. False if that cannot be determined. */
  static boolean lookAlike(@Nullable Object one, @Nullable Object other) {
    try {
      return new Likeness().compare(one, other);
    } catch (LinkageError | SecurityException e) {
      return false;
    }
  }

  private boolean compare(@Nullable Object one, @Nullable Object other) {
    if (one == other) {
      return true;
    }
    if (one == null || other == null || ++visited > BUDGET || one instanceof Enum<?>) {
      return false;
    }
    if (one instanceof String) {
      return one.equals(other); // its cached hash code may differ
    }
    Class<?> type = one.getClass();
    if (type.isArray()) {
      return type == other.getClass() && compareElements(one, other);
    }
    while (!type.isInstance(other)) {
      type = type.getSuperclass();
    }
    boolean related = type.getClassLoader() != null || one.getClass() == other.getClass();
    return related && type != Object.class && compareFields(type, one, other);
  }

  private boolean compareElements(Object one, Object other) {
    int length = Array.getLength(one);
    boolean primitive = one.getClass().getComponentType().isPrimitive();
    if (length != Array.getLength(other)) {
      return false;
    }
    for (int i = 0; i < length; i++) {
      Object element = Array.get(one, i);
      if (!(primitive
          ? element.equals(Array.get(other, i))
          : compare(element, Array.get(other, i)))) {
        return false;
      }
    }
    return true;
  }

  private boolean compareFields(Class<?> common, Object one, Object other) {
    for (Class<?> type = common; type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers()) && !compareField(field, one, other)) {
          return false;
        }
      }
    }
    return true;
  }

  private boolean compareField(Field field, Object one, Object other) {
    long at = Memory.U.objectFieldOffset(field);
    char type = field.getType().descriptorString().charAt(0);
    return RawValues.isReference(type)
        ? compare(Memory.U.getReference(one, at), Memory.U.getReference(other, at))
        : RawValues.bits(one, at, type) == RawValues.bits(other, at, type);
  }
}
