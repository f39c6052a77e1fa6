package dev.redflag.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.cli.FrameworkJars;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** TestNG reports a test once, however many schedules run in its own JVM. */
@Tag("full")
class TestNgInPlaceIT {
  @TempDir Path classes;
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"testng6", "testng7"})
  void eachTestHasOneStartAndOneVerdict(String version) throws IOException {
    String jars = FrameworkJars.of(version);
    Exploring user = userWith(jars);

    Outcome explored =
        run(user, jars, "--explore", "--in-place", "--seed=1", "--not-explored=*#excluded");

    // The ordinary run comes first. In the repetition, no finding fails a test.
    assertThat(eventsOf(explored))
        .as(explored.stderr())
        .filteredOn(event -> !event.startsWith("dependent"))
        .containsExactlyElementsOf(
            Stream.of(
                    "correct passes",
                    "losesAnUpdate passes",
                    "races fails",
                    "skips skips",
                    "broken fails",
                    "excluded passes",
                    "throwsAsExpected passes",
                    "correct passes",
                    "losesAnUpdate passes",
                    "races passes",
                    "skips skips",
                    "broken skips",
                    "excluded passes",
                    "throwsAsExpected passes")
                .flatMap(end -> Stream.of(end.replaceFirst(" .*", " starts"), end))
                .toList());
    assertThat(explored.status()).isEqualTo(66);
    assertThat(explored.stdout())
        .contains("Total tests run: 8", "Failures: 2, Skips: 1")
        .doesNotContainPattern("INVOCATIONS (?!1\\R)");
    assertThat(explored.stderr())
        .doesNotContain("run only once", "#losesAnUpdate failed without a finding");
    assertThat(user.tests())
        .filteredOn(test -> test.schedules() > 1 && test.isExplored())
        .extracting(ExploredTest::test)
        .contains("OnePortTest#correct", "OnePortTest#throwsAsExpected")
        .doesNotContain("OnePortTest#excluded");
    Failure failure = user.run().openFailures().get(0);
    assertThat(failure.test()).isEqualTo("OnePortTest#losesAnUpdate");

    Files.createFile(directory.resolve("replaying"));
    Outcome replayed = run(user, jars, "--replay=" + failure.schedule());

    assertThat(eventsOf(replayed)).containsOnlyOnce("losesAnUpdate fails");
    assertThat(replayed.stdout()).contains("calls AtomicInteger.set");
  }

  @ParameterizedTest
  @ValueSource(strings = {"testng6", "testng7"})
  void aClassThatNoWorkerCanSetUpIsExploredInPlaceWithoutTheOption(String version)
      throws IOException {
    String jars = FrameworkJars.of(version);
    Exploring user = userWith(jars);

    assertThat(run(user, jars, "--explore", "--seed=1").stderr())
        .contains("SUSPECTED FAILURE", "No new JVM has confirmed")
        .doesNotContain("#open failed", "was not explored");
    assertThat(user.run().failures())
        .extracting(Failure::test)
        .containsExactly("OnePortTest#losesAnUpdate");
  }

  private Exploring userWith(String jars) throws IOException {
    Exploring.compile(Jdk.running(), "testng", classes, jars);
    return new Exploring(Jdk.running(), directory, classes);
  }

  private static List<String> eventsOf(Outcome outcome) {
    return outcome
        .stdout()
        .lines()
        .filter(line -> line.startsWith("EVENT "))
        .map(line -> line.substring("EVENT ".length()))
        .toList();
  }

  private Outcome run(Exploring user, String jars, String... options) {
    List<String> words = new ArrayList<>(List.of("run", "--json", "run.json", "--fail-tests"));
    words.addAll(List.of(options));
    words.addAll(List.of("--", Jdk.running().java().toString(), "-XX:TieredStopAtLevel=1"));
    words.addAll(List.of("-cp", classes + File.pathSeparator + jars, "org.testng.TestNG"));
    words.addAll(List.of("-usedefaultlisteners", "false", "-testclass", "OnePortTest"));
    return user.redflag(words.toArray(new String[0]));
  }
}
