package dev.redflag.runtime.thread;

import static dev.redflag.runtime.thread.StackBudget.Purpose.REPETITION;
import static dev.redflag.runtime.thread.StackBudget.Purpose.UNTRACED_SITE;
import static dev.redflag.runtime.thread.StackBudget.Purpose.YOUNG_THREAD;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StackBudgetTest {
  private static final long SECOND = 1_000_000_000;
  private static final long TRACE = 10_000;

  private final StackBudget budget = new StackBudget(0, 50);

  /** Takes traces at one instant until they are denied, and returns their total time. */
  private long spend(StackBudget.Purpose purpose, long now) {
    long spent = 0;
    for (; budget.affords(purpose, now); spent += TRACE) {
      budget.charge(now, now + TRACE);
    }
    return spent;
  }

  @Test
  void theJvmSpendsAShareOfItsTimeOnly() {
    assertThat(spend(REPETITION, 0)).isPositive();
    assertThat(spend(REPETITION, SECOND)).isEqualTo(SECOND / 50);
    assertThat(spend(REPETITION, 2 * SECOND)).isEqualTo(SECOND / 50);
  }

  @Test
  void lessUsefulTracesLeaveAReserve() {
    spend(REPETITION, 0);
    assertThat(spend(YOUNG_THREAD, 0)).isPositive();
    assertThat(spend(UNTRACED_SITE, 0)).isPositive();
    assertThat(budget.affords(YOUNG_THREAD, SECOND)).isFalse();
    assertThat(budget.affords(UNTRACED_SITE, SECOND)).isTrue();
  }

  @Test
  void idleTimeIsSavedOnlyUpToALimit() {
    long first = spend(UNTRACED_SITE, 0);
    assertThat(spend(UNTRACED_SITE, 3_600 * SECOND)).isEqualTo(first);
  }

  @Test
  void aPauseDuringATraceDoesNotUseUpTheBudget() {
    budget.charge(0, 10 * SECOND);
    assertThat(budget.affords(REPETITION, 0)).isTrue();
  }
}
