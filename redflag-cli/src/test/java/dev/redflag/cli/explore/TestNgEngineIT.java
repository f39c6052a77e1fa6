package dev.redflag.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.Failure;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The JUnit Platform's engine for TestNG discovers the tests in a dry run, which must not count.
 */
@Tag("full")
class TestNgEngineIT {
  @TempDir Path classes;
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void eachTestIsExploredAndCountedOnce(boolean inPlace) throws IOException {
    Exploring.compile(Jdk.running(), "testng-engine", classes, classPath());
    Exploring user = new Exploring(Jdk.running(), directory, classes);
    List<String> words =
        new ArrayList<>(List.of("run", "--json=run.json", "--explore", "--seed=1"));
    words.addAll(inPlace ? List.of("--in-place") : List.of());
    words.addAll(List.of("--", Jdk.running().java().toString(), "-XX:TieredStopAtLevel=1"));
    words.addAll(List.of("-cp", classPath(), "org.junit.platform.console.ConsoleLauncher"));
    words.addAll(List.of("execute", "-c", "CountTest"));

    Outcome explored = user.redflag(words.toArray(new String[0]));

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

  private String classPath() throws IOException {
    StringJoiner entries = new StringJoiner(File.pathSeparator).add(classes.toString());
    for (String name : List.of("testng7", "testng-engine", "junit6")) {
      try (Stream<Path> jars = Files.list(Path.of("target/frameworks", name).toAbsolutePath())) {
        jars.forEach(jar -> entries.add(jar.toString()));
      }
    }
    return entries.toString();
  }
}
