package dev.redflag.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.redflag.build.BuildException;
import dev.redflag.build.BuildOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.apache.maven.execution.DefaultMavenExecutionRequest;
import org.apache.maven.execution.DefaultMavenExecutionResult;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.logging.SystemStreamLog;
import org.apache.maven.project.MavenProject;
import org.eclipse.aether.DefaultRepositorySystemSession;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The goals in a build of two modules, without Maven's lifecycle. Only a has a candidate. */
class GoalsTest {
  private static final Map<String, String> GATE = Map.of("failOnCandidates", "true");

  @TempDir Path root;
  private final List<MavenProject> modules = new ArrayList<>();

  @BeforeEach
  void createModules() throws IOException {
    for (String name : List.of("a", "b")) {
      Path sources = Files.createDirectories(root.resolve(name + "/src"));
      MavenProject module = new MavenProject();
      module.setArtifactId(name);
      module.setFile(root.resolve(name + "/pom.xml").toFile());
      module.addCompileSourceRoot(sources.toString());
      module.getBuild().setDirectory(root.resolve(name + "/target").toString());
      module.getBuild().setOutputDirectory(root.resolve(name + "/target/classes").toString());
      modules.add(module);
      String body = name.equals("a") ? "static int n; public void go() { n++; }" : "";
      Files.writeString(
          sources.resolve("Ids.java"), "package " + name + "; public class Ids {" + body + "}");
    }
  }

  private static void compile(MavenProject module) {
    String source = module.getCompileSourceRoots().get(0) + "/Ids.java";
    String output = module.getBuild().getOutputDirectory();
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-d", output, source))
        .isZero();
  }

  @SuppressWarnings("deprecation") // Maven has no other constructor with a repository session
  private MavenSession build(String... goals) {
    MavenSession session =
        new MavenSession(
            null,
            new DefaultRepositorySystemSession(),
            new DefaultMavenExecutionRequest().setGoals(List.of(goals)),
            new DefaultMavenExecutionResult());
    session.setProjects(modules);
    return session;
  }

  private void run(
      RedflagMojo goal, MavenSession session, MavenProject module, Map<String, String> options)
      throws BuildException {
    goal.session = session;
    goal.project = module;
    goal.execution = new MojoExecution(null, "cli", MojoExecution.Source.CLI);
    goal.run(reactor(session), BuildOptions.of(options, List.of(root), false));
  }

  private static Reactor reactor(MavenSession session) {
    return Reactor.of(session, new SystemStreamLog());
  }

  @Test
  void aScanNeitherDeletesNorRepeatsAnEarlierFailure() throws IOException, BuildException {
    Reactor.runOf(modules.get(0), "earlier").markTestsRan("an earlier build");
    MavenSession scan = build("redflag:scan");
    for (MavenProject module : modules) {
      run(new PrepareAgentMojo(), scan, module.clone(), Map.of());
      compile(module);
      run(new ScanMojo(), scan, module, Map.of());
    }

    assertThat(reactor(scan).result(BuildOptions.of(Map.of(), List.of(root), false)).isEmpty())
        .isTrue();
    assertThatThrownBy(() -> run(new CheckMojo(), build("redflag:check"), modules.get(0), Map.of()))
        .hasMessageContaining("an earlier build");
  }

  @Test
  void theLastCheckScansAllModulesIfOneHasTheGate() throws BuildException {
    modules.forEach(GoalsTest::compile);
    MavenSession verify = build("verify");
    run(new CheckMojo(), verify, modules.get(0), GATE);

    assertThatThrownBy(() -> run(new CheckMojo(), verify, modules.get(1), Map.of()))
        .hasMessageContaining("1 new candidate: a.Ids.n");
  }

  @Test
  void aCheckWithoutTheGateDoesNotScan() {
    modules.forEach(GoalsTest::compile);
    MavenSession verify = build("verify");
    for (MavenProject module : modules) {
      assertThatCode(() -> run(new CheckMojo(), verify, module, Map.of()))
          .doesNotThrowAnyException();
    }

    assertThat(reactor(verify).scanned().result()).isNull();
  }

  @Test
  void theGateFailsIfAModuleIsNotCompiled() throws BuildException {
    compile(modules.get(1));
    MavenSession check = build("redflag:check");
    run(new CheckMojo(), check, modules.get(0), GATE);

    assertThatThrownBy(() -> run(new CheckMojo(), check, modules.get(1), GATE))
        .hasMessageContaining("compile the classes first");
  }

  @Test
  void testReportsWithoutResultsFailTheCheck() throws IOException {
    Path reports = Files.createDirectories(root.resolve("a/target/surefire-reports"));
    Files.writeString(reports.resolve("TEST-a.IdsTest.xml"), "<testsuite tests=\"1\"/>");

    assertThatThrownBy(() -> run(new CheckMojo(), build("verify"), modules.get(0), Map.of()))
        .hasMessageContaining("no JVM was checked");
  }
}
