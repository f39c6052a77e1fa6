package dev.redflag.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.cli.FrameworkJars;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The JUnit Platform's engine for TestNG discovers the tests in a dry run, which must not count.
 */
@Tag("full")
class TestNgEngineIT {
  @TempDir static Path classes;
  private static String jars;
  @TempDir Path directory;

  @BeforeAll
  static void compile() throws IOException {
    jars = FrameworkJars.of("testng7", "testng-engine", "junit6");
    Exploring.compile(Jdk.running(), "testng-engine", classes, jars);
    Path launcher = Exploring.SOURCES.resolve("context/RunTests.java");
    Javac.compile(Jdk.running(), List.of(launcher), classes, "-cp", jars);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void eachTestIsExploredAndCountedOnce(boolean inPlace) throws IOException {
    Exploring user = new Exploring(Jdk.running(), directory, classes);

    Outcome explored =
        explore(
            user,
            inPlace,
            "org.junit.platform.console.ConsoleLauncher",
            "execute",
            "-c",
            "CountTest");

    assertThat(explored.stderr()).contains("3 of 4 tests used a second thread");
    assertThat(user.tests())
        .as(explored.stderr())
        .filteredOn(ExploredTest::isExplored)
        .extracting(ExploredTest::test)
        .containsExactlyInAnyOrder("CountTest#adds", "CountTest#adds", "CountTest#losesAnUpdate");
    assertThat(user.run().openFailures())
        .extracting(Failure::test)
        .containsExactly("CountTest#losesAnUpdate");
  }

  /** With several forks, Surefire discovers each class only after the previous one has run. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDiscoveryAfterTheFirstTestDoesNotCountEither(boolean inPlace) throws IOException {
    Exploring user = new Exploring(Jdk.running(), directory, classes);

    Outcome explored = explore(user, inPlace, "RunTests", "EarlierTest", "CountTest");

    assertThat(user.tests())
        .as(explored.stderr())
        .extracting(ExploredTest::test, ExploredTest::isExplored)
        .containsExactlyInAnyOrder(
            tuple("EarlierTest#startsAThread", true),
            tuple("CountTest#adds", true),
            tuple("CountTest#adds", true),
            tuple("CountTest#losesAnUpdate", true),
            tuple("CountTest#alone", false));
    List<Failure> failures = user.run().openFailures();
    assertThat(failures).extracting(Failure::test).containsExactly("CountTest#losesAnUpdate");

    Outcome replayedAlone =
        run(user, List.of("--replay=" + failures.get(0).schedule()), "RunTests", "CountTest");

    assertThat(replayedAlone.stdout())
        .as(replayedAlone.stderr())
        .contains("RESULT losesAnUpdate FAILED");
  }

  private static Outcome explore(Exploring user, boolean inPlace, String... program) {
    List<String> options = new ArrayList<>(List.of("--explore", "--seed=1"));
    options.addAll(inPlace ? List.of("--in-place") : List.of());
    return run(user, options, program);
  }

  private static Outcome run(Exploring user, List<String> options, String... program) {
    List<String> words = new ArrayList<>(List.of("run", "--json=run.json"));
    words.addAll(options);
    words.addAll(List.of("--", Jdk.running().java().toString(), "-XX:TieredStopAtLevel=1"));
    words.addAll(List.of("-cp", classes + File.pathSeparator + jars));
    words.addAll(List.of(program));
    return user.redflag(words.toArray(new String[0]));
  }
}
