package dev.redflag.deep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.agent.mode.frameworks.adapter.Framework;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TimePlanTest {
  private static final TestClass.Launch LAUNCH =
      new TestClass.Launch(null, "1", Framework.JUPITER, "");
  private static final long MINUTE = 60_000;

  private final Agenda agenda = new Agenda();

  /** Adds a class with one test that covers something new in this step. */
  private ClassTask add(DeepStep step, String name, long millis) {
    TestClass type = new TestClass(name, LAUNCH, "junit-jupiter", 0);
    String test = name + "#a";
    type.tests.put(test, millis);
    type.marks.add(name.hashCode());
    type.writers.put(test, Set.of(name));
    type.concurrent.put(test, Set.of(name.hashCode()));
    List<ClassTask> tasks = ClassTask.of(step, type, Set.of());
    agenda.add(tasks);
    return tasks.get(0);
  }

  @Test
  void theWeightsDivideATimeThatIsTooShort() {
    ClassTask rehearsal = add(DeepStep.REHEARSALS, "A", 60 * MINUTE);
    add(DeepStep.TWINS, "B", 60 * MINUTE);

    TimePlan plan = TimePlan.sharing(agenda, DeepStep.REHEARSALS, task -> true, 0, 8 * MINUTE);

    assertThat(plan.lastStarts(0, 0)).isEqualTo(Map.of(rehearsal, 6 * MINUTE));
  }

  @Test
  void aLaterStepKeepsNoMoreThanItNeeds() {
    add(DeepStep.REHEARSALS, "A", 60 * MINUTE);
    ClassTask twins = add(DeepStep.TWINS, "B", 1_000);

    TimePlan plan = TimePlan.sharing(agenda, DeepStep.REHEARSALS, task -> true, 0, 8 * MINUTE);

    assertThat(plan.freshEnd())
        .isEqualTo(8 * MINUTE - Agenda.MARGIN * Agenda.millisOf(List.of(twins)));
  }

  @Test
  void aStepOnItsOwnGetsAllTheTimeButNoJvmThatCouldNotStart() {
    ClassTask rehearsal = add(DeepStep.REHEARSALS, "A", 60 * MINUTE);
    add(DeepStep.TWINS, "B", 60 * MINUTE);

    TimePlan plan = TimePlan.alone(agenda, DeepStep.REHEARSALS, task -> true, 0, 8 * MINUTE);

    assertThat(plan.lastStarts(0, 0)).isEqualTo(Map.of(rehearsal, 8 * MINUTE));
    assertThat(plan.lastStarts(0, 8 * MINUTE - 1)).isEmpty();
  }

  @Test
  void longerSearchesDivideTheTimeByInvocationsAndStayWithinIt() {
    ClassTask plain = add(DeepStep.EXPLORATION, "A", 0);
    ClassTask parameterized = add(DeepStep.EXPLORATION, "B", 0);
    plain.cutShort = 1;
    parameterized.cutShort = 2;
    List<ClassTask> both = List.of(plain, parameterized);

    assertThat(TimePlan.longerSearches(both, 408_000))
        .isEqualTo(Map.of(plain, 100_000L, parameterized, 100_000L));
    assertThat(TimePlan.longerSearches(both, 12_000)).isEqualTo(Map.of(plain, 6_000L));
    assertThat(TimePlan.longerSearches(both, 5_000)).isEmpty();
  }
}
