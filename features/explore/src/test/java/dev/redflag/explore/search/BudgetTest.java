package dev.redflag.explore.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.explore.runtime.schedule.Ending;
import dev.redflag.explore.runtime.schedule.Outcome;
import dev.redflag.explore.runtime.schedule.Settings;
import dev.redflag.explore.runtime.strategy.Guided;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BudgetTest {
  private static Outcome outcomeOf(Ending ending) {
    return new ScriptedSubject("x")
        .ending(run -> ending)
        .run(Settings.ofSetUp(1), Guided.withoutPreemptions());
  }

  @ParameterizedTest
  @CsvSource({"300, true", "6000, false"})
  void aScheduleThatTakesFarLongerThanTheOthersIsNamed(long firstMillis, boolean endless) {
    AtomicLong clock = new AtomicLong(firstMillis);
    Limits limits = ScriptedSubject.limits(100, false, 10_000);
    Budget budget = new Budget(limits, new Novelty(limits.learned()), clock::get);
    budget.onEnded(Attempt.Kind.ORDINARY, outcomeOf(new Ending.Passed()));
    clock.set(11_000);

    assertThat(budget.onAbandoned(outcomeOf(new Ending.Abandoned(Ending.Abandoned.TIME_LIMIT))))
        .isEqualTo(endless ? Stop.LAST_WAS_ENDLESS : Stop.TIME);
  }
}
