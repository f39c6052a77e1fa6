package dev.redflag.explore.runtime.memory;

import dev.redflag.runtime.handle.HandleTargets;
import dev.redflag.runtime.hook.HandleHooks;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.Nullable;

/**
 * A field or an array element.
 *
 * @param base the object or the array, or the class of a static field
 * @param offset the position in the base, as {@code Unsafe} counts it
 * @param type the first character of the descriptor; {@code L} for every reference
 * @param atomic the instance of an atomic class whose value this is
 * @param index the index in that instance, or -1 if it is no array
 */
public record Variable(Object base, long offset, char type, @Nullable Object atomic, int index) {
  /** Creates a variable that belongs to no atomic class. */
  public Variable(Object base, long offset, char type) {
    this(base, offset, type, null, -1);
  }

  boolean isReference() {
    return type == 'L';
  }

  /** Returns the present value, boxed if it is primitive. */
  public @Nullable Object load() {
    return switch (type) {
      case 'Z' -> Memory.U.getBooleanVolatile(base, offset);
      case 'B' -> Memory.U.getByteVolatile(base, offset);
      case 'C' -> Memory.U.getCharVolatile(base, offset);
      case 'S' -> Memory.U.getShortVolatile(base, offset);
      case 'I' -> Memory.U.getIntVolatile(base, offset);
      case 'J' -> Memory.U.getLongVolatile(base, offset);
      case 'F' -> Memory.U.getFloatVolatile(base, offset);
      case 'D' -> Memory.U.getDoubleVolatile(base, offset);
      default -> Memory.U.getReferenceVolatile(base, offset);
    };
  }

  /** Stores a value that {@link #load} has returned. */
  public void store(@Nullable Object value) {
    if (value == null || isReference()) {
      Memory.U.putReferenceVolatile(base, offset, value);
      return;
    }
    switch (type) {
      case 'Z' -> Memory.U.putBooleanVolatile(base, offset, (Boolean) value);
      case 'B' -> Memory.U.putByteVolatile(base, offset, (Byte) value);
      case 'C' -> Memory.U.putCharVolatile(base, offset, (Character) value);
      case 'S' -> Memory.U.putShortVolatile(base, offset, (Short) value);
      case 'I' -> Memory.U.putIntVolatile(base, offset, (Integer) value);
      case 'J' -> Memory.U.putLongVolatile(base, offset, (Long) value);
      case 'F' -> Memory.U.putFloatVolatile(base, offset, (Float) value);
      default -> Memory.U.putDoubleVolatile(base, offset, (Double) value);
    }
  }

  /** Returns a value as the program sees it. An {@code AtomicBoolean} stores an {@code int}. */
  public @Nullable Object decode(@Nullable Object value) {
    return (type == 'I' && Variables.ATOMIC_BOOLEAN.isInstance(atomic))
        ? Boolean.valueOf(Integer.valueOf(1).equals(value))
        : value;
  }

  /** Returns the detector's record of the releases on this variable, if there have been any. */
  @Nullable SyncObject releases(ThreadState t) {
    if (atomic != null) {
      return index < 0 ? t.objects.find(atomic) : t.cells.find(atomic, index);
    }
    return HandleHooks.sync(HandleTargets.of(Memory.U, base, offset), base, offset, false);
  }
}
