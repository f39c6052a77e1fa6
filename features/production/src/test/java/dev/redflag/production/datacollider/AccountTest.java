package dev.redflag.production.datacollider;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AccountTest {
  private static final long SECOND = 1_000_000_000;

  private final Account account = new Account(0.25, 0);

  @Test
  void creditGrowsWithTheRun() {
    assertThat(account.credit(0)).isEqualTo(SECOND / 4);
    account.charge(4 * SECOND, SECOND / 2);
    assertThat(account.credit(8 * SECOND)).isEqualTo(3 * SECOND / 2);
  }

  @Test
  void anIdleHourPaysForOneMinuteOnly() {
    long hour = 60 * Account.MINUTE;
    assertThat(account.credit(hour)).isEqualTo(15 * SECOND);
    account.charge(hour, 15 * SECOND);
    assertThat(account.credit(hour + 59 * SECOND)).isZero();
    assertThat(account.credit(hour + Account.MINUTE)).isEqualTo(15 * SECOND);
  }

  @Test
  void aForfeitedPeriodEarnsNothing() {
    account.forfeit(8 * SECOND, 4 * SECOND);
    assertThat(account.credit(8 * SECOND)).isEqualTo(SECOND);
  }

  @Test
  void aMinuteWithoutIncomeDropsTheSavings() {
    for (int second = 61; second <= 120; second++) {
      account.forfeit(second * SECOND, SECOND);
    }
    assertThat(account.credit(120 * SECOND)).isZero();
    assertThat(account.credit(124 * SECOND)).isEqualTo(SECOND);
  }

  @Test
  void aPeriodWithoutIncomeRepaysNoDebt() {
    account.charge(4 * SECOND, 5 * SECOND);
    account.forfeit(8 * SECOND, 4 * SECOND);
    assertThat(account.credit(8 * SECOND)).isEqualTo(-4 * SECOND);
  }

  @Test
  void anAdvanceIsGrantedOnce() {
    assertThat(account.advance(SECOND)).isEqualTo(15 * SECOND / 2);
    account.charge(SECOND, 15 * SECOND / 2);
    assertThat(account.advance(2 * SECOND)).isZero();
  }

  @Test
  void aDebtOutlastsItsMinute() {
    account.charge(0, 40 * SECOND);
    assertThat(account.credit(2 * Account.MINUTE)).isEqualTo(-10 * SECOND);
    assertThat(account.credit(3 * Account.MINUTE)).isEqualTo(5 * SECOND);
  }
}
