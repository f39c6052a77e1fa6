package dev.redflag.agent.mode.rows.call;

import dev.redflag.runtime.memory.Memory;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and writes the fields of the program's objects, without running its code. */
final class ObjectFields {
  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
              .flatMap(owner -> Stream.of(owner.getDeclaredFields()))
              .filter(field -> !Modifier.isStatic(field.getModifiers()))
              .toList();
        }
      };

  private ObjectFields() {}

  /** Returns the instance fields that hold references, with the inherited ones. */
  static List<Field> referencesOf(Class<?> type) {
    return FIELDS.get(type).stream().filter(field -> !field.getType().isPrimitive()).toList();
  }

  /** Returns true if all instance fields of a class are final. */
  static boolean areFinal(Class<?> type) {
    return FIELDS.get(type).stream().allMatch(field -> Modifier.isFinal(field.getModifiers()));
  }

  static @Nullable Object get(Object holder, Field field) {
    return Memory.U.getReference(holder, Memory.U.objectFieldOffset(field));
  }

  /** Stores a value, unless the field cannot hold it. */
  static void set(Object holder, Field field, @Nullable Object value) {
    if (value == null || field.getType().isInstance(value)) {
      Memory.U.putReference(holder, Memory.U.objectFieldOffset(field), value);
    }
  }

  /** Returns a new object with the same values in all fields. No constructor runs. */
  static Object shallowCopy(Object original) {
    Object copy;
    try {
      copy = Memory.U.allocateInstance(original.getClass());
    } catch (InstantiationException e) {
      throw new IllegalArgumentException(e);
    }
    for (Field field : FIELDS.get(original.getClass())) {
      long at = Memory.U.objectFieldOffset(field);
      switch (field.getType().descriptorString()) {
        case "J", "D" -> Memory.U.putLong(copy, at, Memory.U.getLong(original, at));
        case "I", "F" -> Memory.U.putInt(copy, at, Memory.U.getInt(original, at));
        case "S", "C" -> Memory.U.putShort(copy, at, Memory.U.getShort(original, at));
        case "B", "Z" -> Memory.U.putByte(copy, at, Memory.U.getByte(original, at));
        default -> Memory.U.putReference(copy, at, Memory.U.getReference(original, at));
      }
    }
    return copy;
  }
}
