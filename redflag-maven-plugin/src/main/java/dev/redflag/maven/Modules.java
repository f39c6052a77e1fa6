package dev.redflag.maven;

import dev.redflag.agent.options.BuildLayout;
import dev.redflag.build.TestOnlyModules;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.project.DefaultDependencyResolutionRequest;
import org.apache.maven.project.DependencyResolutionException;
import org.apache.maven.project.DependencyResolutionRequest;
import org.apache.maven.project.DependencyResolutionResult;
import org.apache.maven.project.MavenProject;
import org.apache.maven.project.ProjectDependenciesResolver;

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
    Set<String> helpers = testHelpers(session, tested);
    MavenProject top = top(session);
    if (Settings.directories(top).size() > 1) {
      ids.addAll(EnclosingModules.of(top));
    }
    for (MavenProject module : all(session)) {
      String name = module.getArtifactId();
      outputs.add(
          new BuildLayout.Output(
              Path.of(module.getBuild().getOutputDirectory()), name, helpers.contains(name)));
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
                "tests".equals(artifact.getClassifier())
                    || helpers.contains(artifact.getArtifactId())));
      }
    }
    return new BuildLayout(outputs, Reactor.sharedRun(session).directory());
  }

  /** Returns the modules that only tests use. A module without main code tests what it uses. */
  private static Set<String> testHelpers(MavenSession session, MavenProject tested) {
    Map<String, List<TestOnlyModules.Use>> uses = new HashMap<>();
    for (MavenProject module : all(session)) {
      uses.put(
          module.getArtifactId(),
          module.getDependencies().stream()
              .filter(
                  dependency ->
                      !dependency.getType().equals("test-jar")
                          && !"tests".equals(dependency.getClassifier()))
              .map(
                  dependency ->
                      new TestOnlyModules.Use(
                          dependency.getArtifactId(), "test".equals(dependency.getScope())))
              .toList());
    }
    return hasMainSources(tested) ? TestOnlyModules.of(tested.getArtifactId(), uses) : Set.of();
  }

  @SuppressWarnings("ReferenceEquality") // a forked lifecycle works on an equal copy
  static boolean isFork(MavenSession session, MavenProject module) {
    return all(session).stream().noneMatch(original -> original == module);
  }

  /** Returns true if a module has compiled classes, or sources that should have some. */
  static boolean hasMainCode(MavenProject module) {
    return Files.exists(Path.of(module.getBuild().getOutputDirectory())) || hasMainSources(module);
  }

  private static boolean hasMainSources(MavenProject module) {
    return !module.getPackaging().equals("pom")
        && module.getCompileSourceRoots().stream().map(Path::of).anyMatch(Modules::hasSources);
  }

  private static boolean hasSources(Path root) {
    try (Stream<Path> files = Files.walk(root)) {
      return files.anyMatch(
          file -> String.valueOf(file.getFileName()).matches("[^-]+\\.(java|kt)"));
    } catch (IOException | UncheckedIOException e) {
      return Files.exists(root);
    }
  }

  /**
   * Returns the dependencies of a module's main code. A goal that required them would fail for a
   * module that this build has not compiled, and whose classes are scanned anyway.
   */
  static List<Path> dependencies(
      MavenSession session, MavenProject module, ProjectDependenciesResolver resolver) {
    DependencyResolutionRequest request =
        new DefaultDependencyResolutionRequest(module, session.getRepositorySession())
            .setResolutionFilter(
                (node, parents) ->
                    node.getDependency() == null
                        || !node.getDependency().getScope().equals("test"));
    DependencyResolutionResult result;
    try {
      result = resolver.resolve(request);
    } catch (DependencyResolutionException e) {
      result = e.getResult();
    }
    return result.getResolvedDependencies().stream()
        .flatMap(dependency -> Stream.ofNullable(dependency.getArtifact().getFile()))
        .map(File::toPath)
        .toList();
  }

  static boolean hasTests(MavenProject module) {
    return !module.getPackaging().equals("pom")
        && (Files.isDirectory(module.getBasedir().toPath().resolve("src/test"))
            || module.getTestCompileSourceRoots().stream()
                .map(Path::of)
                .anyMatch(Files::isDirectory));
  }
}
