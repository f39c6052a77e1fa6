package dev.redflag.agent.lifecycle;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;

/** What the JVM's management knows of time spent, in nanoseconds; 0 where it does not know. */
public final class JvmTime {
  private static final long NANOS_A_MILLI = 1_000_000;

  private final boolean known;

  public JvmTime() {
    known = isPresent();
  }

  private static boolean isPresent() {
    try {
      return Beans.COMPILER != null && Beans.THREADS.isCurrentThreadCpuTimeSupported();
    } catch (LinkageError absent) { // the module java.management
      return false;
    }
  }

  /** Apart, so that they are not looked for where the module is absent. */
  private static final class Beans {
    static final CompilationMXBean COMPILER = ManagementFactory.getCompilationMXBean();
    static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private Beans() {}
  }

  /** Spent on compiling since the JVM's start. */
  public long compiling() {
    return known ? Beans.COMPILER.getTotalCompilationTime() * NANOS_A_MILLI : 0;
  }

  /** Returns the processor time of all threads. */
  public long ofProcess() {
    try {
      return ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
          ? Math.max(0, system.getProcessCpuTime())
          : 0;
    } catch (LinkageError | RuntimeException | InternalError unavailable) {
      return 0; // jdk.management is missing, or cannot read the container's limits.
    }
  }

  /** Spent by this thread on a processor. */
  public long ofThisThread() {
    return known ? Math.max(0, Beans.THREADS.getCurrentThreadCpuTime()) : 0;
  }
}
