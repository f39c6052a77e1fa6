package dev.redflag.cli.twins;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Remark;
import dev.redflag.analysis.run.Run;
import dev.redflag.cli.twins.SampleShop.Result;
import dev.redflag.report.json.JsonInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests with one thread reveal the races on what the product shares, and no others. */
class TwinsIT {
  @TempDir Path directory;

  private Result run(String options, String classes) throws IOException {
    return new SampleShop(directory).jupiter(options, classes);
  }

  @Test
  void eachRootIsOneProblemAndOneBaselineLine() throws IOException {
    Result result = run("--twins --thread-safe Shop$Signer --session run.rf", "RacyTest");

    assertThat(result.status()).isEqualTo(66);
    assertThat(result.problems())
        .containsExactlyInAnyOrder(
            "Shop$Prices.NET",
            "Shop$Prices.GROSS",
            "Shop$Visits.count",
            "Shop$Lazy.inTest",
            "Shop$Lazy.inSetUp",
            "Shop$Lazy.checkedTwice",
            "Shop$Orders.placed",
            "Shop$Signer.digest",
            "Shop$Catalog.titles",
            "Shop$Parser.DEFAULT",
            "Shop$Reviews.all");
    assertThat(result.twins().twinned()).isEqualTo(8);
    assertThat(result.run().findings())
        .extracting(f -> f.context().sharedThrough())
        .contains(List.of("Shop$Parser.DEFAULT", "Shop$Parser.words"));
    assertThat(result.stderr())
        .contains(
            "Shared through: Shop$Catalog.titles",
            "Fix: use a ConcurrentHashMap",
            "keep it in a local variable",
            "request or prototype scope");

    SampleShop shop = new SampleShop(directory);
    shop.redflag("baseline", "known.txt", "run.rf");
    assertThat(Files.readAllLines(directory.resolve("known.txt")))
        .filteredOn(line -> !line.startsWith("#"))
        .containsExactlyInAnyOrderElementsOf(
            result.problems().stream().map(root -> "Object " + root).toList());
    shop.redflag(
        "report", "--baseline", "known.txt", "--json", "again.json", "--out", "out", "run.rf");
    Run stored = JsonInput.read(directory.resolve("again.json"));
    assertThat(stored.findings()).isNotEmpty().allMatch(Finding::known);
    assertThat(stored.coverage().sharing().twins()).isEqualTo(result.twins());
    assertThat(directory.resolve("out/index.html"))
        .content()
        .contains("8 of 8 tests ran as twins", "is shared through Shop$Parser.DEFAULT");
  }

  @Test
  void neitherFixturesNorFailuresDecideTheRun() throws IOException {
    Result result =
        run(
            "--twins --verbose --not-twinned OnceTest#byPattern",
            "FixturesTest ThrowingTest OnceTest IsolatedTest");

    assertThat(result.problems(false)).isEmpty();
    assertThat(result.problems(true)).containsExactly("Shop$Till.receipts");
    assertThat(result.status()).as(result.stdout()).isZero();
    assertThat(result.twins().unfinished())
        .extracting(Remark::name)
        .containsExactlyInAnyOrder("ThrowingTest#first", "ThrowingTest#second", "ThrowingTest");
    assertThat(result.twins().notTwinned())
        .extracting(Remark::name)
        .containsExactlyInAnyOrder(
            "OnceTest#annotated",
            "OnceTest#byPattern",
            "OnceTest#locked",
            "IsolatedTest#visits",
            "ThrowingTest#first",
            "ThrowingTest#second");
    assertThat(result.twins().unfinished())
        .extracting(Remark::reason)
        .anyMatch(reason -> reason.contains("expected: <twin 2> but was: <twin 1>"));
    assertThat(result.stderr())
        .contains(
            "6 of 12 tests ran as twins",
            "on Shop$Settings.strict, because the test changes it as a setting",
            "on Shop$Parser.position, because no static field of main code");
  }

  @Test
  void aMarkedTestRunsAsTwinsInAnOrdinaryRunAndItsAssertionsCount() throws IOException {
    Result result = run("--fail-tests", "MarkedTest");

    assertThat(result.problems()).containsExactly("Shop$Orders.placed");
    assertThat(result.stdout())
        .contains(
            "races() [X] Data race on Shop$Orders.placed",
            "asserts() [X]",
            "passes() [OK]",
            "unmarked() [OK]");
    assertThat(result.stderr()).contains("3 of 3 marked tests ran as twins");
  }

  @Tag("full")
  @Test
  @Tag("gate")
  void aRunWithoutTwinsDoesNotPass() throws IOException {
    Result result = run("--twins --not-twinned OnceTest --thread-safe no.such.*", "OnceTest");

    assertThat(result.status()).isEqualTo(69);
    assertThat(result.stderr())
        .contains("no test ran as twins", "of option 'thread-safe' matched no class");
  }

  @Tag("full")
  @Test
  void theRunGoesOnWhicheverTwinBlocks() throws IOException {
    Result result = run("--twins", "BlockingTest FixedPortTest OwnThreadsTest");

    assertThat(result.twins().unfinished()).hasSize(2);
    assertThat(result.twins().unfinished().toString())
        .contains(
            "twin 1 is blocked at BlockingTest.block", "twin 2 is blocked at BlockingTest.block");
    assertThat(result.stdout()).contains("0 tests failed");
    assertThat(result.problems())
        .containsExactlyInAnyOrder("Shop$Visits.count", "Shop$Parser.DEFAULT", "Shop$Basket.items");
  }

  @Tag("full")
  @Test
  void injectedServicesAreSharedAndMocksAreNot() throws IOException {
    Result result = run("--twins", "MockingTest GuiceTest MockitoRunnerTest");

    assertThat(result.problems())
        .containsExactlyInAnyOrder("Shop$Checkout.lastSeen", "Shop$Mailer.sent");
    assertThat(result.twins().unfinished()).isEmpty();
    assertThat(result.twins().twinned()).isEqualTo(5);
  }

  @Tag("full")
  @Test
  void theTwinsOfAnExploredTestFailUnderAScheduleThatReplays() throws IOException {
    Result explored = run("--seed 1 --schedules 200", "ExploredTest");
    assertThat(explored.run().openFailures()).as(explored.stderr()).isNotEmpty();

    try (Stream<Path> files = Files.list(directory.resolve("redflag-schedules"))) {
      Result replayed =
          run(
              "--fail-tests --replay " + directory.relativize(files.findFirst().orElseThrow()),
              "ExploredTest");
      assertThat(replayed.run().openFailures()).as(replayed.stderr()).hasSize(1);
      assertThat(replayed.stdout() + replayed.stderr())
          .contains("Thread \"twin 1\"", "Thread \"twin 2\"", "ticketFor");
    }
  }

  @Tag("full")
  @Test
  void spiesFieldInitializersAndRemovedElementsHideNoRace() throws IOException {
    Result result =
        run(
            "--twins",
            "SpyingTest InitializersTest InitializersTest$OfJunit4 InitializersTest$Excluded");

    assertThat(result.twins().unfinished()).isEmpty();
    assertThat(result.problems())
        .containsExactlyInAnyOrder(
            "Shop$Orders.placed",
            "Shop$Reviews.all",
            "Shop$Registry.ofJupiter",
            "Shop$Registry.ofJunit4",
            "Shop$Requests.waiting");
    assertThat(result.twins().twinned()).isEqualTo(6);
  }

  @Tag("full")
  @Test
  void fixturesAreCollectedAndALackOfMemoryOnlySkipsItsTest() throws IOException {
    Result result = run("--twins", "MemoryTest");

    assertThat(result.status()).as(result.stderr()).isZero();
    assertThat(result.twins().unfinished())
        .extracting(Remark::name)
        .containsExactly("MemoryTest#runsOutOfMemory");
    assertThat(result.twins().twinned()).isEqualTo(2);
  }
}
