package dev.redflag.twins.shared;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.memory.RawValues;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and writes the fields of the program's objects, without running its code. */
public final class ObjectFields {
  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
              .flatMap(owner -> Stream.of(owner.getDeclaredFields()))
              .toList();
        }
      };

  private ObjectFields() {}

  /** Returns the instance fields that hold references, with the inherited ones. */
  public static List<Field> referencesOf(Class<?> type) {
    return fieldsOf(type, false).stream().filter(field -> !field.getType().isPrimitive()).toList();
  }

  /** Returns the static or the instance fields of a class, with the inherited ones. */
  public static List<Field> fieldsOf(Class<?> type, boolean isStatic) {
    return FIELDS.get(type).stream()
        .filter(field -> Modifier.isStatic(field.getModifiers()) == isStatic)
        .toList();
  }

  /** Returns true if all instance fields of a class are final. */
  public static boolean areFinal(Class<?> type) {
    return fieldsOf(type, false).stream().allMatch(field -> Modifier.isFinal(field.getModifiers()));
  }

  /**
   * Returns the value of a field, with a primitive one as its bits. A static field ignores the
   * holder.
   */
  public static @Nullable Object get(Object holder, Field field) {
    boolean isStatic = Modifier.isStatic(field.getModifiers());
    Object base = isStatic ? Memory.U.staticFieldBase(field) : holder;
    long at = isStatic ? Memory.U.staticFieldOffset(field) : Memory.U.objectFieldOffset(field);
    return switch (field.getType().descriptorString()) {
      case "J", "D" -> Memory.U.getLong(base, at);
      case "I", "F" -> Memory.U.getInt(base, at);
      case "S", "C" -> Memory.U.getShort(base, at);
      case "B", "Z" -> Memory.U.getByte(base, at);
      default -> Memory.U.getReference(base, at);
    };
  }

  /** Stores a value that {@link #get} has returned for the same field. */
  public static void restore(Object holder, Field field, @Nullable Object value) {
    boolean isStatic = Modifier.isStatic(field.getModifiers());
    Object base = isStatic ? Memory.U.staticFieldBase(field) : holder;
    long at = isStatic ? Memory.U.staticFieldOffset(field) : Memory.U.objectFieldOffset(field);
    long bits = (field.getType().isPrimitive() && value instanceof Number n) ? n.longValue() : 0;
    switch (field.getType().descriptorString()) {
      case "J", "D" -> Memory.U.putLongVolatile(base, at, bits);
      case "I", "F" -> Memory.U.putIntVolatile(base, at, (int) bits);
      case "S", "C" -> Memory.U.putShortVolatile(base, at, (short) bits);
      case "B", "Z" -> Memory.U.putByteVolatile(base, at, (byte) bits);
      default -> Memory.U.putReferenceVolatile(base, at, value);
    }
  }

  /** Stores a value, unless the field cannot hold it. */
  public static void set(Object holder, Field field, @Nullable Object value) {
    if (value == null || field.getType().isInstance(value)) {
      Memory.U.putReference(holder, Memory.U.objectFieldOffset(field), value);
    }
  }

  /** Returns a new object with the same values in all fields. No constructor runs. */
  public static Object shallowCopy(Object original) {
    Object copy;
    try {
      copy = Memory.U.allocateInstance(original.getClass());
    } catch (InstantiationException e) {
      throw new IllegalArgumentException(e);
    }
    for (Field field : fieldsOf(original.getClass(), false)) {
      RawValues.copy(field, original, copy);
    }
    return copy;
  }

  /** Returns a new object whose references are derived from another's. */
  public static Object copyOf(Object original, UnaryOperator<Object> ofPart) {
    Object copy = shallowCopy(original);
    for (Field field : referencesOf(original.getClass())) {
      Object part = get(original, field);
      if (part != null) {
        set(copy, field, ofPart.apply(part));
      }
    }
    return copy;
  }
}
