package dev.redflag.runtime.mode.fast;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.NullMarked;

/**
 * The sites that have accessed a location that several threads change. Races are far more likely
 * there, so these sites get more credit when they are re-armed.
 *
 * <p>The table is accessed racily, and sites can collide in it. Both only change the credit.
 */
@NullMarked
public final class SharedSites {
  private static final boolean[] SHARED = new boolean[1 << 16];

  /** The sites that have read data of another thread, which may only have initialized it. */
  private static final boolean[] READS_FOREIGN = new boolean[SHARED.length];

  private SharedSites() {}

  /** Notes a checked write, given the previous words of its location. */
  public static void noteWrite(ThreadState t, int site, long written, long read) {
    if (isForeign(t, written) || isForeign(t, read)) {
      mark(site);
    }
    if (!Epoch.isShared(read) && isForeign(t, read)) {
      mark(Epoch.site(read));
    }
  }

  /**
   * Notes a checked read. Data that another thread has only initialized does not make it shared.
   */
  public static void noteRead(ThreadState t, int site, long written) {
    if (isForeign(t, written)) {
      READS_FOREIGN[site & (READS_FOREIGN.length - 1)] = true;
      if (contains(Epoch.site(written))) {
        mark(site);
      }
    }
  }

  static boolean hasMetAnotherThread(int site) {
    return contains(site) || READS_FOREIGN[site & (READS_FOREIGN.length - 1)];
  }

  static boolean contains(int site) {
    return SHARED[site & (SHARED.length - 1)];
  }

  private static boolean isForeign(ThreadState t, long word) {
    return word != Epoch.NONE && Epoch.thread(word) != t.number;
  }

  private static void mark(int site) {
    if (!contains(site)) {
      SHARED[site & (SHARED.length - 1)] = true;
    }
  }
}
