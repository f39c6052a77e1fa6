package dev.redflag.deep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.scan.Change;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComparisonTest {
  private static final Change CHANGE =
      new Change(
          Map.of("Cart.add", Set.of()),
          Set.of(),
          Set.of(),
          Map.of("Cart", true),
          List.of(),
          Set.of());

  private static Finding race(String variable, String method, String test) {
    Finding finding = AnswerTest.finding(Finding.Kind.FIELD, variable, null, method, method);
    return finding.withContext(finding.context().withTests(List.of(test)));
  }

  @ParameterizedTest
  @CsvSource({
    "Cart.total, Cart.add,   Cart.total, Cart.add,   A#a, OLDER",
    "Cart.total, Cart.add,   Cart.total, Cart.clear, A#a, ABSENT_FROM_BASE",
    "Tax.rate,   Tax.get,    Tax.rate,   Tax.set,    A#a, OLDER",
    "Tax.rate,   Tax.get,    Tax.year,   Tax.set,    B#b, OLDER",
    "Tax.rate,   Cart.add,   Tax.year,   Tax.set,    A#a, ABSENT_FROM_BASE",
    "Cart.total, Cart.clear, Cart.items, Cart.size,  B#b, ABSENT_FROM_BASE",
    "Tax.rate,   Tax.get,    Shop.open,  Shop.close, A#a, UNCLEAR",
    "Tax.rate,   Tax.get,    Shop.open,  Shop.close, B#b, ABSENT_FROM_BASE"
  })
  void aRaceIsComparedByItsCause(
      String variable,
      String method,
      String oldVariable,
      String oldMethod,
      String oldTest,
      Comparison.Age age) {
    Finding race = race(variable, method, "A#a");
    Comparison comparison = new Comparison();

    comparison.add(
        new BaseRuns.Sighting(race, DeepStep.TWINS, null, race.tests(), Set.of(), false),
        new BaseRuns.Outcome(List.of(race(oldVariable, oldMethod, oldTest)), true),
        CHANGE);

    assertThat(comparison.ageOf(race)).isEqualTo(age);
    assertThat(comparison.judge(race).context().doubt() != null)
        .isEqualTo(age == Comparison.Age.UNCLEAR);
  }
}
