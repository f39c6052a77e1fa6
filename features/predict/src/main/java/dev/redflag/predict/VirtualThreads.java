package dev.redflag.predict;

import dev.redflag.runtime.memory.Memory;
import java.lang.management.ManagementFactory;
import java.util.concurrent.ForkJoinPool;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads how the JDK schedules a virtual thread, for which it has no API. */
@NullMarked
final class VirtualThreads {
  private static final @Nullable Class<?> TYPE =
      Class.forName(Object.class.getModule(), "java.lang.VirtualThread");
  private static final long CARRIER = TYPE == null ? -1 : Memory.offset(TYPE, "carrierThread");
  private static final long SCHEDULER = TYPE == null ? -1 : Memory.offset(TYPE, "scheduler");

  private VirtualThreads() {}

  /** Returns the number of carriers of a thread, or 0 unless the JDK's own scheduler runs it. */
  static int parallelismOf(Thread thread) {
    return (thread.getClass() == TYPE
            && Memory.U.getReference(thread, SCHEDULER) instanceof ForkJoinPool pool)
        ? pool.getParallelism()
        : 0;
  }

  /** Returns the carrier of a thread, if it is a mounted virtual thread. */
  static @Nullable Thread carrierOf(Thread thread) {
    return thread.getClass() == TYPE
        ? (Thread) Memory.U.getReferenceVolatile(thread, CARRIER)
        : null;
  }

  /** Returns the processor time of a carrier in nanoseconds, or -1 if it is not known. */
  static long cpuTimeOf(Thread carrier) {
    return (BlockedThreads.MANAGEMENT
            && ManagementFactory.getThreadMXBean().isThreadCpuTimeSupported())
        ? ManagementFactory.getThreadMXBean().getThreadCpuTime(BlockedThreads.idOf(carrier))
        : -1;
  }
}
