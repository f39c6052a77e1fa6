package dev.redflag.explore.total;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.ExploredTest.Stopped;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LedgerTest {
  private static final long OVERHEAD = 100;

  private final Ledger ledger = new Ledger();
  private final SplittableRandom random = new SplittableRandom(1);

  /** Simulates a run, and returns the search time of each explored test. */
  private Map<Integer, Long> night(int tests, long total, Predicate<Integer> hungry) {
    Map<Integer, Long> searched = new TreeMap<>();
    for (int i = 0; i < tests; i++) {
      Share share = ledger.shareOf("T#t" + i, total, false, true, random.nextDouble());
      if (share.searchMillis() > 0) {
        long millis = hungry.test(i) ? share.searchMillis() : 200;
        Stopped stopped = hungry.test(i) ? Stopped.TIME : Stopped.NOTHING_NEW;
        ledger.record(
            "T#t" + i,
            new ExploredTest("T#t" + i, 9, 9, 0, millis, stopped, null, null, null),
            Math.min(share.leftMillis(), millis + OVERHEAD));
        searched.put(i, millis);
      }
    }
    assertThat(searched.values().stream().mapToLong(Long::longValue).sum())
        .isLessThanOrEqualTo(total);
    ledger.beginNextRun();
    return searched;
  }

  @Test
  void everyTestGetsAFirstShareInEveryRun() {
    for (int night = 0; night < 3; night++) {
      assertThat(night(50, 180_000, test -> true)).hasSize(50);
    }
  }

  @Test
  void theRestGoesToTheTestsThatShowNewOrders() {
    Predicate<Integer> hungry = test -> test % 10 == 0;
    night(40, 120_000, hungry);
    Map<Integer, Long> second = night(40, 120_000, hungry);
    assertThat(second).hasSize(40);
    assertThat(List.of(0, 10, 20, 30)).allMatch(test -> second.get(test) > 15_000);
  }

  @Test
  void successiveRunsTakeTurns() {
    for (int round = 0; round < 3; round++) {
      Set<Integer> explored = new HashSet<>();
      for (int night = 0; night < 5; night++) {
        explored.addAll(night(100, 20_000, test -> true).keySet());
      }
      assertThat(explored).hasSize(100);
    }
  }

  @Test
  void aMarkedTestYieldsToNoOther() {
    night(100, 20_000, test -> true);
    assertThat(ledger.shareOf("T#t0", 20_000, false, true, 0).searchMillis()).isZero();
    assertThat(ledger.shareOf("T#t1", 20_000, true, true, 0).searchMillis()).isPositive();
  }

  @Test
  void searchesThatRunAtOnceShareTheTotal() {
    night(3, 40_000, test -> true);
    List<Long> shares =
        Stream.of("T#t0", "T#t1", "T#t2")
            .map(test -> ledger.shareOf(test, 40_000, false, true, 0).searchMillis())
            .toList();
    assertThat(shares).allMatch(millis -> millis > 5_000);
    assertThat(shares.stream().mapToLong(Long::longValue).sum()).isLessThanOrEqualTo(40_000);
  }

  @Test
  void slowWorkersCountWhileTheyRun() {
    ledger.shareOf("T#t0", 40_000, false, false, 0);
    ledger.shareOf("T#t1", 40_000, false, false, 0);
    ledger.charge("T#t0", 19_000);
    ledger.charge("T#t0", 20_000);
    assertThat(ledger.charge("T#t1", 20_000)).isEqualTo(40_000);
    assertThat(ledger.shareOf("T#t2", 40_000, true, false, 0).searchMillis()).isZero();
  }
}
