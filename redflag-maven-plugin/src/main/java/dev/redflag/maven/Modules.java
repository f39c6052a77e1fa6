package dev.redflag.maven;

import dev.redflag.agent.options.BuildLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.project.MavenProject;

/** What Maven knows about the modules of a build, including those that {@code -pl} leaves out. */
final class Modules {
  private Modules() {}

  static List<MavenProject> all(MavenSession session) {
    return session.getAllProjects() == null ? session.getProjects() : session.getAllProjects();
  }

  static MavenProject top(MavenSession session) {
    MavenProject top = session.getTopLevelProject();
    return top == null ? session.getProjects().get(0) : top;
  }

  /** Returns the project's code as the tests of a module see it, also in the local repository. */
  static BuildLayout layout(MavenSession session, MavenProject tested) {
    List<BuildLayout.Output> outputs = new ArrayList<>();
    Set<String> ids = new HashSet<>();
    MavenProject top = top(session);
    if (Settings.directories(top).size() > 1) {
      ids.addAll(EnclosingModules.of(top));
    }
    for (MavenProject module : all(session)) {
      String name = module.getArtifactId();
      outputs.add(
          new BuildLayout.Output(Path.of(module.getBuild().getOutputDirectory()), name, false));
      outputs.add(
          new BuildLayout.Output(Path.of(module.getBuild().getTestOutputDirectory()), name, true));
      ids.add(module.getGroupId() + ":" + name);
    }
    List<Artifact> artifacts = new ArrayList<>(tested.getArtifacts());
    artifacts.add(tested.getArtifact());
    for (Artifact artifact : artifacts) {
      if (artifact.getFile() != null
          && ids.contains(artifact.getGroupId() + ":" + artifact.getArtifactId())) {
        outputs.add(
            new BuildLayout.Output(
                artifact.getFile().toPath(),
                artifact.getArtifactId(),
                "tests".equals(artifact.getClassifier())));
      }
    }
    Path shared = Reactor.sharedRun(session).directory();
    Properties given = session.getUserProperties();
    List<String> modules = session.getProjects().stream().map(MavenProject::getArtifactId).toList();
    String name =
        top.getBasedir() + " " + modules + given.getProperty("test") + given.getProperty("it.test");
    return new BuildLayout(outputs, shared, new BuildLayout.Build(shared, name));
  }

  @SuppressWarnings("ReferenceEquality") // a forked lifecycle works on an equal copy
  static boolean isFork(MavenSession session, MavenProject module) {
    return all(session).stream().noneMatch(original -> original == module);
  }

  static boolean hasTests(MavenProject module) {
    return !module.getPackaging().equals("pom")
        && (Files.isDirectory(module.getBasedir().toPath().resolve("src/test"))
            || module.getTestCompileSourceRoots().stream()
                .map(Path::of)
                .anyMatch(Files::isDirectory));
  }
}
