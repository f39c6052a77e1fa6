package dev.redflag.explore.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JudgementTest {
  @ParameterizedTest
  @CsvSource({
    "RESTART, NEVER_PASSED CONTAMINATED MAY_RESTART",
    "RESTART, NEVER_PASSED CONTAMINATED MAY_RESTART PASSED_ORDINARILY",
    "NEEDS_TEST_JVM, NEVER_PASSED PASSED_ORDINARILY MAY_RESTART",
    "NEEDS_TEST_JVM, NEVER_PASSED PASSED_ORDINARILY FOLLOWS_SCHEDULE REPLAYED CONFIRMED",
    "ASK_TEST_JVM, NEVER_PASSED CONTAMINATED",
    "ASK_TEST_JVM, NEVER_PASSED FOLLOWS_SCHEDULE REPLAYED CONFIRMED",
    "FAILS, IN_PLACE NEVER_PASSED",
    "FAILS, IN_PLACE FOLLOWS_SCHEDULE CONTAMINATED",
    "NOT_REPEATABLE, IN_PLACE PASSED_ONLY_ONCE",
    "SUSPECTED, IN_PLACE",
    "CONFIRM, FOLLOWS_SCHEDULE",
    "CONFIRM, CONTAMINATED MAY_RESTART",
    "FAILS, REPLAYED CONFIRMED CONTAMINATED MAY_RESTART",
    "FAILS, REPLAYED FOLLOWS_SCHEDULE",
    "RESTART, REPLAYED FOLLOWS_SCHEDULE CONTAMINATED MAY_RESTART",
    "RESTART, REPLAYED PASSED_ONLY_ONCE CONTAMINATED MAY_RESTART",
    "NOT_REPEATABLE, REPLAYED PASSED_ONLY_ONCE MAY_RESTART",
    "SUSPECTED, REPLAYED FOLLOWS_SCHEDULE CONTAMINATED",
    "SUSPECTED, REPLAYED MAY_RESTART"
  })
  void theFirstRowThatAppliesDecides(Judgement expected, String facts) {
    assertThat(
            Judgement.of(
                Stream.of(facts.split(" ", -1))
                    .map(Judgement.Fact::valueOf)
                    .collect(Collectors.toSet())))
        .isEqualTo(expected);
  }
}
