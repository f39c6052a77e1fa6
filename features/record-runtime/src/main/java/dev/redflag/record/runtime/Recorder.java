package dev.redflag.record.runtime;

import dev.redflag.runtime.config.ShadowLayout;
import dev.redflag.runtime.detector.Capability;
import dev.redflag.runtime.detector.Counters;
import dev.redflag.runtime.detector.Detector;
import dev.redflag.runtime.detector.DetectorWrapper;
import dev.redflag.runtime.format.BlockSink;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.Sweepable;
import dev.redflag.runtime.sync.EdgeKind;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.HeldReads;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import jdk.internal.vm.annotation.ReservedStackAccess;

/**
 * A detector that records the events that it is told of, and tells another one: so detector and
 * trace have one and the same stream, event for event in one order.
 *
 * <p>Each event is recorded and passed on under one lock of the whole run. It makes recording slow,
 * and the trace exact: what the detector reports is what a replay of the trace reports.
 *
 * <p><b>Locks.</b> An event of a sync object is made under that object's own short lock, taken
 * first: the hooks of atomic variables hold it around their operation, and come in with it. The
 * order is the sync object's, the recorder's, then whatever the detector takes for one location.
 * The recorder's lock is never taken from a holder by force, since a write to the file can take
 * long.
 */
public final class Recorder extends Detector implements DetectorWrapper {
  private static final long LOCK = Memory.offset(Recorder.class, "lock");

  /** Releases ahead that are kept: more than constructors that run at a time in one stack. */
  private static final int MOST_AHEAD = 64;

  private final Detector detector;
  private final TraceBlocks out;
  private final RecordedNames names;

  @SuppressWarnings("unused") // through LOCK
  private volatile int lock;

  /** Whether the trace has ended: events are dropped. Guarded by the lock. */
  private boolean finished;

  /** Why events are recorded no more, though checked still; null where all is well. */
  private Throwable failure;

  private long events;

  /**
   * Releases ahead that are not recorded yet, the oldest first, and who made them. They stand in
   * the trace before the thread's next release, or before the object is acquired. Guarded by the
   * lock.
   */
  private final SyncObject[] ahead = new SyncObject[MOST_AHEAD];

  private final ThreadState[] aheadBy = new ThreadState[MOST_AHEAD];
  private int aheads;

  /**
   * Makes a recorder.
   *
   * @param detector who is told of the events too
   * @param sink takes the trace
   */
  public Recorder(Detector detector, BlockSink sink) {
    this.detector = detector;
    this.out = new TraceBlocks(sink);
    this.names = new RecordedNames(out);
  }

  /**
   * Declares that the trace has the calls that take locks. It must precede the first event.
   *
   * @param forPrediction whether it also has every access and all unobserved code
   */
  public void declareDetail(boolean forPrediction) {
    out.begin(TraceFormat.DETAIL).number(forPrediction ? 1 : 0);
  }

  /** The detector that is told of the events. */
  @Override
  public Detector detector() {
    return detector;
  }

  @Override
  public boolean has(Capability c) {
    return c == Capability.SEPARATE_ATOMICS
        ? detector.has(c)
        : c == Capability.NAMES || c == Capability.SIGNALS || super.has(c);
  }

  @Override
  public String name() {
    return detector.name();
  }

  @Override
  public ShadowLayout layout() {
    ShadowLayout wanted = detector.layout();
    return wanted == ShadowLayout.NONE ? ShadowLayout.REFERENCE : wanted; // else none is told
  }

  // ---- the trace's end -------------------------------------------------------------------------

  /** Writes out what was recorded so far. */
  public void flush() {
    ThreadState t = Threads.current(); // before the lock: a thread that is new is recorded too
    boolean before = t.enterRuntime();
    lock();
    try {
      if (!finished) {
        out.flush();
      }
    } finally {
      t.inRuntime = before;
      unlock();
    }
  }

  /**
   * Ends the trace, and with it the detector's work: what happens later is neither recorded nor
   * checked, so that both have seen the same to the end.
   *
   * @return why the trace is not whole, or null
   */
  public Throwable finish() {
    ThreadState t = Threads.current();
    boolean before = t.enterRuntime();
    lock();
    try {
      if (!finished) {
        finished = true;
        out.finish();
      }
      return failure != null ? failure : out.failure();
    } finally {
      t.inRuntime = before;
      unlock();
    }
  }

  /** Something that flushes from time to time, so that little is lost where the run is killed. */
  public Sweepable flusher() {
    return new Sweepable() {
      @Override
      public void sweepIfNeeded() {
        flush();
      }
    };
  }

  private void lock() {
    int spins = 0;
    while (!Memory.U.compareAndSetInt(this, LOCK, 0, 1)) {
      spins = Memory.spin(spins);
    }
  }

  private void unlock() {
    Memory.unlock(this, LOCK);
  }

  /** How many events were recorded so far. */
  public long events() {
    return events;
  }

  /**
   * Records an event of thread {@code by}, in thread {@code t} and with its hooks off. What the
   * event names is defined before its record begins.
   *
   * @param subject the side of a location, a sync object or a started thread
   * @param value the slot of a location, the ordinal of an edge's kind, or a detail
   */
  private void record(
      ThreadState t, ThreadState by, int operation, Object subject, long value, int site) {
    if (failure != null) {
      return;
    }
    boolean before = t.enterRuntime();
    events++;
    out.mark();
    try {
      int place = names.site(site);
      int thread = names.thread(by);
      switch (operation) {
        case TraceFormat.READ, TraceFormat.WRITE, TraceFormat.CHECKED_READ -> {
          names.locate(value, subject);
          out.begin(thread, operation).number(names.object).number(names.ordinal).number(place);
        }
        case TraceFormat.BIRTH, TraceFormat.FINALIZATION -> {
          names.locate(value, subject);
          out.begin(thread, operation).number(names.object).number(0);
        }
        case TraceFormat.ACQUIRE, TraceFormat.RELEASE, TraceFormat.RETRACT -> {
          SyncObject object = (SyncObject) subject;
          int sync = names.sync(object);
          place = operation == TraceFormat.ACQUIRE ? names.site(by.locks.siteOf(object)) : 0;
          out.begin(thread, operation).number((int) value).number(sync).number(place);
        }
        case TraceFormat.FORK -> {
          int started = names.thread((ThreadState) subject);
          out.begin(thread, operation).number(started).number(0);
        }
        case TraceFormat.BEGIN, TraceFormat.END -> out.begin(thread, operation).number(0);
        default -> out.begin(thread, operation).number(place).number((int) value);
      }
    } catch (Throwable error) {
      fail(error);
    } finally {
      t.inRuntime = before;
    }
  }

  /**
   * An event could not be recorded: memory or stack ran out in the midst of it. What came before is
   * kept; later events cannot be told, since what they refer to may be missing.
   */
  private void fail(Throwable error) {
    failure = error;
    events--;
    out.dropMarked();
  }

  // ---- accesses --------------------------------------------------------------------------------

  @Override
  @ReservedStackAccess
  public boolean read(ThreadState t, Object base, long slot, Object side, int site) {
    if (t.holdsBack(base, slot, side, site)) {
      return false; // told when its stamp is looked at: as a checked read, a read, or not at all
    }
    return pass(TraceFormat.READ, false, t, base, slot, side, site);
  }

  @Override
  @ReservedStackAccess
  public boolean readAtomic(ThreadState t, Object base, long slot, Object side, int site) {
    if (t.heldReads != null && t.heldReads.holdAtomic(base, slot, side, site)) {
      return false;
    }
    return pass(TraceFormat.READ, true, t, base, slot, side, site);
  }

  @Override
  @ReservedStackAccess
  public boolean writeAtomic(ThreadState t, Object base, long slot, Object side, int site) {
    return pass(TraceFormat.WRITE, true, t, base, slot, side, site);
  }

  @Override
  @ReservedStackAccess
  public boolean checkRead(ThreadState t, Object base, long slot, Object side, int site) {
    return pass(TraceFormat.CHECKED_READ, false, t, base, slot, side, site);
  }

  /** Recorded only where it counts, so that a replay finds what the run did. */
  @Override
  @ReservedStackAccess
  public boolean checkRead(
      ThreadState t, Object base, long slot, Object side, int site, HeldReads held) {
    lock();
    try {
      if (finished) {
        return false;
      }
      boolean race = detector.checkRead(t, base, slot, side, site);
      if (race && !held.isStillValid()) {
        return false;
      }
      record(t, t, TraceFormat.CHECKED_READ, side, slot, site);
      return race;
    } finally {
      unlock();
    }
  }

  @Override
  @ReservedStackAccess
  public boolean write(ThreadState t, Object base, long slot, Object side, int site) {
    return pass(TraceFormat.WRITE, false, t, base, slot, side, site);
  }

  /** Records an access, and passes it to the detector. */
  private boolean pass(
      int operation, boolean atomic, ThreadState t, Object base, long slot, Object side, int site) {
    lock();
    try {
      if (finished) {
        return false;
      }
      record(t, t, operation, side, slot, site);
      if (operation == TraceFormat.CHECKED_READ) {
        return detector.checkRead(t, base, slot, side, site);
      }
      if (operation == TraceFormat.WRITE) {
        return atomic
            ? detector.writeAtomic(t, base, slot, side, site)
            : detector.write(t, base, slot, side, site);
      }
      return atomic
          ? detector.readAtomic(t, base, slot, side, site)
          : detector.read(t, base, slot, side, site);
    } finally {
      unlock();
    }
  }

  @Override
  @ReservedStackAccess
  public void birth(ThreadState t, Object base, long slot, Object side) {
    lock();
    try {
      if (!finished) {
        record(t, t, TraceFormat.BIRTH, side, slot, 0);
        detector.birth(t, base, slot, side);
      }
    } finally {
      unlock();
    }
  }

  @Override
  @ReservedStackAccess
  public void finalization(ThreadState t, Object base, long slot, Object side) {
    lock();
    try {
      if (!finished) {
        record(t, t, TraceFormat.FINALIZATION, side, slot, 0);
        detector.finalization(t, base, slot, side);
      }
    } finally {
      unlock();
    }
  }

  // ---- synchronization -------------------------------------------------------------------------

  @Override
  @ReservedStackAccess
  public void acquire(ThreadState t, SyncObject object, EdgeKind kind) {
    SyncObject outer = enter(t, object);
    try {
      if (!finished) {
        recordAhead(t, null, object);
        edge(t, TraceFormat.ACQUIRE, object, kind);
        detector.acquire(t, object, kind);
      }
    } finally {
      leave(t, object, outer);
    }
  }

  @Override
  @ReservedStackAccess
  public void release(ThreadState t, SyncObject object, EdgeKind kind) {
    SyncObject outer = enter(t, object);
    try {
      if (!finished) {
        recordAhead(t, t, null);
        edge(t, TraceFormat.RELEASE, object, kind);
        detector.release(t, object, kind);
      }
    } finally {
      leave(t, object, outer);
    }
  }

  /** A trace has releases of what was done only: this one is recorded when more is done. */
  @Override
  @ReservedStackAccess
  public void releaseAhead(ThreadState t, SyncObject object) {
    SyncObject outer = enter(t, object);
    try {
      if (!finished) {
        if (aheads == MOST_AHEAD) {
          recordAhead(t, 0);
        }
        ahead[aheads] = object;
        aheadBy[aheads++] = t;
        detector.releaseAhead(t, object);
      }
    } finally {
      leave(t, object, outer);
    }
  }

  /** Records the releases ahead that a thread made, or of an object; called by any thread. */
  private void recordAhead(ThreadState t, ThreadState by, SyncObject object) {
    for (int i = aheads - 1; i >= 0; i--) {
      if (aheadBy[i] == by || ahead[i] == object) {
        recordAhead(t, i);
      }
    }
  }

  private void recordAhead(ThreadState t, int i) {
    record(t, aheadBy[i], TraceFormat.RELEASE, ahead[i], EdgeKind.EDGE.ordinal(), 0);
    aheads--;
    System.arraycopy(ahead, i + 1, ahead, i, aheads - i);
    System.arraycopy(aheadBy, i + 1, aheadBy, i, aheads - i);
    ahead[aheads] = null;
    aheadBy[aheads] = null;
  }

  @Override
  @ReservedStackAccess
  public void retract(ThreadState t, SyncObject object, EdgeKind kind) {
    lock(); // the detector takes the object's lock itself, which nobody holds who waits for ours
    try {
      if (!finished) {
        edge(t, TraceFormat.RETRACT, object, kind);
      }
    } finally {
      unlock();
    }
    detector.retract(t, object, kind);
  }

  /** Takes the object's lock, unless the thread came in with it, and the recorder's. */
  private SyncObject enter(ThreadState t, SyncObject object) {
    SyncObject outer = t.writing;
    if (outer != object) {
      object.lock();
      t.writing = object;
    }
    lock();
    return outer;
  }

  private void leave(ThreadState t, SyncObject object, SyncObject outer) {
    unlock();
    if (outer != object) {
      t.writing = outer;
      object.unlock();
    }
  }

  private void edge(ThreadState t, int operation, SyncObject object, EdgeKind kind) {
    record(t, t, operation, object, kind.ordinal(), 0);
  }

  @Override
  @ReservedStackAccess
  public void fork(ThreadState parent, ThreadState child) {
    lock();
    try {
      if (!finished) {
        recordAhead(parent, parent, null);
        record(parent, parent, TraceFormat.FORK, child, 0, 0);
        detector.fork(parent, child);
      }
    } finally {
      unlock();
    }
  }

  @Override
  @ReservedStackAccess
  public void begin(ThreadState t) {
    lock();
    try {
      if (!finished) {
        record(t, t, TraceFormat.BEGIN, null, 0, 0);
        detector.begin(t);
      }
    } finally {
      unlock();
    }
  }

  /** The end of a thread is a release of its sync object, and a join an acquire of it. */
  @Override
  @ReservedStackAccess
  public void end(ThreadState t, SyncObject ended) {
    SyncObject outer = enter(t, ended);
    try {
      if (!finished) {
        recordAhead(t, t, null);
        edge(t, TraceFormat.RELEASE, ended, EdgeKind.EDGE);
        record(t, t, TraceFormat.END, null, 0, 0);
        detector.end(t, ended);
      }
    } finally {
      leave(t, ended, outer);
    }
  }

  @Override
  @ReservedStackAccess
  public void join(ThreadState t, SyncObject ended) {
    SyncObject outer = enter(t, ended);
    try {
      if (!finished) {
        edge(t, TraceFormat.ACQUIRE, ended, EdgeKind.EDGE);
        detector.join(t, ended);
      }
    } finally {
      leave(t, ended, outer);
    }
  }

  @Override
  @ReservedStackAccess
  public void lockCall(ThreadState t, int site, boolean tries) {
    lock();
    try {
      if (!finished) {
        record(t, t, TraceFormat.LOCK_CALL, null, tries ? 1 : 0, site);
        detector.lockCall(t, site, tries);
      }
    } finally {
      unlock();
    }
  }

  @Override
  @ReservedStackAccess
  public void unobserved(ThreadState t, int effect) {
    lock();
    try {
      if (!finished) {
        record(t, t, TraceFormat.UNOBSERVED, null, effect, 0);
        detector.unobserved(t, effect);
      }
    } finally {
      unlock();
    }
  }

  @Override
  public String[] statistics() {
    return new Counters(detector.statistics()).add("events recorded", events).toArray();
  }
}
