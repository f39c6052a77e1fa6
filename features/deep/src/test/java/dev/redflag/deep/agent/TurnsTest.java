package dev.redflag.deep.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.agent.tests.TestObserver.Turn;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TurnsTest {
  private static final Map<String, Long> PLAN = Map.of("A#a", 10L, "B$In#b", 20L, "C#c", 30L);

  private final Turns turns = new Turns(PLAN, Set.of("C#c"));

  @Test
  void twinsWaitUntilEveryRehearsedClassHasStarted() {
    turns.onStart("A");
    assertThat(turns.isTooEarly("C", 0)).isTrue();
    assertThat(turns.isTooEarly("B", 0)).isFalse();
    turns.onStart("B");
    assertThat(turns.isTooEarly("C#c[1]", 0)).isFalse();
  }

  @Test
  void twinsDoNotWaitForAClassThatIsOutOfTime() {
    assertThat(turns.isTooEarly("C", 20)).isTrue();
    assertThat(turns.isTooEarly("C", 21)).isFalse();
  }

  @Test
  void aClassAndEachInvocationHaveTheTurnOfTheirTest() {
    assertThat(Stream.of("C", "C#c[2]").map(turns::of)).containsOnly(Turn.TWINS);
    assertThat(Stream.of("A", "B", "B$In#b").map(turns::of)).containsOnly(Turn.REHEARSALS);
  }

  @Test
  void aPlanWithoutFollowersLeavesTheChoiceToTheOptions() {
    Turns none = new Turns(PLAN, Set.of());
    assertThat(none.of("C")).isEqualTo(Turn.EITHER);
    assertThat(none.isTooEarly("C", 0)).isFalse();
  }
}
