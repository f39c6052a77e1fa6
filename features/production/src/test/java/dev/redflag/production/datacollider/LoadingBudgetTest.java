package dev.redflag.production.datacollider;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LoadingBudgetTest {
  private static final long LIMIT = 1_500_000_000;

  private final LoadingBudget budget = new LoadingBudget(0.05, 0);

  /** Loads equal classes until one is refused, and returns how many were admitted. */
  private int load(long now, boolean isProject, boolean cached) {
    int classes = 0;
    while (budget.tryAdmit(now, isProject)) {
      budget.charge(now, 4_000, cached, 10);
      classes++;
    }
    return classes;
  }

  @Test
  void aMinuteCostsItsShareAndAtMostOneClassMore() {
    int classes = load(0, true, false);
    long cost = budget.takeCost();
    assertThat(cost).isBetween(LIMIT, LIMIT + (cost / classes));
    assertThat(budget.takeCost()).isZero();
    assertThat(budget.describe()).contains(classes + " of " + (classes + 1) + " classes");
  }

  @Test
  void dependenciesLeaveRoomForTheProject() {
    assertThat(load(0, false, false)).isPositive();
    assertThat(load(0, true, false)).isPositive();
  }

  @Test
  void theNextMinuteHasTheSameShareAndAnIdleHourSavesNothing() {
    int first = load(0, true, false);
    assertThat(load(Account.MINUTE - 1, true, false)).isZero();
    assertThat(load(Account.MINUTE, true, false)).isEqualTo(first);
    assertThat(load(61 * Account.MINUTE, true, false)).isEqualTo(first);
  }

  @Test
  void theClassCachePaysForMoreClasses() {
    int woven = load(0, true, false);
    assertThat(load(Account.MINUTE, true, true)).isGreaterThan(woven);
  }
}
