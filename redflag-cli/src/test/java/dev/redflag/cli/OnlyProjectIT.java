package dev.redflag.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.Findings;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OnlyProjectIT {
  private static final String NOTICE = "dependencies were not checked";

  @TempDir static Path built;
  @TempDir Path directory;

  @BeforeAll
  static void build() throws IOException {
    Path sources = Path.of("src/test/resources/project");
    Path classes = built.resolve("all");
    Javac.compile(
        Jdk.running(),
        List.of(sources.resolve("Library.java"), sources.resolve("App.java")),
        classes);
    for (String name : List.of("library", "app")) {
      String[] arguments = {
        "cf", built.resolve(name + ".jar").toString(), "-C", "" + classes, name
      };
      assertThat(ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, arguments))
          .isZero();
    }
  }

  private Outcome run(String project, String option) {
    return ForkedJvm.of(Jdk.running())
        .classPath(built.resolve("library.jar"), built.resolve(project))
        .agent(ForkedJvm.agentJar(), option, "json=" + directory.resolve("run.json"))
        .run("app.App");
  }

  private List<String> variables() throws IOException {
    return Findings.read(directory.resolve("run.json")).findings().stream()
        .map(Findings.Finding::variable)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"all", "app.jar"})
  void theProjectsRacesRemainAndALibrarysLockStillOrders(String project) throws IOException {
    assertThat(run(project, "onlyProject").stderr()).containsOnlyOnce(NOTICE);
    assertThat(variables()).containsOnly("app.App.racy", "java.util.HashMap");
  }

  @Test
  void dependenciesAreCheckedByDefault() throws IOException {
    assertThat(run("all", "onlyProject=false").stderr()).doesNotContain(NOTICE);
    assertThat(variables()).contains("library.Library.calls", "java.util.ArrayList");
  }

  @Test
  void predictionChecksEverythingAndSaysSo() throws IOException {
    assertThat(run("all", "onlyProject,predict").stderr())
        .contains("option 'only-project' had no effect")
        .doesNotContain(NOTICE);
    assertThat(variables()).contains("library.Library.calls");
  }
}
