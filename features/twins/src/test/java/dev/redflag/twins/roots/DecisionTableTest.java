package dev.redflag.twins.roots;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.twins.roots.DecisionTable.Fact;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class DecisionTableTest {
  @ParameterizedTest
  @CsvSource({
    "'', FINDING",
    "WORKING_STATE, FINDING",
    "BACKGROUND_THREAD, FINDING",
    "PLAIN_SETTER WAS_GUARDED, FINDING",
    "MAY_NOT_OVERLAP WAS_GUARDED, FINDING",
    "ACCESS_BY_TEST WAS_GUARDED, DROPPED",
    "MAYBE_START_UP WORKING_STATE, FINDING",
    "MAYBE_START_UP, SUSPECTED",
    "SUPPLIED_BY_TEST, SUSPECTED",
    "SUPPLIED_BY_TEST BEHIND_SETTING, SUSPECTED",
    "SUPPLIED_BY_TEST WORKING_STATE, SUSPECTED",
    "PLAIN_SETTER BACKGROUND_THREAD, SUSPECTED",
    "UNKNOWN_CALLER WORKING_STATE, SUSPECTED",
    "NO_ROOT, DROPPED",
    "ACCESS_BY_TEST SUPPLIED_BY_TEST, DROPPED",
    "PART_CALLED_BY_TEST, DROPPED",
    "MAY_NOT_OVERLAP WORKING_STATE, SUSPECTED",
    "CONTAINER_LOCK WORKING_STATE, DROPPED",
    "PLAIN_SETTER, DROPPED",
    "BEHIND_SETTING, DROPPED",
    "NEVER_OVERLAPS WORKING_STATE, DROPPED"
  })
  void theFirstRowThatAppliesDecides(String names, Ruling.Outcome expected) {
    Set<Fact> facts =
        Stream.of(names.split(" ", -1))
            .filter(name -> !name.isEmpty())
            .map(Fact::valueOf)
            .collect(Collectors.toSet());

    assertThat(DecisionTable.decide(facts).outcome).isEqualTo(expected);
  }

  @ParameterizedTest
  @EnumSource
  void nothingDropsARaceOfAnOrdinaryRun(Fact other) {
    assertThat(DecisionTable.decide(EnumSet.of(Fact.ONE_TWIN, other)).outcome)
        .isEqualTo(Ruling.Outcome.FINDING);
  }
}
