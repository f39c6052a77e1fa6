package dev.redflag.deep.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.agent.tests.TestObserver.Turn;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StepOrderTest {
  private static final Map<String, Long> PLAN = Map.of("A#a", 10L, "B$In#b", 20L, "C#c", 30L);

  private final StepOrder order = new StepOrder(PLAN, Set.of("C#c"));

  @Test
  void twinsWaitUntilEveryRehearsedClassHasStarted() {
    order.onStart("A");
    assertThat(order.isTooEarly("C", 0)).isTrue();
    assertThat(order.isTooEarly("B", 0)).isFalse();
    order.onStart("B");
    assertThat(order.isTooEarly("C#c[1]", 0)).isFalse();
  }

  @Test
  void twinsDoNotWaitForAClassThatIsOutOfTime() {
    assertThat(order.isTooEarly("C", 20)).isTrue();
    assertThat(order.isTooEarly("C", 21)).isFalse();
  }

  @Test
  void aClassAndEachInvocationHaveTheTurnOfTheirTest() {
    assertThat(Stream.of("C", "C#c[2]").map(order::of)).containsOnly(Turn.TWINS);
    assertThat(Stream.of("A", "B", "B$In#b").map(order::of)).containsOnly(Turn.REHEARSALS);
  }

  @Test
  void aPlanWithoutFollowersLeavesTheChoiceToTheOptions() {
    StepOrder none = new StepOrder(PLAN, Set.of());
    assertThat(none.of("C")).isEqualTo(Turn.EITHER);
    assertThat(none.isTooEarly("C", 0)).isFalse();
  }
}
