package dev.redflag.runtime.lone;

import dev.redflag.runtime.thread.Activity;
import dev.redflag.runtime.thread.Activity.Role;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.work.ToolPackages;
import org.jspecify.annotations.Nullable;

/** Finds out which threads belong to the program, and whether all of them are idle. */
public final class OtherThreads {
  /** The part of Jupiter that starts a thread only to watch a timeout. */
  private static final String TIMEOUTS =
      "org.junit.jupiter.engine.extension.SameThreadTimeoutInvocation";

  /** The part of Surefire whose threads run tests in parallel. */
  private static final String PARALLEL_RUNNER = "org.apache.maven.surefire.junitcore.";

  /** The JDK's cache of HTTP connections, whose threads call no other code. */
  private static final String KEEP_ALIVE = "sun.net.www.http.KeepAlive";

  private OtherThreads() {}

  /** Returns true if all threads of the program but one are idle workers. */
  static boolean areIdle(ThreadState self) {
    boolean idle = true;
    for (ThreadState other : Threads.all()) {
      Activity activity = other.activity;
      if (activity.role == Role.STARTED) {
        boolean ofRunner = !other.virtual && isStartedByRunner(other.history.creation());
        activity.role = ofRunner ? Role.RUNNER : Role.PROGRAM;
        activity.untilReview = 0; // If a runner's thread runs checked code, that is seen at once.
      }
      idle &= other == self || activity.role != Role.PROGRAM || IdleWorkers.isIdle(other);
    }
    return idle;
  }

  /** Returns true if the stack trace of a thread's start shows that it runs no test. */
  public static boolean isStartedByRunner(StackTraceElement @Nullable [] frames) {
    String caller = frames == null ? null : callerOfJdk(frames);
    if (caller == null || caller.startsWith(PARALLEL_RUNNER)) {
      return false;
    }
    return ToolPackages.RUNNERS.match(caller)
        || caller.startsWith(TIMEOUTS)
        || caller.startsWith(KEEP_ALIVE);
  }

  /** Returns the innermost class that is outside the JDK or in its HTTP cache, if there is one. */
  static @Nullable String callerOfJdk(StackTraceElement[] frames) {
    for (StackTraceElement frame : frames) {
      String module = frame.getModuleName();
      if (module == null
          || !(module.startsWith("java.") || module.startsWith("jdk."))
          || frame.getClassName().startsWith(KEEP_ALIVE)) {
        return frame.getClassName();
      }
    }
    return null;
  }
}
