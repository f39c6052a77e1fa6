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
      if (BlockedThreads.isBlocked(t.thread) || isInitializingClass(t)) {
        DeadlockWatchdog.checkOnce(instrumentation);
        return;
      }
    }
  }

  /** A program can end with very many parked virtual threads, so those are not examined. */
  private static boolean isInitializingClass(ThreadState t) {
    if (t.virtual && t.thread.getState() != Thread.State.RUNNABLE) {
      return false;
    }
    for (StackTraceElement frame : t.thread.getStackTrace()) {
      if (frame.getMethodName().equals("<clinit>")) {
        return true;
      }
    }
    return false;
  }
}
