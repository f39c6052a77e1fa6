package dev.redflag.repeat.guard;

import dev.redflag.agent.tests.TestId;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.Work;
import dev.redflag.text.TestNames;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Knows which tests may be the cause of what a thread does now. Callers synchronize. */
public final class Causes {
  /** The outermost comes first. */
  private final List<TestCase> running = new ArrayList<>();

  private String lastClass = "";

  /** Notes that a class is about to be set up, if its framework reports no container. */
  public void onClass(String name) {
    lastClass = name;
  }

  public void onStart(TestCase test) {
    running.add(test);
    lastClass = TestId.classOf(test.name());
  }

  public void onFinish(TestCase test) {
    running.remove(test);
  }

  /** Returns true between two tests, where the class of either may be the cause. */
  boolean isIdle() {
    return running.isEmpty();
  }

  /**
   * Returns the running tests without their variants, or else the class that is being set up or has
   * ended last.
   */
  public List<String> of(@Nullable Work work) {
    List<TestCase> causes = new ArrayList<>(running);
    if (causes.stream().anyMatch(TestCase::isRunningTest)) {
      causes.removeIf(TestCase::isRunningContainer);
    } else if (!causes.isEmpty()) {
      causes.subList(0, causes.size() - 1).clear();
    }
    List<String> names = new ArrayList<>(causes.isEmpty() ? List.of(lastClass) : List.of());
    if (work != null && work.source() == Work.Source.TASK) {
      causes.add(work.test()); // The test may have ended before its task.
    }
    causes.forEach(cause -> names.add(TestNames.methodOf(cause.name())));
    return names;
  }
}
