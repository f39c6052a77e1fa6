package dev.redflag.pairs.threads;

import dev.redflag.pairs.code.MethodCode;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Lists the JDK methods that never make another thread run the program's code. Every method that is
 * not listed counts as starting a thread.
 */
@NullMarked
final class ThreadCalls {
  static final String THREAD = "java/lang/Thread";

  private static final Set<String> PACKAGES =
      Set.of(
          "java/lang",
          "java/math",
          "java/text",
          "java/util",
          "java/util/concurrent/atomic",
          "java/util/concurrent/locks",
          "java/util/function");

  /** Classes of those packages that start threads, register callbacks or load other code. */
  private static final Set<String> EXCLUDED_CLASSES =
      Set.of(
          "java/lang/Class",
          "java/lang/ClassLoader",
          "java/lang/Process",
          "java/lang/ProcessBuilder",
          "java/lang/ProcessHandle",
          "java/lang/Runtime",
          "java/util/ResourceBundle",
          "java/util/ServiceLoader",
          "java/util/Timer");

  private static final Set<String> OTHER_CLASSES =
      Set.of(
          "java/io/PrintStream",
          "java/util/concurrent/ConcurrentHashMap",
          "java/util/concurrent/CountDownLatch",
          "java/util/concurrent/CyclicBarrier",
          "java/util/concurrent/Semaphore");

  /** Prefixes of methods in those classes that may use other threads. */
  private static final Set<String> EXCLUDED_METHODS =
      Set.of("start", "parallel", "forEach", "reduce", "search", "getLogger");

  private ThreadCalls() {}

  /** Whether a method of the JDK class {@code owner} may start a thread or submit a task. */
  static boolean mayFork(String owner, MethodCode.Call call) {
    String packageName = owner.substring(0, Math.max(0, owner.lastIndexOf('/')));
    if (!OTHER_CLASSES.contains(owner)
        && (!PACKAGES.contains(packageName) || EXCLUDED_CLASSES.contains(owner))) {
      return !call.name().equals("desiredAssertionStatus");
    }
    return !owner.equals("java/lang/String")
        && EXCLUDED_METHODS.stream().anyMatch(call.name()::startsWith);
  }

  static boolean isStart(String owner, MethodCode.Call call) {
    return owner.equals(THREAD) && call.signature().equals("start()V");
  }

  /** Whether a call returns normally only after its receiver has terminated. */
  static boolean isJoin(String owner, MethodCode.Call call) {
    return owner.equals(THREAD) && call.signature().equals("join()V");
  }
}
