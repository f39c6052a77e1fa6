package dev.redflag.runtime.hook;

import static dev.redflag.runtime.detector.InstalledFastPath.FAST_PATH;

import dev.redflag.runtime.detector.Capability;
import dev.redflag.runtime.detector.Detector;
import dev.redflag.runtime.detector.Detectors;
import dev.redflag.runtime.handle.BoundHandles;
import dev.redflag.runtime.handle.HandleTarget;
import dev.redflag.runtime.handle.HandleTargets;
import dev.redflag.runtime.jdk.sync.CallRule;
import dev.redflag.runtime.jdk.sync.CallRules;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.sync.EdgeKind;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.work.TestThreads;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/**
 * Reads and writes of atomic variables: {@code AtomicInteger} and its kin, elements of atomic
 * arrays.
 *
 * <p>A writer holds the variable's short lock around its one operation, which does not block, and
 * releases under the lock once it knows that it wrote. A reader waits after its operation for the
 * lock to be free and then acquires. So a failed compare-and-set releases nothing, and whoever saw
 * a value is ordered after its writer.
 */
public final class CellHooks {
  private static final Detector DETECTOR = Detectors.installed();
  private static final boolean ON =
      DETECTOR != null
          && DETECTOR.has(Capability.SYNCHRONIZATION)
          && DETECTOR.has(Capability.VOLATILE_EDGES);

  private CellHooks() {}

  private static boolean passes(ThreadState t, int number, Object self) {
    if (t.inRuntime || t.muted > 0) {
      return true;
    }
    CallRule rule = CallRules.rule(number);
    return rule.outsideOnly() && CallHooks.isJdk(self.getClass());
  }

  /** Before a write: locks the variable. {@code index} is -1 where the object is the variable. */
  public static void enter(Object self, int index, int number) {
    if (ON) {
      locked(self, index, number);
    }
  }

  @DontInline
  private static void locked(Object self, int index, int number) {
    ThreadState t = Threads.current();
    if (passes(t, number, self)) {
      return;
    }
    boolean outer = t.enterRuntime();
    try {
      SyncObject sync = index < 0 ? t.objects.syncOf(self) : t.cells.get(self, index);
      if (t.writingByHandle) {
        HandleHooks.leave(t);
      }
      sync.lock();
      t.writing = sync;
    } catch (Throwable error) {
      Faults.lostOrder(error);
    } finally {
      t.inRuntime = outer;
    }
  }

  /** After a read. */
  @ForceInline
  public static void read(Object self, int index, int number) {
    if (ON) {
      ThreadState t = Threads.current();
      boolean repeats = index < 0 && t.objects.isLast(self);
      if (!repeats || !FAST_PATH.isRedundantAcquire(t, t.objects.last())) {
        acquired(t, self, index, number);
      }
    }
  }

  @DontInline
  private static void acquired(ThreadState t, Object self, int index, int number) {
    if (passes(t, number, self)) {
      return;
    }
    try {
      SyncObject sync = index < 0 ? t.objects.find(self) : t.cells.find(self, index);
      if (sync != null) {
        int spins = 0;
        while (sync.isLocked()) {
          spins = Memory.spin(spins);
        }
        DETECTOR.acquire(t, sync, EdgeKind.VOLATILE);
      }
    } catch (Throwable error) {
      Faults.lostOrder(error);
    }
  }

  /** Before a field updater writes: locks the field. */
  @DontInline
  public static void enterField(Object target, Object updater, int number) {
    if (!ON || target == null) {
      return;
    }
    ThreadState t = Threads.current();
    if (passes(t, number, updater)) {
      return;
    }
    boolean outer = t.enterRuntime();
    try {
      SyncObject sync = syncOf(target, updater, true);
      if (sync != null) {
        if (t.writingByHandle) {
          HandleHooks.leave(t);
        }
        sync.lock();
        t.writing = sync;
      }
    } catch (Throwable error) {
      Faults.lostOrder(error);
    } finally {
      t.inRuntime = outer;
    }
  }

  /** After a field updater read. */
  @DontInline
  public static void readField(Object target, Object updater, int number) {
    if (!ON || target == null) {
      return;
    }
    ThreadState t = Threads.current();
    if (passes(t, number, updater)) {
      return;
    }
    boolean outer = t.enterRuntime();
    try {
      SyncObject sync = syncOf(target, updater, false);
      if (sync != null) {
        int spins = 0;
        while (sync.isLocked()) {
          spins = Memory.spin(spins);
        }
        DETECTOR.acquire(t, sync, EdgeKind.VOLATILE);
      }
    } catch (Throwable error) {
      Faults.lostOrder(error);
    } finally {
      t.inRuntime = outer;
    }
  }

  private static SyncObject syncOf(Object target, Object updater, boolean make) {
    int slot = System.identityHashCode(updater); // the hook is inside the JDK, and has no site
    HandleTarget place = BoundHandles.find(slot, updater, target, 0);
    if (place == null) {
      place = HandleTargets.of(updater, target, HandleTargets.offsetOf(updater));
      if (place.kind != HandleTarget.Kind.INSTANCE) {
        return null;
      }
      BoundHandles.keep(slot, updater, target, 0, place);
    }
    return HandleHooks.sync(place, target, 0, make);
  }

  /** All fences meet here: where it is not certain that a pair of them orders, it orders. */
  private static final SyncObject FENCES = new SyncObject();

  /** Before a fence: 1 releases, 2 acquires, 3 does both. */
  public static void fence(int kind) {
    if (!ON) {
      return;
    }
    ThreadState t = Threads.current();
    if (t.inRuntime) {
      return;
    }
    try {
      if ((kind & 2) != 0) {
        DETECTOR.acquire(t, FENCES, EdgeKind.VOLATILE);
      }
      if ((kind & 1) != 0) {
        DETECTOR.release(t, FENCES, EdgeKind.VOLATILE);
        TestThreads.onFence(t);
      }
    } catch (Throwable error) {
      Faults.lostOrder(error);
    }
  }

  /**
   * After the operation: what was done is acquired, released or both, and the variable unlocked.
   *
   * @param acquires whether the old value was read
   * @param releases whether a new value was written
   */
  public static void leave(boolean acquires, boolean releases) {
    if (ON) {
      done(acquires, releases);
    }
  }

  @DontInline
  private static void done(boolean acquires, boolean releases) {
    ThreadState t = Threads.current();
    SyncObject sync = t.writing;
    if (sync == null || t.inRuntime || t.writingByHandle) {
      return;
    }
    try {
      if (acquires) {
        DETECTOR.acquire(t, sync, EdgeKind.VOLATILE);
      }
      if (releases) {
        if (t.atomicCall != null) {
          AtomicValueHooks.updated(t, sync);
        }
        DETECTOR.release(t, sync, EdgeKind.VOLATILE);
      }
    } catch (Throwable error) {
      Faults.lostOrder(error);
    } finally {
      t.writing = null;
      sync.unlock();
    }
  }
}
