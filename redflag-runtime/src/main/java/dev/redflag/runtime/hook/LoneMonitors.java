package dev.redflag.runtime.hook;

import static dev.redflag.runtime.hook.AccessChecks.DETECTOR;

import dev.redflag.runtime.lone.LoneAccesses;
import dev.redflag.runtime.lone.LoneThread;
import dev.redflag.runtime.memory.LockedHeaders;
import dev.redflag.runtime.shadow.EntryFields;
import dev.redflag.runtime.sync.EdgeKind;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Spares a lone thread the table entries for the monitors of short-lived JDK objects, such as
 * {@code StringBuffer}. All objects of such a class that have no entry share one sync object.
 *
 * <p>No edge is lost. An object with an entry has an identity hash, so a thread that finds none
 * while it holds the monitor knows that all earlier releases went to the shared sync object. The
 * first thread that takes the monitor with an entry acquires the shared one too. Both steps happen
 * under the real monitor, which orders them.
 */
@NullMarked
public final class LoneMonitors {
  private record Shared(Class<?> type, SyncObject sync, @Nullable Shared next) {}

  /** A list with one node per class. It grows under the monitor of this class. */
  private static volatile @Nullable Shared first;

  private LoneMonitors() {}

  /** Acquires a monitor that a JDK method has just taken, if it needs no entry. */
  static boolean tryAcquire(ThreadState t, Object monitor) {
    SyncObject shared = sharedFor(t, monitor);
    if (shared != null) {
      DETECTOR.acquire(t, shared, EdgeKind.EXCLUSIVE_LOCK);
    }
    return shared != null;
  }

  /** Releases a monitor that a JDK method holds and did not acquire, if it needs no entry. */
  public static boolean tryPublish(ThreadState t, Object monitor) {
    SyncObject shared = sharedFor(t, monitor);
    if (shared != null) {
      DETECTOR.release(t, shared, EdgeKind.EXCLUSIVE_LOCK);
    }
    return shared != null;
  }

  private static @Nullable SyncObject sharedFor(ThreadState t, Object monitor) {
    if (!LoneAccesses.isSkipping(t) || !t.isAlone() || !LockedHeaders.hasNoHash(monitor)) {
      return null;
    }
    Class<?> type = monitor.getClass();
    SyncObject shared = find(type);
    if (shared != null) {
      return shared;
    }
    boolean eligible =
        LoneThread.restarts() && type.getClassLoader() == null && !EntryFields.isIn(monitor);
    return eligible ? add(type) : null;
  }

  /** Releases a monitor that the thread holds, if it has no entry. */
  static boolean tryRelease(ThreadState t, Object monitor) {
    SyncObject shared = find(monitor.getClass());
    if (shared == null || !LockedHeaders.hasNoHash(monitor)) {
      return false;
    }
    DETECTOR.release(t, shared, EdgeKind.EXCLUSIVE_LOCK);
    return true;
  }

  /** Acquires what was released to a held monitor before it had its entry. */
  static void acquireEarlierReleases(ThreadState t, Object monitor, SyncObject entry) {
    SyncObject shared = find(monitor.getClass());
    if (shared != null) {
      DETECTOR.acquire(t, shared, EdgeKind.EXCLUSIVE_LOCK);
    }
    entry.wasEntered = true;
  }

  private static @Nullable SyncObject find(Class<?> type) {
    for (Shared node = first; node != null; node = node.next) {
      if (node.type == type) {
        return node.sync;
      }
    }
    return null;
  }

  private static synchronized SyncObject add(Class<?> type) {
    SyncObject sync = find(type);
    if (sync == null) {
      sync = new SyncObject();
      sync.label = "a " + type.getName();
      first = new Shared(type, sync, first);
    }
    return sync;
  }
}
