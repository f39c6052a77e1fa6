package dev.redflag.runtime.hot;

import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.HotState;
import dev.redflag.runtime.thread.ThreadState;

/**
 * Folds the chunks of long arrays that a thread has created at hot or warm sites, once it has
 * created a few more. A table holds a chunk until a collection has found the array dead, so the
 * collector would otherwise copy each chunk once. The next access unfolds a chunk, which then keeps
 * its words.
 */
public final class FreshChunks {
  /** The chunks per thread that are not folded yet; a power of two. */
  private static final int CAPACITY = Math.max(1, HotSites.LIMITS.period() / 4);

  /** A shorter chunk is not much larger than its folded form. */
  private static final int MIN_LENGTH = 128;

  private FreshChunks() {}

  /** Notes the new chunk of an element, and folds the thread's oldest one. */
  public static void add(ThreadState t, TableShadow shadow, int element, int site) {
    boolean isHot = HotSites.isHot(site);
    if (!(isHot || HotSites.isWarm(site))
        || shadow.length() < MIN_LENGTH
        || shadow.holds() != TableShadow.Holds.ELEMENTS
        || shadow.isLarge()) {
      return;
    }
    if (isHot) {
      Permits.grant(t, shadow, element, true);
    }
    HotState state = t.hot;
    if (state.freshShadows.length == 0) {
      state.freshElements = new int[CAPACITY];
      state.freshShadows = new TableShadow[CAPACITY];
    }
    int i = state.freshChunks++ & (CAPACITY - 1);
    TableShadow oldest = state.freshShadows[i];
    int oldestElement = state.freshElements[i];
    state.freshElements[i] = element;
    state.freshShadows[i] = shadow;
    if (oldest != null && oldest.tryFold(oldestElement, t.number, state.packer())) {
      HotCounts.FOLDED.add();
    }
  }
}
