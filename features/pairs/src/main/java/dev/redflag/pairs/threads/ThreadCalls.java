package dev.redflag.pairs.threads;

import dev.redflag.happensbefore.JdkFact;
import dev.redflag.pairs.code.MethodCode;
import org.jspecify.annotations.NullMarked;

/**
 * Recognizes the JDK methods that never make another thread run the program's code. Every method
 * that is not listed counts as starting a thread.
 */
@NullMarked
final class ThreadCalls {
  static final String THREAD = "java/lang/Thread";

  private ThreadCalls() {}

  /** Whether a method of the JDK class {@code owner} may start a thread or submit a task. */
  static boolean mayFork(String owner, MethodCode.Call call) {
    String packageName = owner.substring(0, Math.max(0, owner.lastIndexOf('/')));
    if (!JdkFact.ALSO_STARTS_NO_THREAD.holdsFor(owner)
        && (!JdkFact.STARTS_NO_THREAD.holdsFor(packageName)
            || JdkFact.MAY_START_THREAD.holdsFor(owner))) {
      return !call.name().equals("desiredAssertionStatus");
    }
    return !owner.equals("java/lang/String") && JdkFact.MAY_USE_THREADS.holdsFor(call.name());
  }

  static boolean isStart(String owner, MethodCode.Call call) {
    return owner.equals(THREAD) && call.signature().equals("start()V");
  }

  /** Whether a call returns normally only after its receiver has terminated. */
  static boolean isJoin(String owner, MethodCode.Call call) {
    return owner.equals(THREAD) && call.signature().equals("join()V");
  }
}
