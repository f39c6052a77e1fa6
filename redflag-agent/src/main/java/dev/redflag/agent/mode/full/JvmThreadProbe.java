package dev.redflag.agent.mode.full;

import dev.redflag.runtime.lone.ThreadProbe;
import dev.redflag.runtime.memory.Memory;
import java.lang.instrument.Instrumentation;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads the state of threads through the management interface, which does not stop them. */
@NullMarked
final class JvmThreadProbe implements ThreadProbe {
  private static final String PACKAGE = "sun.management";

  /** The small frames that must fit on the stack before classes of the JDK are initialized. */
  private static final int STACK_RESERVE = 2_000;

  /** False if the JVM cannot tell. A thread is then alone only while no other one is alive. */
  private volatile boolean available;

  /** Null until it is needed, so that most programs never load the interface. */
  private volatile @Nullable ThreadMXBean bean;

  JvmThreadProbe(Instrumentation instrumentation) {
    Module management = ModuleLayer.boot().findModule("java.management").orElse(null);
    if (management != null) {
      Map<String, Set<Module>> exports = Map.of(PACKAGE, Set.of(JvmThreadProbe.class.getModule()));
      instrumentation.redefineModule(management, Set.of(), exports, Map.of(), Set.of(), Map.of());
      available = true;
    }
  }

  /** Avoids {@code ManagementFactory.getThreadMXBean}, which would call the program's loader. */
  private @Nullable ThreadMXBean bean() {
    if (bean == null && available) {
      descend(STACK_RESERVE); // An overflow in an initializer would break the class for good.
      try {
        Class.forName("java.lang.management.ManagementFactory", true, null); // loads native code
        Class<?> helper = Class.forName(PACKAGE + ".ManagementFactoryHelper", true, null);
        bean = (ThreadMXBean) helper.getMethod("getThreadMXBean").invoke(null);
      } catch (ReflectiveOperationException | LinkageError | SecurityException e) {
        available = false;
      }
    }
    return bean;
  }

  private static void descend(int frames) {
    if (frames > 0) {
      descend(frames - 1);
    }
  }

  @Override
  public Status status(Thread thread, long id) {
    if (Memory.isVirtual(thread)) {
      return statusOf(thread, thread.getState(), false);
    }
    try {
      ThreadMXBean threads = bean();
      ThreadInfo info = threads == null ? null : threads.getThreadInfo(id);
      if (info == null) {
        return Status.RUNNING; // It may be about to start.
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
    ThreadMXBean threads = Memory.isVirtual(thread) ? null : bean();
    return threads == null || !threads.isThreadCpuTimeSupported()
        ? -1
        : threads.getThreadCpuTime(id);
  }
}
