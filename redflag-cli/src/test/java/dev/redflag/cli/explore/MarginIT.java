package dev.redflag.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;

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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A test that depends on time gets a margin, and its repair passes under the same options. */
class MarginIT {
  @TempDir static Path classes;
  @TempDir Path directory;

  @BeforeAll
  static void compile() throws IOException {
    Exploring.compile(Jdk.running(), "time", classes, Exploring.junit());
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
  void aSleepIsSuspectedWithItsMarginAndReplays() throws IOException {
    assertThat(withStatus(0, user().explore("--seed 1", "Late sleeps")).stderr())
        .contains(
            "This fails if thread \"listener\" is 20 ms late at Late.publish:",
            "thread \"main\" stops waiting in Thread.sleep at Late.sleeps:",
            "Fix: wait for the event itself");
    Failure failure = user().run().failures().get(0);
    assertThat(failure).matches(Failure::suspected).matches(Failure::replayable);
    assertThat(directory.resolve("run.json")).content().contains("\"stallMillis\": 20,");
    assertThat(
            withStatus(66, user().explore("--replay " + failure.schedule(), "Late sleeps"))
                .stderr())
        .contains("is 20 ms late");
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource({"joinsBriefly, 100, worker", "outrunsATimer, 150, main", "polls, 600, pool-"})
  void theMarginIsTheShortestStallAndItsRacesDoNotCount(String program, long millis, String thread)
      throws IOException {
    withStatus(0, user().explore("--seed 1", "Late " + program));
    assertThat(user().run().findings()).isEmpty();
    assertThat(user().run().failures())
        .singleElement()
        .satisfies(
            failure -> {
              assertThat(failure.margin().millis()).isEqualTo(millis);
              assertThat(failure.margin().thread()).startsWith(thread);
            });
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource({
    "--max-stall 20ms, sleeps, 66, 1",
    "--max-stall 19ms, sleeps, 0, 1",
    "--max-stall 1s, awaits, 0, 0",
    "--max-stall 1s --early-timeouts, sleeps, 66, 1",
    "--max-stall 1s --early-timeouts, awaits, 0, 0",
    "--early-timeouts, awaits, 66, 1"
  })
  void theLimitDistinguishesABadTestFromItsRepair(
      String options, String program, int status, int failures) throws IOException {
    withStatus(status, user().explore("--seed 1 " + options, "Late " + program));
    assertThat(user().run().failures()).hasSize(failures);
  }

  @Tag("full")
  @Test
  void theSearchGoesOnToAnOrdinaryFailureWithTheSameId() throws IOException {
    withStatus(66, user().explore("--seed 1", "Late alsoLosesAnUpdate"));
    assertThat(user().run().failures())
        .singleElement()
        .matches(failure -> failure.margin() == null);
  }

  @Tag("full")
  @Test
  void aSuiteStaysGreenAndListsItsTestsByMargin() {
    assertThat(withStatus(0, user().test("--explore --seed 1", "LateTest")).stderr())
        .containsSubsequence(
            "tests that depend on time",
            " 20 ms  LateTest#sleeps",
            " 100 ms  LateTest#joinsBriefly")
        .doesNotContain("ms  LateTest#awaits");
  }

  @Test
  void aBadLimitIsAUsageError() {
    assertThat(withStatus(64, user().explore("--max-stall soon", "Late sleeps")).stderr())
        .contains("max-stall", "100ms");
  }
}
