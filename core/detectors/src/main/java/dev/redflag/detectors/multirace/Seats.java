package dev.redflag.detectors.multirace;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;

/**
 * The two shadow words of an object that is one unit. Each is a seat for the epoch of a thread that
 * has accessed the object in that time frame, so instrumented code recognizes a repeated access
 * from the words that it loads anyway. A writer sits in the first word.
 *
 * <p>The words only cache the unit's history. Threads overwrite them without a lock, and a thread
 * that loses its seat asks the history again.
 */
@NullMarked
final class Seats {
  private static final long HAS_WRITTEN = Epoch.at(Epoch.NONE, 1);

  /**
   * A reader that has lost its seat takes one at every 64th try. The holder may not be running, but
   * if it is, the two must not keep moving the cache line between their cores.
   */
  private static final int PATIENCE_MASK = 63;

  private Seats() {}

  @ForceInline
  static boolean hasRead(ThreadState t, long first, long second) {
    return t.isPresent(second) || t.isPresent(first);
  }

  @ForceInline
  static boolean hasWritten(ThreadState t, long first) {
    return first == (t.epoch | HAS_WRITTEN);
  }

  /**
   * Seats a thread whose access is in the unit's history.
   *
   * @param isRepeated whether the thread has lost its seat in this time frame
   */
  static void take(ThreadState t, Object base, long slot, boolean write, boolean isRepeated) {
    long first = Slot.writeOffset(slot);
    long second = Slot.readOffset(slot);
    if (write) {
      Memory.U.putLong(base, first, t.epoch | HAS_WRITTEN);
    } else if (isFree(t, Memory.U.getLong(base, second))) {
      Memory.U.putLong(base, second, t.epoch);
    } else if (isFree(t, Memory.U.getLong(base, first))) {
      Memory.U.putLong(base, first, t.epoch);
    } else if (!isRepeated || hasWaitedEnough(MultiRaceThread.of(t))) {
      // The older reader leaves. The other one keeps its epoch, which is still a true claim.
      Memory.U.putLong(base, first, Memory.U.getLong(base, second));
      Memory.U.putLong(base, second, t.epoch);
    }
  }

  private static boolean hasWaitedEnough(MultiRaceThread thread) {
    thread.seatConflicts++;
    return (thread.seatConflicts & PATIENCE_MASK) == 0;
  }

  /** The time frame of a seat has ended if the thread knows of it. */
  private static boolean isFree(ThreadState t, long seat) {
    return seat == Epoch.NONE || t.knows(seat);
  }
}
