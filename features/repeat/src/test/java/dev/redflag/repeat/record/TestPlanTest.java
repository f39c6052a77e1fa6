package dev.redflag.repeat.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.text.ShellWords;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TestPlanTest {
  @ParameterizedTest
  @ValueSource(strings = {"a.B#c", "a.B$C#it's 100%, \"so\": a/b + *", "Ünï#${x} `y`; z"})
  void aPrintedCommandSelectsATestOfAnyName(String test) {
    String value = TestPlan.encode(List.of(test, "other.Test#second"));
    assertThat(ShellWords.quote(value)).isEqualTo(value);
    assertThat(TestPlan.ofCommand(value).lastStarts()).containsOnlyKeys(test, "other.Test#second");
  }

  @Test
  void aPrintedCommandNamesEachClassOnce() {
    List<String> tests = List.of("a.B#c", "a.B#d", "a.BC#e", "a.BC#f");
    assertThat(TestPlan.encode(tests)).isEqualTo("a.B/c:/d:a.BC/e:/f");
    assertThat(TestPlan.ofCommand(TestPlan.encode(tests)).lastStarts()).containsOnlyKeys(tests);
  }

  @Test
  void aClassMayStartUntilItsLastTestMay() {
    TestPlan plan = new TestPlan(Map.of("a.B#c", 5L, "a.B$In#d", 7L, "a.BC#e", 9L), null);
    assertThat(Stream.of("a.B", "a.B$In", "a.B#c[1]", "a.B#other", "a.C").map(plan::lastStartOf))
        .containsExactly(7L, 7L, 5L, 0L, 0L);
  }
}
