package dev.redflag.explore.runtime.model;

import dev.redflag.runtime.memory.Memory;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where one thread has taken its monitors and its exclusive locks of {@code java.util.concurrent}.
 * Releases are not followed: the lock's owner shows whether an entry still applies. Only that
 * thread writes. The scheduler reads while the thread is stopped.
 */
public final class LockSites {
  private static final int MAX_LOCKS = 16;
  private static final String LOCKS = "java.util.concurrent.locks.";
  private static final Class<?> REENTRANT = Memory.jdkClass(LOCKS + "ReentrantLock");
  private static final Class<?> WRITE = Memory.jdkClass(LOCKS + "ReentrantReadWriteLock$WriteLock");
  private static final long REENTRANT_SYNC = Memory.offset(REENTRANT, "sync");
  private static final long WRITE_SYNC = Memory.offset(WRITE, "sync");
  private static final long OWNER =
      Memory.offset(Memory.jdkClass(LOCKS + "AbstractOwnableSynchronizer"), "exclusiveOwnerThread");

  /**
   * A lock that a thread holds.
   *
   * @param point the instruction that took it
   * @param call the call that project code was making then
   */
  public record Held(Object lock, boolean isMonitor, Point point, Point call) {
    /** Returns the object for which another thread waits if it wants this lock. */
    public Object awaitedAs() {
      return isMonitor ? lock : syncOf(lock);
    }
  }

  private static final class Entry extends WeakReference<Object> {
    final boolean isMonitor;
    Point point = Point.NONE;
    Point call = Point.NONE;
    long number;

    Entry(Object lock, boolean isMonitor) {
      super(lock);
      this.isMonitor = isMonitor;
    }
  }

  private final @Nullable Entry[] entries = new Entry[MAX_LOCKS];
  private long acquisitions;

  /** Notes a call that the thread is about to make, if it may take a lock. */
  public void onCall(ProgramThread me, Object receiver, Point point) {
    if (isLock(receiver)
        && !point.reads
        && !point.method.equals("unlock")
        && !holds(me, receiver, false)) {
      note(me, receiver, false, point);
    }
  }

  /** Notes a monitor that the thread does not hold, and is about to enter. */
  public void onMonitorEnter(ProgramThread me, Object monitor, Point point) {
    note(me, monitor, true, point);
  }

  @SuppressWarnings("ReferenceEquality")
  private void note(ProgramThread me, Object lock, boolean isMonitor, Point point) {
    int free = -1;
    Entry found = null;
    for (int i = 0; i < MAX_LOCKS && found == null; i++) {
      Entry entry = entries[i];
      Object other = entry == null ? null : entry.get();
      if (entry != null && other == lock && entry.isMonitor == isMonitor) {
        found = entry;
      } else if (free < 0
          && (entry == null || other == null || !holds(me, other, entry.isMonitor))) {
        free = i;
      }
    }
    if (found == null && free >= 0) {
      found = new Entry(lock, isMonitor);
      entries[free] = found;
    }
    if (found != null) {
      found.point = point;
      found.call = me.call;
      found.number = ++acquisitions;
    }
  }

  /** Returns the locks that the thread holds now, in the order in which it took them. */
  public List<Held> heldBy(ProgramThread thread) {
    List<Held> held = new ArrayList<>();
    List<Long> numbers = new ArrayList<>();
    for (Entry entry : entries) {
      Object lock = entry == null ? null : entry.get();
      if (entry != null && lock != null && holds(thread, lock, entry.isMonitor)) {
        int at = 0;
        while (at < numbers.size() && numbers.get(at) < entry.number) {
          at++;
        }
        numbers.add(at, entry.number);
        held.add(at, new Held(lock, entry.isMonitor, entry.point, entry.call));
      }
    }
    return held;
  }

  private static boolean isLock(Object object) {
    return REENTRANT.isInstance(object) || WRITE.isInstance(object);
  }

  private static boolean holds(ProgramThread thread, Object lock, boolean isMonitor) {
    if (isMonitor) {
      return thread.owns(lock);
    }
    return Memory.U.getReference(syncOf(lock), OWNER) == thread.thread;
  }

  private static Object syncOf(Object lock) {
    return Memory.U.getReference(lock, REENTRANT.isInstance(lock) ? REENTRANT_SYNC : WRITE_SYNC);
  }
}
