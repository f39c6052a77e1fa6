package dev.redflag.runtime.site;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.memory.RawValues;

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
    if (type == 'C' || RawValues.isReference(type)) {
      return null;
    }
    return RawValues.format(type, RawValues.bits(base, offsetOf(field, declaring), type));
  }

  /**
   * Returns true if a field has a value other than its default. The holder of a static one is its
   * class.
   */
  public static boolean isSet(FieldRecord field, Class<?> declaring, Object holder) {
    long offset = offsetOf(field, declaring);
    char type = field.descriptor().charAt(0);
    return RawValues.isReference(type)
        ? Memory.U.getReference(holder, offset) != null
        : RawValues.bits(holder, offset, type) != 0;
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
