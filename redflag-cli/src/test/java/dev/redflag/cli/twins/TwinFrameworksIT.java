package dev.redflag.cli.twins;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.finding.Remark;
import dev.redflag.cli.twins.SampleShop.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each framework gives a twin its own test instance, set-up and tear-down, and reports no failure.
 */
@Tag("full")
class TwinFrameworksIT {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "junit6, org.junit.runner.JUnitCore Junit3Test, 3, OK (3 tests)",
    "junit4-oldest, org.junit.runner.JUnitCore Junit3Test, 3, OK (3 tests)",
    "junit4-oldest, org.junit.runner.JUnitCore PlainJunit4Test, 4, OK (4 tests)",
    "junit4-old, org.junit.runner.JUnitCore Junit4Test, 4, OK (4 tests)",
    "junit6, org.junit.platform.console.ConsoleLauncher execute -c Junit4Test, 4, 4 tests successful",
    "testng6, org.testng.TestNG -usedefaultlisteners false -testclass TestNgTest, 4, 'Failures: 0, Skips: 0'",
    "testng7, org.testng.TestNG -usedefaultlisteners false -testclass TestNgTest, 4, 'Failures: 0, Skips: 0'"
  })
  void runsTwins(String framework, String command, int tests, String summary) throws IOException {
    Result result = new SampleShop(directory).run("--twins", framework, command);

    assertThat(result.stdout()).contains(summary);
    assertThat(result.problems()).as(result.stderr()).containsExactly("Shop$Orders.placed");
    assertThat(result.status()).isEqualTo(66);
    assertThat(result.stderr()).doesNotContain("The agent slows tests down");
    assertThat(result.twins().tests()).isEqualTo(tests);
    assertThat(result.twins().twinned())
        .as("one throws without any main code")
        .isEqualTo(tests - 1);
    assertThat(result.twins().unfinished())
        .singleElement()
        .extracting(Remark::name)
        .asString()
        .contains("testThrows");
    for (String twin : List.of("twin 1", "twin 2")) {
      assertThat(result.stdout().lines())
          .filteredOn(line -> line.endsWith("tear-down in " + twin))
          .hasSize(tests);
    }
  }

  @Test
  void aRunnerOfJunit3ShowsNoTestAndSoDoesNotPass() throws IOException {
    Result result =
        new SampleShop(directory).run("--twins", "junit3", "junit.textui.TestRunner Junit3Test");

    assertThat(result.stdout()).contains("OK (3 tests)");
    assertThat(result.stderr()).contains("no test ran as twins");
    assertThat(result.status()).isEqualTo(69);
  }

  @ParameterizedTest
  @CsvSource({
    "junit6, org.junit.platform.console.ConsoleLauncher execute -e junit-jupiter -c",
    "junit4-old, org.junit.runner.JUnitCore",
    "testng7, org.testng.TestNG -usedefaultlisteners false -testclass"
  })
  void bothTwinsUseAFixtureThatCanExistOnlyOnce(String framework, String command)
      throws IOException {
    Result result =
        new SampleShop(directory).run("--twins", framework, command + " SingleFixtureTest");

    assertThat(result.problems()).as(result.stderr()).containsExactly("Shop$Orders.placed");
    assertThat(result.twins().unfinished()).isEmpty();
    assertThat(result.stdout())
        .containsOnlyOnce("twin 1 sees [row]")
        .containsOnlyOnce("twin 2 sees [row]")
        .containsSubsequence("tear-down in twin 2", "tear-down in twin 1");
  }

  @Test
  void junit4ListsATestThatRacesAndThrowsOnce() throws IOException {
    Result result = new SampleShop(directory).run("--twins --fail-tests", "junit6", "Junit4Events");

    assertThat(result.stdout()).contains("1 failed, 0 skipped");
  }

  @Test
  void anEarlyJupiterRunsTwins() throws IOException {
    Result result =
        new SampleShop(directory)
            .run(
                "--twins",
                "junit5-old",
                "org.junit.platform.console.ConsoleLauncher -c RacyTest -c ThrowingTest");

    assertThat(result.stdout()).contains(" 0 tests failed");
    assertThat(result.problems()).hasSize(10).doesNotContain("Shop$Signer.digest");
  }
}
