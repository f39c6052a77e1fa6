package dev.redflag.runtime.site;

import dev.redflag.runtime.memory.Memory;

/** What lies in a field of a primitive type, as a report shows it. */
public final class FieldContent {
  private FieldContent() {}

  /**
   * What lies there now; null for a {@code char}, which may be a piece of a text, and for a
   * reference.
   *
   * @param declaring the class that declares the field
   * @param base the object; of a static field, the class
   */
  public static String of(FieldRecord field, Class<?> declaring, Object base) {
    char type = field.descriptor().charAt(0);
    if (type == 'C' || type == 'L' || type == '[') {
      return null;
    }
    long offset = offsetOf(field, declaring);
    return switch (type) {
      case 'Z' -> Memory.U.getBoolean(base, offset) ? "true" : "false";
      case 'B' -> Integer.toString(Memory.U.getByte(base, offset));
      case 'S' -> Integer.toString(Memory.U.getShort(base, offset));
      case 'I' -> Integer.toString(Memory.U.getInt(base, offset));
      case 'J' -> Long.toString(Memory.U.getLong(base, offset));
      case 'F' -> Float.toString(Memory.U.getFloat(base, offset));
      default -> Double.toString(Memory.U.getDouble(base, offset));
    };
  }

  /**
   * Returns true if a field has a value other than its default. The holder of a static one is its
   * class.
   */
  public static boolean isSet(FieldRecord field, Class<?> declaring, Object holder) {
    long offset = offsetOf(field, declaring);
    return switch (field.descriptor().charAt(0)) {
      case 'Z', 'B' -> Memory.U.getByte(holder, offset) != 0;
      case 'C', 'S' -> Memory.U.getShort(holder, offset) != 0;
      case 'I', 'F' -> Memory.U.getInt(holder, offset) != 0;
      case 'J', 'D' -> Memory.U.getLong(holder, offset) != 0;
      default -> Memory.U.getReference(holder, offset) != null;
    };
  }

  /** Returns the offset of a field in its object or, if it is static, in its class. */
  public static long offsetOf(FieldRecord field, Class<?> declaring) {
    return field.isStatic()
        ? StaticOffsets.of(declaring, field.name())
        : Memory.offset(declaring, field.name());
  }

  /** Returns the epoch in which the constructor of a class with checked final fields began. */
  public static long constructionEpoch(Class<?> declaring, Object instance) {
    return Memory.U.getLong(instance, Memory.offset(declaring, FieldRecord.CONSTRUCTION_MEMBER));
  }
}
