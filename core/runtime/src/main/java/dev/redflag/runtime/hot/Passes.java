package dev.redflag.runtime.hot;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Stacks;
import dev.redflag.runtime.thread.HotState;
import dev.redflag.runtime.thread.ThreadState;
import java.util.Arrays;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/**
 * A thread's pass for a hot site lets it record accesses there without asking the stack sampler. It
 * gets the pass once it has had its first stack traces of the site, or the budget has denied them.
 * It loses all passes when a test starts, when it works for another test, or when a hot site cools.
 */
public final class Passes {
  /** The hot accesses before a thread gets a table of passes. Short-lived threads never do. */
  private static final int DELAY = 16 * (HotSites.LIMITS.period() - 1);

  private Passes() {}

  /** Returns true if the thread has a pass for a site, and holds no read back. */
  @ForceInline
  public static boolean has(ThreadState t, int site) {
    long[] passes = t.passes;
    int word = site >>> 6;
    return word < passes.length && (passes[word] & (1L << site)) != 0;
  }

  /** Returns true if an access at a hot site needs no stack trace, and counts it. */
  @ForceInline
  public static boolean trySkipTrace(ThreadState t, int site) {
    return has(t, site) || trySkipSampled(t, site);
  }

  /** Takes the stack trace of an access to the object with a cell, if the sampler wants it. */
  @ForceInline
  static void remember(ThreadState t, long cell, int site) {
    if (!has(t, site)) {
      rememberSampled(t, cell, site);
    }
  }

  @DontInline
  private static void rememberSampled(ThreadState t, long cell, int site) {
    if (!trySkipSampled(t, site)) {
      int added = t.history.added();
      Stacks.remember(t, site);
      t.history.noteObject(added, CellHeaders.hash(cell));
    }
  }

  @DontInline
  private static boolean trySkipSampled(ThreadState t, int site) {
    if (!Stacks.trySkip(t, site)) {
      return false;
    }
    if (HotSites.isEligible(site)
        && t.heldReads == null
        && (DELAY == 0 || t.history.sampler.isSettled(site))) {
      grant(t, site);
    }
    return true;
  }

  @SuppressWarnings("ReferenceEquality")
  private static void grant(ThreadState t, int site) {
    HotState state = t.hot;
    long[] granted = state.grantedPasses;
    int word = site >>> 6;
    if (word >= granted.length) {
      if (granted.length == 0 && state.accessesWithoutPasses++ < DELAY) {
        return;
      }
      granted = Arrays.copyOf(granted, word + word / 4 + 1);
      state.grantedPasses = granted;
    }
    granted[word] |= 1L << site;
    if (t.passes != granted) {
      t.passes = granted;
    }
    Memory.U.fullFence(); // A thread that has just revoked the passes may have missed this one.
    if (!HotSites.isHot(site)) {
      t.revokePasses();
    }
  }
}
