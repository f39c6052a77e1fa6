package dev.redflag.agent.guard;

import dev.redflag.agent.tests.TestId;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.runtime.thread.Work;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Knows which code of a JVM is a repetition, if other code there runs only once. Tests are named
 * without their variants. Callers synchronize.
 */
final class Repetitions {
  /** Stands for every test. */
  static final String ALL = "*";

  private final List<String> running = new ArrayList<>();

  /** The tests that the user has asked to repeat. */
  private final Set<String> requested = new HashSet<>();

  /** The classes whose latest test was repeated, and may have left work for a tear-down. */
  private final Set<String> followed = new HashSet<>();

  void begin(String test, boolean mayLeaveWork) {
    running.add(test);
    if (mayLeaveWork) {
      followed.add(TestId.classOf(test));
    }
  }

  void end(String test) {
    running.remove(test);
  }

  void onOrdinaryRun(String test, boolean isRequested) {
    followed.remove(TestId.classOf(test));
    if (isRequested) {
      requested.add(test);
    }
  }

  /** Returns true if a thread with this work may be serving a repetition. */
  boolean includes(@Nullable Work work) {
    if (work == null || !work.isCertain() || running.contains(ALL)) {
      return !running.isEmpty();
    }
    String test = ExploredTest.methodOf(work.test().name());
    if (work.test().isTwin()) {
      return !requested.contains(test); // Its task may run after the test has ended.
    }
    return work.test().isRunningTest() ? running.contains(test) : !running.isEmpty();
  }

  /** Returns true if a test or a class may be finishing what a repetition has begun. */
  boolean precede(String cause) {
    return followed.contains(TestId.classOf(cause));
  }
}
