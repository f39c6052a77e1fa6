package dev.redflag.detectors.racetrack;

import dev.redflag.runtime.detector.Capability;
import dev.redflag.runtime.detector.Detector;
import dev.redflag.runtime.sync.EdgeKind;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.ThreadState;

/**
 * The part of RaceTrack that estimates which accesses are concurrent: vector clocks that fork,
 * join, barriers, signals and other plain edges move along. Locks and volatiles order nothing
 * (section 2.2).
 */
abstract class ConcurrencyDetector extends Detector {
  /**
   * The head of the list of living threads, for the counters. It is no thread itself: it holds the
   * sums of those that have ended. Guarded by this object's monitor.
   */
  private final RaceTrackThread threads = new RaceTrackThread(-1, null);

  private final EndedClocks endedClocks = new EndedClocks();

  /** The last id that was given to a thread. Guarded likewise. */
  private int lastId;

  /** What is kept of a thread, made at its first use. */
  final RaceTrackThread of(ThreadState t) {
    RaceTrackThread me = (RaceTrackThread) t.detectorState;
    return me != null ? me : make(t);
  }

  private synchronized RaceTrackThread make(ThreadState t) {
    RaceTrackThread made = new RaceTrackThread(++lastId, t);
    made.next = threads.next;
    made.previous = threads;
    if (made.next != null) {
      made.next.previous = made;
    }
    threads.next = made;
    t.detectorState = made;
    return made;
  }

  private static boolean orders(EdgeKind kind) {
    return switch (kind) {
      case BARRIER, EDGE, SIGNAL -> true;
      case EXCLUSIVE_LOCK, SHARED_LOCK, VOLATILE -> false;
    };
  }

  @Override
  public boolean has(Capability c) {
    return c != Capability.VOLATILE_EDGES && (c == Capability.SIGNALS || super.has(c));
  }

  @Override
  public void acquire(ThreadState t, SyncObject object, EdgeKind kind) {
    if (kind == EdgeKind.VOLATILE) {
      return;
    }
    RaceTrackThread me = of(t);
    if (!orders(kind)) {
      me.locksChanged();
    } else if (object.detectorState != null) {
      me.merge(RaceTrackSync.of(object, false).clock);
    }
  }

  @Override
  public void release(ThreadState t, SyncObject object, EdgeKind kind) {
    if (kind == EdgeKind.VOLATILE) {
      return;
    }
    RaceTrackThread me = of(t);
    if (!orders(kind)) {
      me.locksChanged();
      return;
    }
    ClockMap known = me.publish();
    boolean locked = t.writing == object;
    RaceTrackSync sync = RaceTrackSync.of(object, locked);
    if (!locked) {
      object.lock();
    }
    try {
      sync.before = sync.clock;
      if (sync.clock == null || known.covers(sync.clock)) {
        sync.clock = known;
      } else {
        ClockMap merged = sync.clock.copy();
        merged.merge(known, me.id);
        sync.clock = merged;
      }
      sync.releaser = me.id;
    } finally {
      if (!locked) {
        object.unlock();
      }
    }
  }

  @Override
  public void retract(ThreadState t, SyncObject object, EdgeKind kind) {
    RaceTrackSync sync = (RaceTrackSync) object.detectorState;
    if (!orders(kind) || sync == null) {
      return;
    }
    object.lock();
    try {
      if (sync.releaser == of(t).id) { // else another thread released since
        sync.clock = sync.before;
        sync.releaser = 0;
      }
    } finally {
      object.unlock();
    }
  }

  @Override
  public void fork(ThreadState parent, ThreadState child) {
    of(child).inherit(of(parent).publish());
  }

  @Override
  public void join(ThreadState t, SyncObject ended) {
    acquire(t, ended, EdgeKind.EDGE);
    t.acquireClock(ended.clock); // so that the number of the ended thread can be given again
  }

  @Override
  public void end(ThreadState t, SyncObject ended) {
    release(t, ended, EdgeKind.EDGE);
    ended.clock = t.releaseClock();
    RaceTrackThread me = of(t);
    me.dropped += endedClocks.add(ended, me.id);
    retire(me);
  }

  @Override
  public void notStarted(ThreadState child) {
    retire(of(child));
  }

  /** Takes a thread out of the list and keeps only its counters. */
  private synchronized void retire(RaceTrackThread gone) {
    if (gone.previous == null) {
      return;
    }
    gone.previous.next = gone.next;
    if (gone.next != null) {
      gone.next.previous = gone.previous;
    }
    gone.previous = null;
    gone.next = null;
    threads.takeCounters(gone);
  }

  /** The head of the list of threads; to be walked under this object's monitor. */
  final synchronized RaceTrackThread threads() {
    return threads;
  }
}
