package dev.redflag.detectors.state;

import dev.redflag.runtime.thread.ThreadState;

/**
 * The history of a location in two vector clocks, of its reads and of its writes, and the checks of
 * an access against it (FastTrack, section 2.2): what BasicVC does at every access and DJIT+ at the
 * first of an epoch.
 */
public final class AccessHistory extends SharableState {
  private static final AccessHistory NONE = new AccessHistory();

  private static final Transitions.Rule RULE =
      new Transitions.Rule() {
        @Override
        public SharableState createState() {
          return new AccessHistory();
        }

        @Override
        public boolean apply(ThreadState t, SharableState state, int site, boolean write) {
          AccessHistory x = (AccessHistory) state;
          boolean race = x.racesWithWrite(t) || (write && x.racesWithRead(t));
          (write ? x.writes : x.reads).set(t, site);
          return race;
        }
      };

  /**
   * Of each thread its last read: {@code R_x} of FastTrack's figure 3, {@code ar_v} of MultiRace's.
   */
  public final AccessVector reads = new AccessVector();

  /** Of each thread its last write: {@code W_x} and {@code aw_v}. */
  public final AccessVector writes = new AccessVector();

  /** Returns the history of a location, which may be that of others too. */
  public static AccessHistory of(Object base, long slot) {
    return find(base, slot) instanceof AccessHistory history ? history : NONE;
  }

  @Override
  protected SharableState copy() {
    AccessHistory copy = new AccessHistory();
    copy.reads.copyFrom(reads);
    copy.writes.copyFrom(writes);
    return copy;
  }

  @Override
  public boolean covers(ThreadState t, boolean write) {
    return writes.has(t) || (!write && reads.has(t));
  }

  /** Checks and records an access. Returns whether it races, and then sets {@code t.prior}. */
  public static boolean access(ThreadState t, Object base, long slot, int site, boolean write) {
    if (t.detectorState == null) {
      t.detectorState = new Transitions();
    }
    return ((Transitions) t.detectorState).access(RULE, t, base, slot, site, write);
  }

  /** Checks a read without entering it. */
  public boolean checkRead(ThreadState t) {
    lock();
    try {
      return racesWithWrite(t);
    } finally {
      unlock();
    }
  }

  private boolean racesWithWrite(ThreadState t) {
    long write = writes.unordered(t);
    return write != 0 && t.prior.set(write, true);
  }

  private boolean racesWithRead(ThreadState t) {
    long read = reads.unordered(t);
    return read != 0 && t.prior.set(read, false);
  }
}
