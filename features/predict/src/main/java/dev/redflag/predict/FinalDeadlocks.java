package dev.redflag.predict;

import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.lang.instrument.Instrumentation;
import org.jspecify.annotations.NullMarked;

/**
 * Reports the deadlocks in which a JVM without a watchdog ends. Every run pays for this check, so
 * the search starts only if some thread may be in one.
 */
@NullMarked
record FinalDeadlocks(Instrumentation instrumentation) implements Runnable {
  @Override
  public void run() {
    for (ThreadState t : Threads.all()) {
      if (BlockedThreads.isBlocked(t.thread) || isInitializingClass(t.thread)) {
        DeadlockWatchdog.checkOnce(instrumentation);
        return;
      }
    }
  }

  private static boolean isInitializingClass(Thread thread) {
    for (StackTraceElement frame : thread.getStackTrace()) {
      if (frame.getMethodName().equals("<clinit>")) {
        return true;
      }
    }
    return false;
  }
}
