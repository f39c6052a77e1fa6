package dev.redflag.detectors.fasttrack;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.Slot;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;

/**
 * The two shadow words of a location, and its lock.
 *
 * <p>A thread locks a location by replacing the write word with {@link Epoch#LOCKED}, so that two
 * accesses never check against each other's incomplete update. It holds the lock for a bounded
 * number of steps and never calls out of the runtime. The read word is changed by compare-and-set
 * even under the lock, because {@link LockFreeRules} changes it without the lock.
 */
@NullMarked
final class ShadowWords {
  private ShadowWords() {}

  /** Loads the write word with volatile semantics. */
  @ForceInline
  static long writeWord(Object base, long slot) {
    return Memory.U.getLongVolatile(base, Slot.writeOffset(slot));
  }

  /** Loads the read word with volatile semantics. */
  @ForceInline
  static long readWord(Object base, long slot) {
    return Memory.U.getLongVolatile(base, Slot.readOffset(slot));
  }

  /** Compares and sets the write word. This is a full fence. */
  @ForceInline
  static boolean tryReplaceWriteWord(Object base, long slot, long expected, long word) {
    return Memory.U.compareAndSetLong(base, Slot.writeOffset(slot), expected, word);
  }

  /** Compares and sets the read word. This is a full fence. */
  @ForceInline
  static boolean tryReplaceReadWord(Object base, long slot, long expected, long word) {
    return Memory.U.compareAndSetLong(base, Slot.readOffset(slot), expected, word);
  }

  /** Resets the read word of a locked, read-shared location. */
  static void clearReadWord(Object base, long slot) {
    Memory.U.putLongRelease(base, Slot.readOffset(slot), Epoch.NONE);
  }

  /** Locks a location. Returns the write word that the lock replaced. */
  static long lock(Object base, long slot) {
    int spins = 0;
    while (true) {
      long w = writeWord(base, slot);
      if (w != Epoch.LOCKED && tryReplaceWriteWord(base, slot, w, Epoch.LOCKED)) {
        return w;
      }
      spins = Memory.spin(spins);
      if (spins > Memory.PATIENCE) {
        // The holder has died. The location loses its last write and stays locked for the caller.
        Memory.noteStolen();
        return Epoch.NONE;
      }
    }
  }
}
