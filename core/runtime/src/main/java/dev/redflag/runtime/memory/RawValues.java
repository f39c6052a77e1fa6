package dev.redflag.runtime.memory;

import java.lang.reflect.Field;
import org.jspecify.annotations.NullMarked;

/** Reads, copies and formats values in memory. A type is the first character of its descriptor. */
@NullMarked
public final class RawValues {
  private RawValues() {}

  public static boolean isReference(char type) {
    return type == 'L' || type == '[';
  }

  /** Returns the sign-extended bits of a primitive value. */
  public static long bits(Object base, long offset, char type) {
    return switch (type) {
      case 'Z', 'B' -> Memory.U.getByte(base, offset);
      case 'C', 'S' -> Memory.U.getShort(base, offset);
      case 'I', 'F' -> Memory.U.getInt(base, offset);
      default -> Memory.U.getLong(base, offset);
    };
  }

  /** Copies an instance field between two objects that both have it. */
  public static void copy(Field field, Object from, Object to) {
    long at = Memory.U.objectFieldOffset(field);
    switch (field.getType().descriptorString().charAt(0)) {
      case 'Z', 'B' -> Memory.U.putByte(to, at, Memory.U.getByte(from, at));
      case 'C', 'S' -> Memory.U.putShort(to, at, Memory.U.getShort(from, at));
      case 'I', 'F' -> Memory.U.putInt(to, at, Memory.U.getInt(from, at));
      case 'J', 'D' -> Memory.U.putLong(to, at, Memory.U.getLong(from, at));
      default -> Memory.U.putReference(to, at, Memory.U.getReference(from, at));
    }
  }

  /** Returns a boolean or a number, given by its bits, as a report shows it. */
  public static String format(char type, long bits) {
    return switch (type) {
      case 'Z' -> bits == 0 ? "false" : "true";
      case 'F' -> Float.toString(Float.intBitsToFloat((int) bits));
      case 'D' -> Double.toString(Double.longBitsToDouble(bits));
      default -> Long.toString(bits);
    };
  }
}
