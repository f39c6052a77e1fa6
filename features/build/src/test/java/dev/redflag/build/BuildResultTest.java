package dev.redflag.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The options of a build, and its verdict on tests that left no result. */
class BuildResultTest {
  @TempDir Path project;

  private BuildOptions options(Map<String, String> given) throws BuildException {
    return BuildOptions.of(given, List.of(project.resolve("module"), project), false);
  }

  @Test
  void testsThatRanWithoutTheAgentFailTheBuild() throws IOException, BuildException {
    TestRun run = new TestRun(project.resolve("run"));
    run.markTestsRan("surefire in core");
    BuildResult result = BuildResult.of(List.of(run), options(Map.of()));

    assertThat(result.passes()).isFalse();
    assertThatThrownBy(() -> result.check(true, true))
        .hasMessageContainingAll("surefire in core", "no JVM was checked");
    assertThatThrownBy(result::extendBaseline).hasMessageContaining("no JVM was checked");
  }

  @Test
  void aBuildWithoutTestsPassesButWritesNeitherSarifNorABaseline() throws BuildException {
    BuildResult result =
        BuildResult.of(List.of(new TestRun(project.resolve("run"))), options(Map.of()));

    assertThatCode(() -> result.check(true, false)).doesNotThrowAnyException();
    assertThat(result.writeReport(project, List.of(), project)).exists();
    assertThat(project.resolve("redflag.sarif")).doesNotExist();
    assertThat(result.withoutTests("")).contains("nothing was checked");
    assertThatThrownBy(result::extendBaseline).hasMessageContaining("no results");
  }

  @Test
  void theAnswerOfABuildThatBrokeBeforeItsTestsSaysThatNothingWasChecked() throws Exception {
    DeepBuild deep =
        new DeepBuild(BuildOptions.of(Map.of(), List.of(Path.of("")), false, true), line -> {});
    BuildResult result =
        BuildResult.of(List.of(new TestRun(project.resolve("run"))), options(Map.of()));

    assertThat(result.withSteps(deep).writeAnswer(deep, "", project, List.of(), project))
        .containsSubsequence("Not checked:", "No test ran, so nothing was checked.");
  }

  @Test
  void aFileIsLookedForInTheModuleAndThenInItsParent() throws IOException, BuildException {
    Path module = Files.createDirectory(project.resolve("module"));
    Path ofParent = Files.createFile(project.resolve(BuildOptions.DEFAULT_BASELINE));
    assertThat(options(Map.of()).inputFiles()).containsExactly(ofParent);

    Path own = Files.createFile(module.resolve(BuildOptions.DEFAULT_BASELINE));
    assertThat(options(Map.of()).inputFiles()).containsExactly(own);
  }

  @ParameterizedTest
  @CsvSource({
    "twinz, true, twinz",
    "json, out.json, not available in a build plugin",
    "failOnCandidates, perhaps, must be true or false",
    "stableRuns, -1, must be a number",
    "suppressions, missing.txt, missing.txt"
  })
  void aBadOptionNamesItsCause(String name, String value, String message) {
    assertThatThrownBy(() -> options(Map.of(name, value)))
        .isInstanceOf(BuildException.class)
        .hasMessageContaining(message);
  }
}
