package dev.redflag.runtime.hook;

import static dev.redflag.runtime.hook.AccessChecks.DETECTOR;

import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.lone.LoneThread;
import dev.redflag.runtime.memory.LockedHeaders;
import dev.redflag.runtime.shadow.EntryFields;
import dev.redflag.runtime.sync.EdgeKind;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.NullMarked;

/**
 * Spares a lone thread the table entries for the monitors of short-lived JDK objects, such as
 * {@code StringBuffer}. Its releases of all such monitors go to one shared sync object.
 *
 * <p>No edge is lost. An object with an entry has an identity hash, so without one, only the lone
 * thread has released the monitor, and it has nothing to acquire. An entry inherits the shared
 * clock before it is first acquired. No race is hidden either: that clock dates from the phase, and
 * every thread that runs later is ordered after the phase.
 */
@NullMarked
public final class LoneMonitors {
  private static final SyncObject SHARED = new SyncObject();

  static {
    SHARED.label = "a synchronized JDK object";
  }

  private LoneMonitors() {}

  /** Returns true if a monitor that a JDK method has just taken needs no acquire. */
  static boolean trySkipAcquire(ThreadState t, Object monitor) {
    return !LoneThread.isOtherThread(t) && needsNoEntry(monitor) && LoneThread.trySkip(t, true);
  }

  /** Releases a monitor that the thread holds, if it needs no entry. */
  public static boolean tryRelease(ThreadState t, Object monitor) {
    if (!t.isAlone() || !needsNoEntry(monitor)) {
      return false;
    }
    DETECTOR.release(t, SHARED, EdgeKind.EXCLUSIVE_LOCK);
    return true;
  }

  /** Returns the sync object of a monitor that the thread holds and is about to acquire. */
  public static SyncObject entryOf(ThreadState t, Object monitor) {
    SyncObject entry = t.monitors.syncOf(monitor);
    if (!entry.wasEntered) {
      VectorClock released = SHARED.clock;
      if (released != null && monitor.getClass().getModule() == Object.class.getModule()) {
        entry.publish(entry.clock == null ? released : released.join(entry.clock));
      }

      entry.wasEntered = true;
    }
    return entry;
  }

  private static boolean needsNoEntry(Object monitor) {
    return LoneThread.restarts()
        && LockedHeaders.hasNoHash(monitor)
        && monitor.getClass().getModule() == Object.class.getModule()
        && !EntryFields.isIn(monitor);
  }
}
