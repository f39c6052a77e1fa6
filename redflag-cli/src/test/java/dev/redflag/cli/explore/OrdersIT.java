package dev.redflag.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The search reaches the orders that a crowd or a hash table hides. */
@Tag("full")
class OrdersIT {
  @TempDir static Path classes;
  @TempDir Path directory;

  @BeforeAll
  static void compile() throws IOException {
    Exploring.compile(Jdk.running(), "orders", classes, Exploring.junit());
    Javac.compile(
        Jdk.running(),
        List.of(Exploring.SOURCES.resolve("tests/RunTests.java")),
        classes,
        "-cp",
        Exploring.junit());
  }

  private Exploring user() {
    return new Exploring(Jdk.running(), directory, classes);
  }

  private static Outcome withStatus(int status, Outcome outcome) {
    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(status);
    return outcome;
  }

  @Test
  void aCrowdIsHeldTogether() {
    assertThat(withStatus(66, user().explore("--seed 1 --schedules 60", "Crowd")).stderr())
        .contains("only the first update is visible");
  }

  @Test
  void theEnumsOfATestVaryAndATableThatSurvivesFailsNothing() throws IOException {
    user().test("--schedules 30 --seed 1", "EnumOrderTest");
    assertThat(user().run().failures())
        .allMatch(Failure::replayable)
        .allMatch(Failure::fails)
        .extracting(Failure::test)
        .containsExactlyInAnyOrder("EnumOrderTest#opensFirst", "EnumOrderTest#closesFirst");
    assertThat(user().tests()).allMatch(ExploredTest::isExplored);
  }
}
