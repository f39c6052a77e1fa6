package dev.redflag.agent.mode.fast;

import static dev.redflag.agent.mode.fast.Rearming.ALLOWANCE;
import static dev.redflag.agent.mode.fast.Rearming.MILLISECOND;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The re-arming policy, against a simulated JVM and clock. */
class RearmingTest {
  private static final long TICK = 20 * MILLISECOND;
  private static final long PROJECT_GATE = 1L << 3;
  private static final long DEPENDENCY_GATE = 1L << 40;

  private static final class FakeJvm implements Rearming.Jvm {
    long inUse = PROJECT_GATE | DEPENDENCY_GATE;
    long requests;
    long threads = 1;
    long compilerTime;
    long recompilationPerGate;
    long checksPerRenewal;
    long open;
    long renewed;
    int renewals;
    int progress;
    boolean reachesFreshSites;
    boolean busyThreads = true;

    @Override
    public long gatesInUse() {
      return inUse;
    }

    @Override
    public long takeRequests() {
      long taken = requests;
      requests = 0;
      return taken;
    }

    @Override
    public long threadsStarted() {
      return threads;
    }

    @Override
    public boolean hasBusyThreads() {
      return busyThreads;
    }

    @Override
    public int progress() {
      return reachesFreshSites ? ++progress : progress;
    }

    @Override
    public long compilerTime() {
      return compilerTime;
    }

    @Override
    public void setOpen(long gates, boolean opening) {
      open = opening ? (open | gates) : (open & ~gates);
      compilerTime += opening ? 0 : Long.bitCount(gates) * recompilationPerGate;
    }

    @Override
    public long renewCredit(long gates) {
      renewed |= gates;
      renewals++;
      return checksPerRenewal;
    }
  }

  private final FakeJvm jvm = new FakeJvm();
  private Rearming rearming = new Rearming(jvm, 0.05, 0);
  private long now;
  private long timeOpen;

  private void advance(long millis) {
    for (long end = now + millis * MILLISECOND; now < end; ) {
      now += TICK;
      timeOpen += jvm.open == 0 ? 0 : TICK;
      rearming.tick(now);
    }
  }

  @Test
  void aNewThreadOpensAllGatesForOneWindow() {
    jvm.threads++;
    advance(20);
    assertThat(jvm.open).as("also the gates whose sites have yet to retire").isEqualTo(-1L);
    assertThat(jvm.renewed).isEqualTo(jvm.inUse);
    advance(100);
    assertThat(jvm.open).isZero();
  }

  @Test
  void gatesStayOpenWhileThreadsReachFreshSites() {
    jvm.threads++;
    jvm.reachesFreshSites = true;
    advance(500);
    assertThat(jvm.open).isEqualTo(-1L);
    jvm.reachesFreshSites = false;
    advance(100);
    assertThat(jvm.open).isZero();
  }

  @Test
  void gatesCloseWhenTheAccountIsEmpty() {
    jvm.threads++;
    jvm.reachesFreshSites = true;
    advance(1_040);
    assertThat(jvm.open).isZero();
  }

  @Test
  void theCompilationsOfAWarmUpDoNotBlockTheNextThread() {
    jvm.threads = 0;
    jvm.busyThreads = false;
    for (int tick = 0; tick < 200; tick++) {
      jvm.threads += (tick == 100 || tick == 150) ? 1 : 0;
      jvm.compilerTime += TICK;
      advance(20);
    }
    assertThat(jvm.renewals).isGreaterThanOrEqualTo(2);
  }

  @Test
  void afterTheWorkersWindowEvenAWarmUpIsCharged() {
    jvm.compilerTime = 2 * ALLOWANCE;
    for (int tick = 0; tick < 1_000; tick++) {
      jvm.threads += tick % 50 == 0 ? 1 : 0;
      jvm.compilerTime += TICK;
      advance(20);
    }
    assertThat(jvm.renewals).isEqualTo(1);
  }

  @Test
  void backgroundThreadsGetOneAllowanceOfWindowsInAll() {
    jvm.busyThreads = false;
    for (int tick = 0; tick < 1_000; tick++) {
      jvm.threads += tick % 50 == 0 ? 1 : 0;
      jvm.compilerTime += TICK;
      advance(20);
    }
    assertThat(timeOpen).isEqualTo(ALLOWANCE);
  }

  @Test
  void aThreadThatStartsDuringAWindowExtendsIt() {
    jvm.threads++;
    advance(80);
    jvm.threads++;
    advance(80);
    assertThat(jvm.open).isEqualTo(-1L);
    advance(900);
    assertThat(jvm.renewals).isEqualTo(1);
  }

  @Test
  void aProgramWithOneThreadIsNotRearmed() {
    jvm.threads = 0;
    advance(10_000);
    assertThat(jvm.renewed).isZero();
  }

  @Test
  void aColdWriteOpensTheGatesOfItsField() {
    jvm.requests = DEPENDENCY_GATE;
    advance(20);
    assertThat(jvm.open).isEqualTo(DEPENDENCY_GATE);
  }

  @Test
  void theRotationReachesEveryGate() {
    jvm.inUse = 0;
    jvm.threads++;
    advance(1_000);
    jvm.inUse = -1L;
    jvm.recompilationPerGate = 100 * MILLISECOND;
    advance(200_000);
    assertThat(jvm.renewed).isEqualTo(-1L);
  }

  @Test
  void threadsThatKeepStartingCostNoMoreThanTheBudget() {
    jvm.inUse = -1L;
    jvm.recompilationPerGate = 80 * MILLISECOND;
    while (now < 600_000 * MILLISECOND) {
      jvm.threads++;
      advance(20);
    }
    assertThat(jvm.compilerTime + timeOpen).isBetween(now / 25, now / 20 + 2 * ALLOWANCE);
    assertThat(jvm.renewed).isEqualTo(-1L);
  }

  @Test
  void eachTestRenewsTheProjectsCreditAndItsGatesStayOpen() {
    rearming.testStarted();
    rearming.testStarted();
    assertThat(jvm.renewals).isEqualTo(2);
    assertThat(jvm.renewed).isEqualTo(PROJECT_GATE);
    jvm.threads++;
    advance(500);
    assertThat(jvm.open & jvm.inUse).isEqualTo(PROJECT_GATE);
  }

  @Test
  void testsThatHaveSpentTheBudgetWaitForIt() {
    jvm.inUse = PROJECT_GATE;
    jvm.checksPerRenewal = 11_000_000;
    rearming.testStarted();
    rearming.testStarted();
    assertThat(jvm.renewals).isEqualTo(1);
    advance(5_000);
    rearming.testStarted();
    assertThat(jvm.renewals).isEqualTo(2);
  }

  @Test
  void withoutABudgetNothingIsRearmed() {
    rearming = new Rearming(jvm, 0, 0);
    jvm.threads++;
    rearming.testStarted();
    advance(10_000);
    assertThat(jvm.renewed | jvm.open).isZero();
  }
}
