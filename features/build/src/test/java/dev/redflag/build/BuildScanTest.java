package dev.redflag.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.redflag.analysis.finding.Candidate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The gate on candidates, in a build whose modules a and b have one each. */
class BuildScanTest {
  private static final Map<String, String> GATE = Map.of("failOnCandidates", "true");

  @TempDir static Path classes;
  @TempDir Path project;

  @BeforeAll
  static void compile() throws IOException {
    for (String name : List.of("a", "b")) {
      Path source =
          Files.writeString(
              Files.createDirectory(classes.resolve(name)).resolve("Ids.java"),
              "package " + name + "; public class Ids { static int n; public void go() { n++; } }");
      assertThat(
              ToolProvider.getSystemJavaCompiler()
                  .run(null, null, null, "-proc:none", source.toString()))
          .isZero();
    }
  }

  private BuildOptions options(Map<String, String> given) throws BuildException {
    return BuildOptions.of(given, List.of(project), false);
  }

  private static BuildScan scan(BuildOptions... modules) throws BuildException {
    return new BuildScan(List.of(classes), List.of(), List.of(modules), null);
  }

  private static List<String> variables(BuildScan scan) {
    return scan.run().openCandidates().stream().map(Candidate::variable).toList();
  }

  private void acceptCandidates() throws BuildException {
    BuildOptions writing = BuildOptions.of(GATE, List.of(project), true);
    scan(writing).check();
    BuildResult.of(List.of(), writing).with(scan(writing)).extendBaseline();
  }

  @Test
  void oneModuleCanAskForTheGate() throws BuildException {
    assertThatCode(scan(options(Map.of()))::check).doesNotThrowAnyException();
    assertThatThrownBy(scan(options(Map.of()), options(GATE))::check)
        .hasMessageContaining("2 new candidates");
  }

  @Test
  void includesAndExcludesApply() throws BuildException {
    BuildOptions onlyA = options(Map.of("includes", "a"));

    assertThat(variables(scan(options(Map.of("excludes", "a"))))).containsExactly("b.Ids.n");
    assertThat(variables(scan(onlyA))).containsExactly("a.Ids.n");
    assertThat(variables(scan(onlyA, options(Map.of())))).hasSize(2);
  }

  @Test
  void theGatePassesWithABaselineButNotWithoutAModulesClasses() throws BuildException {
    acceptCandidates();
    BuildScan partial =
        new BuildScan(
            List.of(classes, project.resolve("uncompiled")),
            List.of(),
            List.of(options(GATE)),
            null);

    assertThatCode(scan(options(GATE))::check).doesNotThrowAnyException();
    assertThatThrownBy(partial::check).hasMessageContainingAll("uncompiled", "compile the classes");
  }

  @Test
  void theReportOfAScanAloneHasItsOwnSarifCategory() throws BuildException {
    BuildOptions options = options(Map.of());
    BuildResult.of(List.of(), options).with(scan(options)).writeReport(project, List.of(), project);

    assertThat(project.resolve("redflag.sarif")).content().contains("redflag-scan/");
  }
}
