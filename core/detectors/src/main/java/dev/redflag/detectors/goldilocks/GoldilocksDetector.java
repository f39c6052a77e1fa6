package dev.redflag.detectors.goldilocks;

import dev.redflag.detectors.state.SameEpochRules;
import dev.redflag.detectors.state.VarState;
import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.detector.Detector;
import dev.redflag.runtime.race.Stacks;
import dev.redflag.runtime.sync.EdgeKind;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.ThreadState;

/**
 * Goldilocks (Elmas, Qadeer and Tasiran, PLDI 2007): each access has a set of threads, locks and
 * volatiles, which grows as synchronization hands the permission to access on; a thread that is not
 * in the set races. Precise. The sets are brought up to date only when their location is accessed,
 * from a list of the synchronization events.
 */
public final class GoldilocksDetector extends Detector implements SameEpochRules {
  private final EventList events;

  /** What is kept of a sync object, and stands for it in locksets. */
  private static final class ObjectMark {
    /** Stands, in locksets, for its shared mode, which orders later exclusive acquires only. */
    final Object sharedMode = new Object();

    /** The last release; null where that was retracted. */
    volatile Release last;

    /** Whether there was a release in the shared mode. Set before the first. */
    volatile boolean wasShared;
  }

  public GoldilocksDetector() {
    this.events = new EventList();
  }

  /**
   * Makes a detector that keeps the synchronization events of at most so many segments before it
   * brings the sets that stand in the oldest up to date.
   */
  public GoldilocksDetector(int segmentEvents, int segments) {
    this.events = new EventList(segmentEvents, segments);
  }

  @Override
  public String name() {
    return "goldilocks";
  }

  @Override
  public boolean ignoresRepeatedRanges() {
    return true;
  }

  // ---- synchronization: who is permitted permits the other -------------------------------------

  @Override
  public void acquire(ThreadState t, SyncObject object, EdgeKind kind) {
    ObjectMark mark = (ObjectMark) object.detectorState;
    if (kind == EdgeKind.SIGNAL || mark == null) {
      return; // what was never released is in no lockset
    }
    GoldilocksThread me = GoldilocksThread.of(t);
    Release last = mark.last;
    if (last == null || last.take(me.mark)) {
      events.acquire(mark, me);
    }
    if (kind == EdgeKind.EXCLUSIVE_LOCK && mark.wasShared) {
      events.acquire(mark.sharedMode, me);
    }
  }

  @Override
  public void release(ThreadState t, SyncObject object, EdgeKind kind) {
    if (kind == EdgeKind.SIGNAL) {
      return;
    }
    ObjectMark mark = mark(object);
    Object to = mark;
    if (kind == EdgeKind.SHARED_LOCK) {
      mark.wasShared = true;
      to = mark.sharedMode;
    }
    mark.last = endPermit(t, to);
  }

  /** The epoch ends with the permit, so that it shows which accesses have the present one. */
  private Release endPermit(ThreadState t, Object to) {
    t.releaseClock();
    return events.release(GoldilocksThread.of(t), to);
  }

  @Override
  public void retract(ThreadState t, SyncObject object, EdgeKind kind) {
    ObjectMark mark = (ObjectMark) object.detectorState;
    Release last = mark == null ? null : mark.last;
    if (last != null
        && last.from == GoldilocksThread.of(t).mark) { // else another thread released since
      mark.last = null;
      events.retract(last);
    }
  }

  private static ObjectMark mark(SyncObject object) {
    Object known = object.detectorState;
    return (ObjectMark) (known != null ? known : object.putDetectorState(new ObjectMark()));
  }

  @Override
  public void fork(ThreadState parent, ThreadState child) {
    GoldilocksThread started = GoldilocksThread.of(child);
    started.start = endPermit(parent, started.mark);
  }

  @Override
  public void join(ThreadState t, SyncObject ended) {
    acquire(t, ended, EdgeKind.EDGE);
  }

  @Override
  public void end(ThreadState t, SyncObject ended) {
    GoldilocksThread me = GoldilocksThread.of(t);
    me.last = events.permitOf(me);
    release(t, ended, EdgeKind.EDGE);
  }

  // ---- accesses --------------------------------------------------------------------------------

  private static GoldilocksVarState state(Object base, long slot) {
    VarState there = VarState.find(base, slot);
    return (GoldilocksVarState)
        (there != null ? there : VarState.install(base, slot, new GoldilocksVarState()));
  }

  @Override
  public boolean read(ThreadState t, Object base, long slot, Object side, int site) {
    return !t.holdsBack(base, slot, side, site) && access(t, base, slot, site, false, false);
  }

  @Override
  public boolean readAtomic(ThreadState t, Object base, long slot, Object side, int site) {
    return !t.holdsBack(base, slot, side, site) && access(t, base, slot, site, false, true);
  }

  @Override
  public boolean checkRead(ThreadState t, Object base, long slot, Object side, int site) {
    return state(base, slot).checkRead(GoldilocksThread.of(t), t.prior);
  }

  @Override
  public boolean write(ThreadState t, Object base, long slot, Object side, int site) {
    return access(t, base, slot, site, true, false);
  }

  @Override
  public boolean writeAtomic(ThreadState t, Object base, long slot, Object side, int site) {
    return access(t, base, slot, site, true, true);
  }

  private boolean access(
      ThreadState t, Object base, long slot, int site, boolean write, boolean atomic) {
    GoldilocksVarState x = state(base, slot);
    if (x.covers(t, write)) {
      return false;
    }
    Permit mine = events.permitOf(GoldilocksThread.of(t));
    long word = Epoch.at(t.useEpoch(), site);
    boolean race =
        write ? x.write(mine, word, atomic, t.prior) : x.read(mine, word, atomic, t.prior);
    Stacks.remember(t, site);
    return race;
  }
}
