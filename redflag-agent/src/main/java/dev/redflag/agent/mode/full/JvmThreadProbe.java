package dev.redflag.agent.mode.full;

import dev.redflag.runtime.lone.ThreadProbe;
import dev.redflag.runtime.memory.Memory;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/** Reads the state of threads through the management interface, which does not stop them. */
@NullMarked
final class JvmThreadProbe implements ThreadProbe {
  /** For a JVM that cannot tell: a thread is then alone only while no other one is alive. */
  private static final class Blind implements ThreadProbe {
    @Override
    public Status status(Thread thread, long id) {
      return Status.RUNNING;
    }

    @Override
    public long cpuNanos(Thread thread, long id) {
      return -1;
    }
  }

  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();

  private JvmThreadProbe() {}

  /** Returns a probe that has loaded its classes, because hooks call it. */
  static ThreadProbe create() {
    try {
      ThreadProbe probe = new JvmThreadProbe();
      Thread current = Thread.currentThread();
      probe.status(current, current.getId());
      probe.cpuNanos(current, current.getId());
      return probe;
    } catch (LinkageError | RuntimeException unavailable) {
      return new Blind();
    }
  }

  @Override
  public Status status(Thread thread, long id) {
    if (Memory.isVirtual(thread)) {
      return statusOf(thread, thread.getState(), false);
    }
    try {
      ThreadInfo info = threads.getThreadInfo(id);
      if (info == null) {
        return Status.RUNNING; // It is about to start.
      }
      if (info.getThreadState() == Thread.State.RUNNABLE && info.isInNative()) {
        return Status.NATIVE;
      }
      return statusOf(thread, info.getThreadState(), info.getLockInfo() != null);
    } catch (SecurityException denied) {
      return Status.RUNNING;
    }
  }

  private static Status statusOf(Thread thread, Thread.State state, boolean hasLock) {
    Object blocker = LockSupport.getBlocker(thread);
    boolean inJdk = blocker != null && isSynchronizer(blocker.getClass());
    if (state == Thread.State.TIMED_WAITING) {
      return inJdk ? Status.PARKED_WITH_TIMEOUT : Status.SLEEPING;
    }
    if (state == Thread.State.WAITING) {
      if (blocker == null && hasLock) {
        return Status.WAITING;
      }
      return inJdk ? Status.PARKED : Status.SLEEPING;
    }
    return state == Thread.State.TERMINATED ? Status.ENDED : Status.RUNNING;
  }

  private static boolean isSynchronizer(Class<?> blocker) {
    return blocker.getName().startsWith("java.util.concurrent.");
  }

  @Override
  public long cpuNanos(Thread thread, long id) {
    return Memory.isVirtual(thread) || !threads.isThreadCpuTimeSupported()
        ? -1
        : threads.getThreadCpuTime(id);
  }
}
