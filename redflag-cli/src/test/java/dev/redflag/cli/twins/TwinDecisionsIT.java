package dev.redflag.cli.twins;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.finding.Advice;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.RaceGroup;
import dev.redflag.analysis.finding.Remark;
import dev.redflag.cli.twins.SampleShop.Result;
import dev.redflag.report.json.JsonInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Twins report what an application can do, and never run what a test has switched off. */
class TwinDecisionsIT {
  @TempDir Path directory;

  private Result run(String options, String classes) throws IOException {
    return new SampleShop(directory).jupiter(options, classes);
  }

  @Test
  void theCodeDecidesAndTheNarrowestFieldNamesTheProblem() throws IOException {
    Result result = run("--twins --session run.rf", "PurposesTest BackgroundThreadTest");

    assertThat(result.problems(false))
        .containsExactlyInAnyOrder(
            "Office$Accounts.tokens",
            "Office$Invoice.DAYS",
            "Office$Visit.pages",
            "Office$Accounts.row",
            "Office$Hash.digest",
            "Office$Bell.ROOMS");
    assertThat(result.problems(true))
        .containsExactlyInAnyOrder(
            "Office$Spool.queue", "Office$Functions.ALIASES", "Office$Accounts.names");
    assertThat(result.stderr())
        .contains("Redflag found 6 data races:", "come down to 6 data races");
    assertThat(RaceGroup.of(result.run().findings()).stream().map(RaceGroup::lead))
        .filteredOn(lead -> lead.variable().endsWith(".row"))
        .singleElement()
        .extracting(Advice::of)
        .asString()
        .contains("each call resets")
        .doesNotContain("Atomic");

    SampleShop shop = new SampleShop(directory);
    shop.redflag("baseline", "new.txt", "run.rf");
    assertThat(Files.readAllLines(directory.resolve("new.txt")))
        .contains("Object Office$Hash.digest")
        .doesNotContain("Object Office$Functions.ALL");
    Files.writeString(directory.resolve("old.txt"), "Object Office$Functions.ALL\n");
    shop.redflag("report", "--baseline", "old.txt", "--json", "old.json", "run.rf");
    assertThat(JsonInput.read(directory.resolve("old.json")).findings())
        .filteredOn(Finding::known)
        .extracting(RaceGroup::subject)
        .containsOnly("Office$Hash.digest");
  }

  @Test
  void aVolatileFieldNeverRacesWhateverElseAccessesIt() throws IOException {
    Result result = run("--twins", "VolatileLinksTest");

    assertThat(result.run().findings()).isEmpty();
    assertThat(result.twins().twinned()).isPositive();
    assertThat(result.status()).isZero();
  }

  @Test
  void theCallersOfAMethodDecideWhetherItOverlapsItself() throws IOException {
    Result result = run("--twins", "CallersTest");

    assertThat(result.problems(false))
        .containsExactlyInAnyOrder("Rates.rates", "Rates.fees", "Rates.visits");
    assertThat(result.problems(true))
        .containsExactlyInAnyOrder("Rates.sweeps", "Rates.offset", "Rates.lines");
  }

  @ParameterizedTest
  @ValueSource(strings = {"KioskTest", "ChannelKioskTest"})
  @Tag("full")
  void aServerThatTheOtherTwinCallsWorksForBoth(String test) throws IOException {
    Result result = run("--twins", test);

    assertThat(result.stdout()).contains("The port is taken.", "1 tests successful");
    assertThat(result.problems(false)).containsExactly("Kiosk.requests");
  }

  @Test
  void aLibrarysAccessWithoutAStackTraceProvesNothing() throws IOException {
    Result result = run("--twins --history 1", "QuotaTest");

    assertThat(result.problems(false)).isEmpty();
    assertThat(result.problems(true)).containsExactly("Quota.USERS");
    assertThat(result.status()).isZero();
  }

  @Tag("full")
  @Test
  void whatIsMockedNeverRuns() throws IOException {
    Result result =
        run("--twins", "ClassMockTest FieldMockTest LazyMockTest CommonMockTest HalfSetUpTest");

    assertThat(result.stdout()).doesNotContain("REAL mail").contains("7 tests successful");
    assertThat(result.twins().notTwinned())
        .extracting(Remark::name)
        .containsExactlyInAnyOrder(
            "ClassMockTest#sends", "FieldMockTest#delivers", "LazyMockTest#sends");
    assertThat(result.stderr()).contains("Not twinned, because a static or constructor mock");
    assertThat(result.status()).isZero();
  }

  @Tag("full")
  @Test
  void aTestThatSwapsAMockIntoSharedStateRunsOnce() throws IOException {
    Result result = run("--twins", "SwappedMockTest MeterTest");

    assertThat(result.stdout())
        .doesNotContain("REAL mail")
        .contains("4 tests successful", " 0 containers failed");
    assertThat(result.twins().notTwinned())
        .hasSize(3)
        .allMatch(
            test ->
                test.reason()
                    .matches("it swaps a mock or a fake into shared state at \\w+.java:\\d+"));
    assertThat(result.status()).isZero();
  }

  @Tag("full")
  @Test
  @Tag("gate")
  void onlyWhatWasCheckedCountsAndASetterHidesNoRace() throws IOException {
    Result result = run("--twins", "UncheckedTest");
    assertThat(result.problems(false)).containsExactly("Office$Tickets.next");
    assertThat(result.twins().twinned()).isEqualTo(2);
    assertThat(result.twins().notTwinned())
        .extracting(Remark::name)
        .containsExactly("UncheckedTest#arranges");
    assertThat(result.twins().failedAssertions()).containsExactly("UncheckedTest#overbooks");
    assertThat(result.stderr())
        .containsPattern("Assertions failed as twins.*: UncheckedTest#overbooks\\.");
  }

  @Tag("full")
  @Test
  void checkThenActsPassTheSameTable() throws IOException {
    Result result = run("--twins --atomicity", "CheckThenActTest");

    assertThat(result.run().findings()).allMatch(f -> f.kind() == Finding.Kind.ATOMICITY);
    assertThat(result.problems())
        .containsExactlyInAnyOrder(
            "Office$Rooms.taken", "Office$Rooms.tickets", "Office$Rooms.opened");
  }

  @Tag("full")
  @Test
  void aGreenRunIsBriefAndSaysWhatWasNotShared() throws IOException {
    Result result =
        run("--twins --not-twinned **/OnceTest.java,RacyTest.lazily", "MeterTest InheritingTest");

    assertThat(result.status()).isZero();
    assertThat(result.stderr())
        .hasLineCount(3)
        .contains(
            "1 of 4 tests ran as twins",
            "only static state was checked",
            "--thread-safe=Office$Meter");
  }

  @Tag("full")
  @Test
  void aMistypedExclusionIsReportedBeforeTheFirstTest() throws IOException {
    Result result = run("--twins --not-twinned OnceTest#byPatern --not-explored Onec*", "OnceTest");

    assertThat(result.stderr())
        .containsSubsequence(
            "'OnceTest#byPatern' of option 'not-twinned' matches no test",
            "'Onec*' of option 'not-explored'",
            "WARNING: DATA RACE");
  }
}
