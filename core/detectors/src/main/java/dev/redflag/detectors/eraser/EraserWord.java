package dev.redflag.detectors.eraser;

import dev.redflag.runtime.clock.Epoch;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;

/**
 * The state of a location in one word, as in section 3 of Eraser's paper. It is 0 while the
 * location is Virgin.
 *
 * <pre>
 *                  63                           42 41                        0
 *  Exclusive      | 0 |                   | wrote | epoch of the owner        |
 *
 *                  63 62         35    34    33             17 16            0
 *  Shared         | 1 |  lockset  | modified | latest thread  | other thread  |
 * </pre>
 *
 * <p>Eraser never advances a clock, so an epoch identifies a thread. The two threads are those of
 * the accesses that a warning can name. The location's second word holds their sites.
 */
@NullMarked
final class EraserWord {
  static final long VIRGIN = 0;

  /** The heap would be exhausted long before a table had this many locksets. */
  private static final int LOCKSET_BITS = 28;

  private static final int THREAD_BITS = Epoch.THREAD_BITS - 1;
  private static final int MODIFIED_SHIFT = 2 * THREAD_BITS;
  private static final int LOCKSET_SHIFT = MODIFIED_SHIFT + 1;
  private static final long WROTE = 1L << Epoch.SITE_SHIFT;

  private EraserWord() {}

  @ForceInline
  static long exclusive(long epoch, boolean wrote) {
    return wrote ? epoch | WROTE : epoch;
  }

  static long shared(int lockset, boolean modified, int latestThread, int otherThread) {
    return Long.MIN_VALUE
        | ((long) lockset << LOCKSET_SHIFT)
        | (modified ? 1L << MODIFIED_SHIFT : 0)
        | ((long) latestThread << THREAD_BITS)
        | otherThread;
  }

  /** Returns true if a read leaves a state as it is, whichever locks its thread holds. */
  @ForceInline
  static boolean ignoresRead(long state, long epoch) {
    return (state & ~WROTE) == epoch || (state >>> LOCKSET_SHIFT) == (1L << LOCKSET_BITS);
  }

  /** Returns true if a write leaves a state as it is, whichever locks its thread holds. */
  @ForceInline
  static boolean ignoresWrite(long state, long epoch) {
    return state == exclusive(epoch, true) || isReported(state);
  }

  /** Returns true for Shared-Modified with an empty lockset, which a location never leaves. */
  @ForceInline
  static boolean isReported(long state) {
    return (state >>> MODIFIED_SHIFT) == ((2L << LOCKSET_BITS) | 1);
  }

  static boolean isShared(long state) {
    return state < 0;
  }

  static boolean isModified(long shared) {
    return ((shared >>> MODIFIED_SHIFT) & 1) != 0;
  }

  static int lockset(long shared) {
    return (int) (shared >>> LOCKSET_SHIFT) & ((1 << LOCKSET_BITS) - 1);
  }

  static int latestThread(long state) {
    return isShared(state) ? (int) (state >>> THREAD_BITS) & Epoch.MAX_THREAD : Epoch.thread(state);
  }

  static int otherThread(long shared) {
    return (int) shared & Epoch.MAX_THREAD;
  }
}
