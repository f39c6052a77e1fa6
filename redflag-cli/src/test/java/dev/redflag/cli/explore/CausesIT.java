package dev.redflag.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.finding.Failure;
import dev.redflag.testkit.jvm.Jdk;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The story of a failure names the steps that cause it. */
@Tag("full")
class CausesIT {
  @TempDir static Path built;
  @TempDir Path directory;

  @BeforeAll
  static void compile() throws IOException {
    String library = built.resolve("library").toString();
    String jar = built.resolve("engine.jar").toString();
    Exploring.compile(Jdk.running(), "causes-library", Path.of(library), library);
    ToolProvider.findFirst("jar")
        .orElseThrow()
        .run(System.out, System.err, "cf", jar, "-C", library, ".");
    Exploring.compile(Jdk.running(), "causes", built.resolve("classes"), jar);
  }

  private Failure explore(String scenario) throws IOException {
    Exploring user = new Exploring(Jdk.running(), directory, built);
    String classPath = built.resolve("classes") + File.pathSeparator + built.resolve("engine.jar");
    user.explore("--seed 1", "-cp " + classPath + " Causes " + scenario);
    return user.run().failures().get(0);
  }

  @ParameterizedTest
  @CsvSource({"field, driver", "reference, codec", "map, owner"})
  void theFixBlamesTheStoreThatChangesWhatTheCheckHasSeen(String scenario, String method)
      throws IOException {
    List<String> source = Files.readAllLines(Exploring.SOURCES.resolve("causes/Causes.java"));
    long line = source.stream().takeWhile(text -> !text.endsWith("// " + scenario)).count() + 1;

    assertThat(explore(scenario).fix()).contains("changes at Causes." + method + ":" + line + " ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"monitor", "lock"})
  void theStepsInsideALibraryAreThoseOfBothThreads(String scenario) throws IOException {
    assertThat(String.join("\n", explore(scenario).notes()))
        .containsSubsequence(
            "Inside the library",
            "thread \"one\": Engine.",
            "thread \"two\": Engine$",
            "initializes its class",
            "thread \"two\": Engine.",
            "waits",
            "thread \"one\": Engine.",
            "waits");
  }
}
