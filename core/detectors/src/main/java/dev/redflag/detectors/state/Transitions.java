package dev.redflag.detectors.state;

import dev.redflag.runtime.clock.ClockCounts;
import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.race.Stacks;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets locations that were accessed alike, such as the elements of an array, have one {@link
 * SharableState}. Owned by one thread.
 *
 * <p>An access to a shared state applies the detector's rule to a copy, and installs that by
 * compare-and-set. The thread remembers what its recent race-free accesses made of the states that
 * they found. An equal access has the same result while the thread has the same epoch, clock and
 * locks. The release of a lock ends the epoch, so the number of locks identifies them.
 */
@NullMarked
public final class Transitions {
  private static final int MAX_ENTRIES = 256;

  /** A detector's algorithm for one location. */
  public interface Rule {
    /** Returns a new state of a location that has had no access. */
    SharableState createState();

    /** Checks and records an access in a locked or unpublished state. Returns whether it races. */
    boolean apply(ThreadState t, SharableState state, int site, boolean write);
  }

  private record Entry(
      @Nullable SharableState before,
      SharableState after,
      long word,
      boolean write,
      VectorClock clock,
      int locks) {}

  /** Direct-mapped. It starts small, for short-lived threads. */
  private @Nullable Entry[] entries = new Entry[8];

  private int copies;

  /** Checks and records an access. Returns whether it races. */
  @ForceInline
  public boolean access(Rule rule, ThreadState t, Object base, long slot, int site, boolean write) {
    SharableState before = (SharableState) VarState.find(base, slot);
    boolean race = false;
    if (before != null && before.isPrivate()) {
      race = applyInPlace(rule, t, before, site, write);
    } else if (!tryRepeat(t, base, slot, before, site, write)) {
      race = applyRule(rule, t, base, slot, site, write);
    }
    Stacks.remember(t, site);
    return race;
  }

  /** Checks and records an access in a state that no other location has. */
  @ForceInline
  public static boolean applyInPlace(
      Rule rule, ThreadState t, SharableState state, int site, boolean write) {
    state.lock();
    try {
      return rule.apply(t, state, site, write);
    } finally {
      state.unlock();
    }
  }

  @ForceInline
  private boolean tryRepeat(
      ThreadState t,
      Object base,
      long slot,
      @Nullable SharableState before,
      int site,
      boolean write) {
    SharableState after = findResult(t, before, site, write);
    return after != null && after.tryShare() && VarState.tryReplace(base, slot, before, after);
  }

  @ForceInline
  @SuppressWarnings("ReferenceEquality") // A clock is replaced whenever it changes.
  private @Nullable SharableState findResult(
      ThreadState t, @Nullable SharableState before, int site, boolean write) {
    Entry known = entries[indexOf(before, site)];
    return (known != null
            && known.before == before
            && known.word == Epoch.at(t.epoch, site)
            && known.write == write
            && known.clock == t.clock
            && known.locks == t.locks.size())
        ? known.after
        : null;
  }

  @DontInline
  @SuppressWarnings("ReferenceEquality")
  private boolean applyRule(
      Rule rule, ThreadState t, Object base, long slot, int site, boolean write) {
    while (true) {
      SharableState before = (SharableState) VarState.find(base, slot);
      if (before != null) {
        before.lock();
      }
      try {
        // The thread may yet give a state of its present epoch to further locations.
        if (before != null
            && VarState.find(base, slot) == before
            && before.tryClaim(write && before.covers(t, false))) {
          return rule.apply(t, before, site, write);
        }
        SharableState after = before == null ? rule.createState() : before.copy();
        after.serial = (short) ++copies;
        boolean race = rule.apply(t, after, site, write);
        if (VarState.tryReplace(base, slot, before, after)) {
          // The statistics count the operations of the algorithm, so none may be saved.
          if (!race && !ClockCounts.isEnabled()) {
            remember(t, before, after, site, write);
          }
          return race;
        }
      } finally {
        if (before != null) {
          before.unlock();
        }
      }
    }
  }

  private void remember(
      ThreadState t, @Nullable SharableState before, SharableState after, int site, boolean write) {
    if (entries.length < MAX_ENTRIES && copies > 8 * entries.length) {
      entries = new Entry[2 * entries.length];
    }
    entries[indexOf(before, site)] =
        new Entry(before, after, Epoch.at(t.epoch, site), write, t.clock, t.locks.size());
  }

  @ForceInline
  private int indexOf(@Nullable SharableState before, int site) {
    return (site + (before == null ? 0 : 29 * before.serial)) & (entries.length - 1);
  }
}
