package dev.redflag.deep.agent;

import dev.redflag.agent.tests.TestId;
import dev.redflag.agent.tests.TestObserver.Turn;
import dev.redflag.repeat.record.TestPlan;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Separates rehearsals and twins in a JVM that runs both. Twins come last, because the rows that
 * they leave could hide a race from a rehearsal. Callers synchronize, except for {@link #of}.
 */
final class StepOrder {
  private final TestPlan rehearsed;
  private final TestPlan twinned;

  /** By rehearsed class that has not started, the time until which it may. */
  private final Map<String, Long> awaited = new HashMap<>();

  /** Divides the tests of a plan, given those that run as twins after the rehearsals. */
  StepOrder(Map<String, Long> lastStarts, Set<String> followers) {
    Map<String, Long> first = new HashMap<>();
    Map<String, Long> last = new HashMap<>();
    lastStarts.forEach((test, time) -> (followers.contains(test) ? last : first).put(test, time));
    first.forEach((test, time) -> awaited.merge(TestId.classOf(test), time, Math::max));
    this.rehearsed = new TestPlan(first, null);
    this.twinned = new TestPlan(last, null);
  }

  /** Returns the turn of a test or a container. */
  Turn of(String name) {
    if (twinned.lastStarts().isEmpty()) {
      return Turn.EITHER;
    }
    return (twinned.lastStartOf(name) > 0 && rehearsed.lastStartOf(name) == 0)
        ? Turn.TWINS
        : Turn.REHEARSALS;
  }

  /** Reports that a test or a container starts. */
  void onStart(String name) {
    String type = TestId.classOf(name);
    awaited.keySet().removeIf(each -> each.equals(type) || each.startsWith(type + '$'));
  }

  /** Returns true if the project's own order of classes would put twins before a rehearsal. */
  boolean isTooEarly(String name, long now) {
    return of(name) == Turn.TWINS
        && awaited.values().stream().anyMatch(lastStart -> now <= lastStart);
  }
}
