package dev.redflag.runtime.hook;

import dev.redflag.runtime.detector.Capability;
import dev.redflag.runtime.detector.Detector;
import dev.redflag.runtime.detector.Detectors;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.sync.EdgeKind;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.CallbackOrder;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.work.TestThreads;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.Hidden;

/**
 * What happens at the program's monitors: entering, leaving, waiting and notifying.
 *
 * <p>The work at a monitor is never inlined into the program: at each {@code synchronized} it would
 * be many times the program's own code, which HotSpot then compiles late, or not at all.
 */
public final class SyncHooks {
  private static final Detector DETECTOR = Detectors.installed();
  private static final boolean ON = DETECTOR != null && DETECTOR.has(Capability.SYNCHRONIZATION);

  /** Whether notifying orders for the detector. */
  private static final boolean SIGNALS = DETECTOR != null && DETECTOR.has(Capability.SIGNALS);

  private SyncHooks() {}

  /**
   * Finds the monitor's sync object while it is not locked: to ask for its hash later would be
   * slow, and inflate the lock where it has none yet.
   *
   * @param lost see {@link LostReleases}; null where there are none
   */
  @ForceInline
  public static void monitorEntering(Object monitor, Object[] lost) {
    if (ON && monitor != null) {
      entering(monitor, lost);
    }
  }

  @DontInline
  private static void entering(Object monitor, Object[] lost) {
    ThreadState t = Threads.current();
    try {
      if (!t.inRuntime) {
        if (lost != null) {
          LostReleases.settle(t, lost);
        }
        t.monitors.syncOf(monitor);
      }
    } catch (Throwable error) {
      Faults.lostOrder(error);
    }
  }

  /**
   * The current thread holds the monitor.
   *
   * @param lost see {@link LostReleases}; null where there are none
   * @throws StackOverflowError where the stack ends here: the monitor is then given back
   */
  @ForceInline
  public static void monitorEntered(Object monitor, int site, Object[] lost) {
    if (ON) {
      entered(monitor, site, lost);
    }
  }

  @DontInline
  private static void entered(Object monitor, int site, Object[] lost) {
    ThreadState t = Threads.current();
    try {
      if (!t.inRuntime && !(site == 0 && LoneMonitors.trySkipAcquire(t, monitor))) {
        SyncObject sync = LoneMonitors.entryOf(t, monitor);
        if (t.locks.taken(sync, site, false)) {
          DETECTOR.acquire(t, sync, EdgeKind.EXCLUSIVE_LOCK);
        }
        if (lost != null) {
          LostReleases.entered(t, monitor, sync, lost);
        }
      }
    } catch (Throwable error) {
      Faults.caughtOrdering(error);
    }
  }

  /**
   * The current thread is about to leave the monitor.
   *
   * @throws StackOverflowError where the stack ends here: the release is then lost
   */
  @ForceInline
  public static void monitorExiting(Object monitor) {
    if (ON && monitor != null) {
      exiting(monitor);
    }
  }

  @DontInline
  private static void exiting(Object monitor) {
    ThreadState t = Threads.current();
    SyncObject sync = null;
    try {
      if (!t.inRuntime) {
        sync = t.locks.innermost();
        if (sync == null || !sync.monitor || !sync.isFor(monitor)) {
          sync = null;
          if (LoneMonitors.tryRelease(t, monitor)) {
            return;
          }
          sync = t.monitors.syncOf(monitor);
        }
        if (t.muted > 0 && t.calls.depth() == 0) {
          t.muted = 0; // see CallHooks: a stack that overflowed in a muted call left it so
        }
        if (t.locks.released(sync, false)) {
          DETECTOR.release(t, sync, EdgeKind.EXCLUSIVE_LOCK);
        }
      }
    } catch (StackOverflowError overflow) {
      if (sync != null) {
        t.unreleased = sync; // it may be noted as given back already
      }
      throw overflow;
    } catch (Throwable error) {
      Faults.lostOrder(error);
    }
  }

  /**
   * The current thread is about to wait on a monitor: a release, then an acquire, however the wait
   * ends (JLS 17.2). Where it does not hold the monitor, the wait is about to fail.
   */
  public static void waiting(Object monitor) {
    if (!ON || monitor == null || !Thread.holdsLock(monitor)) {
      return;
    }
    try {
      ThreadState t = Threads.current();
      if (!t.inRuntime) {
        SyncObject sync = t.monitors.syncOf(monitor);
        DETECTOR.release(t, sync, EdgeKind.EXCLUSIVE_LOCK);
        t.waiting = sync;
        sync.wasAwaited = true;
      }
    } catch (Throwable error) {
      Faults.caughtOrdering(error);
    }
  }

  /** The wait of the current thread has ended, if it waited. */
  public static void waited() {
    if (!ON) {
      return;
    }
    try {
      ThreadState t = Threads.current();
      SyncObject sync = t.waiting;
      if (sync != null) {
        t.waiting = null;
        DETECTOR.acquire(t, sync, EdgeKind.EXCLUSIVE_LOCK);
        CallbackOrder.onWait(t);
        if (SIGNALS) {
          DETECTOR.acquire(t, sync, EdgeKind.SIGNAL);
        }
      }
    } catch (Throwable error) {
      Faults.caughtOrdering(error);
    }
  }

  /**
   * The current thread is about to notify who waits on a monitor: told to detectors that take order
   * from it. Where it does not hold the monitor, the call is about to fail.
   */
  public static void notifying(Object monitor) {
    if (ON) {
      ThreadState t = Threads.current();
      TestThreads.onNotify(t);
      CallbackOrder.onHandOver(t);
    }
    if (!SIGNALS || monitor == null || !Thread.holdsLock(monitor)) {
      return;
    }
    try {
      ThreadState t = Threads.current();
      if (!t.inRuntime) {
        DETECTOR.release(t, t.monitors.syncOf(monitor), EdgeKind.SIGNAL);
      }
    } catch (Throwable error) {
      Faults.caughtOrdering(error);
    }
  }

  /**
   * Waits on behalf of a JDK class.
   *
   * @throws InterruptedException as {@link Object#wait(long)}
   */
  @Hidden
  static void objectWait(Object monitor, long millis) throws InterruptedException {
    waiting(monitor);
    try {
      monitor.wait(millis);
    } finally {
      waited();
    }
  }

  /** As {@link #objectWait(Object, long)}, for the wait with nanoseconds. */
  @Hidden
  static void objectWait(Object monitor, long millis, int nanos) throws InterruptedException {
    waiting(monitor);
    try {
      monitor.wait(millis, nanos);
    } finally {
      waited();
    }
  }
}
