package dev.redflag.runtime.thread;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.TableShadow;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;

/**
 * Limits how fast a thread creates shadows for arrays and JDK objects, for a detector that needs a
 * race to repeat anyway. Most such objects die after a few accesses, which cost far less than their
 * table entry.
 *
 * <p>When its allowance is spent, a thread pays for each new shadow by skipping some accesses to
 * objects that have none. An object that is used often soon gets a shadow, and is then checked in
 * all threads.
 */
@NullMarked
public final class LateTracking {
  /** The average number of skipped accesses per shadow; a power of two. */
  private static final int PRICE = 256;

  /** A new thread's credit. */
  static final int ALLOWANCE = 10_000 * PRICE;

  private LateTracking() {}

  /**
   * Charges a new shadow. The price varies, because a fixed period could miss an object forever.
   */
  public static void charge(ThreadState t, TableShadow shadow) {
    t.trackingCredit = Math.max(t.trackingCredit, 0) - (shadow.hash() & (2 * PRICE - 1));
  }

  /** Returns true if an access is skipped. An object without an identity hash has no shadow. */
  @ForceInline
  public static boolean trySkip(ThreadState t, Object object) {
    if (t.trackingCredit >= 0 || !Memory.seemsUnhashed(object)) {
      return false;
    }
    t.trackingCredit++;
    return true;
  }
}
