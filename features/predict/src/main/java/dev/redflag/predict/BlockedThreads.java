package dev.redflag.predict;

import dev.redflag.analysis.finding.Frames;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.sync.SyncTable;
import dev.redflag.runtime.thread.ThreadState;
import java.lang.management.LockInfo;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds out which lock a blocked thread waits for, and who holds it. */
@NullMarked
final class BlockedThreads {
  private static final long THREAD_ID = Memory.offset(Thread.class, "tid");
  private static final long OWNER =
      Memory.offset(AbstractOwnableSynchronizer.class, "exclusiveOwnerThread");
  private static final long RUNNER = Memory.offset(FutureTask.class, "runner");

  /** What a thread holds while another one joins it, or waits for its future. */
  private static final String TASK = "the result of a task";

  static final boolean MANAGEMENT = ModuleLayer.boot().findModule("java.management").isPresent();

  /**
   * A thread that holds a lock.
   *
   * @param sync the lock's shadow; null for a lock that only the JDK takes
   */
  record Holder(ThreadState thread, String lock, @Nullable SyncObject sync, Kind kind) {
    enum Kind {
      LOCK,
      INITIALIZATION,
      TASK
    }

    Holder(ThreadState thread, String lock, @Nullable SyncObject sync) {
      this(thread, lock, sync, Kind.LOCK);
    }
  }

  /**
   * Who keeps a thread from running.
   *
   * @param certain true if all the holders block it, and false if only one of them does
   */
  record Wait(List<Holder> holders, boolean certain) {}

  private final Map<Long, ThreadState> byId = new HashMap<>();
  private final Map<SyncObject, List<Holder>> exclusive = new HashMap<>();
  private final Map<SyncObject, List<Holder>> shared = new HashMap<>();

  /** Takes a snapshot of who holds which lock. It is exact only for threads that are blocked. */
  BlockedThreads(List<ThreadState> threads) {
    for (ThreadState t : threads) {
      byId.put(idOf(t.thread), t);
      for (int i = 0; i < t.locks.size(); i++) {
        try {
          SyncObject lock = t.locks.lock(i);
          if (lock != null && lock != t.waiting) {
            (t.locks.isShared(i) ? shared : exclusive)
                .computeIfAbsent(lock, key -> new ArrayList<>())
                .add(new Holder(t, lock.name(), lock));
          }
        } catch (IndexOutOfBoundsException | NullPointerException running) {
          break; // the thread is growing its list of locks
        }
      }
    }
  }

  static long idOf(Thread thread) {
    return Memory.U.getLong(thread, THREAD_ID);
  }

  /** Returns whether a thread waits for a monitor or a reentrant lock, without a time limit. */
  static boolean isBlocked(Thread thread) {
    Thread.State state = thread.getState();
    return state == Thread.State.BLOCKED
        || (state == Thread.State.WAITING && lockOf(thread) != null);
  }

  /** Returns a number that changes when a blocked thread takes a lock, or blocks again. */
  static long progressOf(ThreadState t) {
    ThreadInfo info = infoOf(t);
    return t.locks.acquisitions()
        + (info == null ? 0 : info.getBlockedCount() + info.getWaitedCount());
  }

  private static @Nullable ThreadInfo infoOf(ThreadState t) {
    return (MANAGEMENT && !t.virtual)
        ? ManagementFactory.getThreadMXBean().getThreadInfo(idOf(t.thread))
        : null;
  }

  static boolean isTask(Holder holder) {
    return holder.kind() == Holder.Kind.TASK;
  }

  /** Returns the thread that a waiting one joins, or that runs the task whose result it needs. */
  Wait waitForTask(ThreadState t) {
    Object runner =
        LockSupport.getBlocker(t.thread) instanceof FutureTask<?> task
            ? Memory.U.getReferenceVolatile(task, RUNNER)
            : null;
    ThreadInfo info = runner == null ? infoOf(t) : null;
    LockInfo joined = (info != null && isJoining(t.thread)) ? info.getLockInfo() : null;
    List<Holder> holders = new ArrayList<>();
    for (ThreadState other : byId.values()) {
      if ((runner instanceof Thread running && idOf(running) == idOf(other.thread))
          || (joined != null
              && joined.getIdentityHashCode() == System.identityHashCode(other.thread))) {
        holders.add(new Holder(other, TASK, null, Holder.Kind.TASK));
      }
    }
    return new Wait(t.thread.getState() == Thread.State.WAITING ? holders : List.of(), false);
  }

  private static boolean isJoining(Thread thread) {
    return Stream.of(thread.getStackTrace())
        .dropWhile(frame -> frame.getClassName().equals("java.lang.Object"))
        .limit(1)
        .anyMatch(
            frame ->
                frame.getClassName().equals("java.lang.Thread")
                    && frame.getMethodName().equals("join"));
  }

  private static @Nullable Object lockOf(Thread thread) {
    Object blocker = LockSupport.getBlocker(thread);
    return (blocker instanceof AbstractOwnableSynchronizer
            && blocker.getClass().getName().startsWith("java.util.concurrent.locks.Reentrant"))
        ? blocker
        : null;
  }

  Wait waitOf(ThreadState t) {
    Object lock = lockOf(t.thread);
    if (t.thread.getState() != Thread.State.BLOCKED) {
      return new Wait(lock == null ? List.of() : holdersOfLock(t, lock), true);
    }
    return (MANAGEMENT && !t.virtual)
        ? new Wait(holderOfMonitor(t), true)
        : new Wait(candidateMonitors(t), false);
  }

  private List<Holder> holdersOfLock(ThreadState t, Object lock) {
    SyncObject sync = SyncTable.OBJECTS.find(lock);
    if (Memory.U.getReferenceVolatile(lock, OWNER) instanceof Thread owner) {
      ThreadState holder = byId.get(idOf(owner));
      String name =
          sync != null
              ? sync.name()
              : lock.getClass().getName()
                  + "@"
                  + Integer.toHexString(System.identityHashCode(lock));
      return (holder == null || holder == t) ? List.of() : List.of(new Holder(holder, name, sync));
    }
    boolean writes =
        shared.containsKey(sync)
            && Stream.of(t.thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().endsWith("$WriteLock"));
    return writes ? shared.getOrDefault(sync, List.of()) : List.of();
  }

  private List<Holder> holderOfMonitor(ThreadState t) {
    ThreadInfo info = infoOf(t);
    if (info == null || info.getLockInfo() == null) {
      return List.of();
    }
    int hash = info.getLockInfo().getIdentityHashCode();
    List<Holder> known = monitors(t, monitor -> System.identityHashCode(monitor) == hash);
    ThreadState owner = byId.get(info.getLockOwnerId());
    return (known.size() == 1 || owner == null)
        ? known
        : List.of(new Holder(owner, info.getLockName(), null));
  }

  /**
   * The JVM does not say which monitor blocks a virtual thread. At a block it is the one that the
   * hook saw last. At a synchronized method it can be any held object that has this method.
   */
  private List<Holder> candidateMonitors(ThreadState t) {
    StackTraceElement[] stack = t.thread.getStackTrace();
    SyncObject waiting = t.waiting;
    if (waiting != null) {
      return monitors(t, waiting::refersTo);
    }
    if (stack.length == 0 || Frames.isJdk(stack[0].getClassName())) {
      return stack.length == 0
          ? List.of()
          : monitors(t, monitor -> hasSynchronizedMethod(monitor, stack[0]));
    }
    SyncObject last = t.monitors.last();
    return monitors(
        t, monitor -> last.refersTo(monitor) || hasSynchronizedMethod(monitor, stack[0]));
  }

  private List<Holder> monitors(ThreadState besides, Predicate<Object> test) {
    List<Holder> found = new ArrayList<>();
    exclusive.forEach(
        (lock, holders) -> {
          Object monitor = lock.monitor ? lock.get() : null;
          if (monitor != null && test.test(monitor)) {
            holders.stream().filter(holder -> holder.thread() != besides).forEach(found::add);
          }
        });
    return found;
  }

  private static boolean hasSynchronizedMethod(Object monitor, StackTraceElement frame) {
    for (Class<?> c = monitor instanceof Class<?> type ? type : monitor.getClass();
        c != null;
        c = c.getSuperclass()) {
      if (c.getName().equals(frame.getClassName())) {
        return Stream.of(c.getDeclaredMethods())
            .anyMatch(
                method ->
                    method.getName().equals(frame.getMethodName())
                        && Modifier.isSynchronized(method.getModifiers())
                        && Modifier.isStatic(method.getModifiers()) == (monitor instanceof Class));
      }
    }
    return false;
  }
}
