package dev.redflag.runtime.thread;

import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides which accesses of a thread get their stack traces recorded in its {@link History}. Stack
 * traces are expensive, so each site is sampled with exponential backoff. Only the thread itself
 * uses its sampler.
 */
@NullMarked
public final class StackSampler {
  /** A site gets 2^DOUBLINGS samples between two powers of two of its execution count. */
  private static final int DOUBLINGS = HistorySize.doublings();

  private static final int REST = 16_384;

  private static final int SETTLED = 32;
  private static final int INITIAL_SLOTS = 16;
  private static final int MAX_SLOTS = 1024;
  private static final long[] NO_SITES = {0};

  /** Per slot, a site (high 32 bits) and its executions until the next sample (low 32 bits). */
  private long[] countdowns = NO_SITES;

  /** Per slot, the number of the execution that is sampled next. Null before the first sample. */
  private int @Nullable [] nextSamples;

  /** The number of sites that were evicted from their slots since the table last grew. */
  private int evictions;

  /** The accesses at traced sites that pass uncounted, because the budget has denied a trace. */
  private int resting;

  StackSampler() {}

  /**
   * Counts an execution of a site, and returns true if its stack trace should be recorded. That is
   * so for executions 1, 2, 4, 8 and so on, and for more of them if the history is larger.
   */
  @ForceInline
  public boolean wants(int site) {
    return !trySkip(site) && wantsSlow(site);
  }

  /** Counts an execution of a site if it is certainly not sampled, and returns whether it did. */
  @ForceInline
  public boolean trySkip(int site) {
    if (resting > 0 && TracedSites.hasTrace(site)) {
      resting--;
      return true;
    }
    long[] slots = countdowns;
    int i = site & (slots.length - 1);
    long slot = slots[i];
    if ((slot >>> 32) == site && (int) slot != 0) {
      slots[i] = slot - 1;
      return true;
    }
    return false;
  }

  /** Returns what {@link #trySkip} would return. */
  @ForceInline
  public boolean skips(int site) {
    long slot = countdowns[site & (countdowns.length - 1)];
    return (resting > 0 && TracedSites.hasTrace(site))
        || ((slot >>> 32) == site && (int) slot != 0);
  }

  /** Returns true if a site that was just skipped will not be sampled for a while. */
  public boolean isSettled(int site) {
    return resting > 0 || (int) countdowns[site & (countdowns.length - 1)] >= SETTLED;
  }

  /** Handles a site whose countdown has ended, or that is new or was evicted. */
  @DontInline
  private boolean wantsSlow(int site) {
    int[] next = nextSamples;
    if (next == null) {
      countdowns = new long[INITIAL_SLOTS];
      next = new int[INITIAL_SLOTS];
      nextSamples = next;
    }
    int i = site & (countdowns.length - 1);
    long slot = countdowns[i];
    boolean collides = slot != 0 && (slot >>> 32) != site;
    if (collides && countdowns.length < MAX_SLOTS) {
      if (++evictions > (countdowns.length >> 2)) {
        evictions = 0;
        next = grow(next);
        i = site & (countdowns.length - 1);
      }
      next[i] = 1;
      slot = 0;
    } else if (slot == 0) {
      next[i] = 1;
    }
    // In a table of the maximum size, the sites that collide in a slot share its countdown.
    int left = (int) slot;
    if (left == 0) {
      left = Math.max(1, Integer.highestOneBit(next[i]) >>> DOUBLINGS);
      next[i] = next[i] + left < 0 ? Integer.MAX_VALUE : next[i] + left;
    }
    countdowns[i] = ((long) site << 32) | (left - 1);
    return (int) slot == 0;
  }

  /** Doubles the table, and returns the new {@link #nextSamples}. */
  private int[] grow(int[] next) {
    long[] largerCountdowns = new long[countdowns.length << 1];
    int[] largerNext = new int[largerCountdowns.length];
    for (int i = 0; i < countdowns.length; i++) {
      if (countdowns[i] != 0) {
        int to = (int) (countdowns[i] >>> 32) & (largerCountdowns.length - 1);
        largerCountdowns[to] = countdowns[i];
        largerNext[to] = next[i];
      }
    }
    countdowns = largerCountdowns;
    nextSamples = largerNext;
    return largerNext;
  }

  /** Asks for no trace of a site that has one for a while, because even asking takes time. */
  public void rest() {
    resting = REST;
  }

  /** Makes every site count as new, and frees the table. */
  void forgetSites() {
    countdowns = NO_SITES;
    nextSamples = null;
    resting = 0;
  }
}
