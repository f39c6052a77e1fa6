package dev.redflag.maven;

import dev.redflag.agent.options.AgentFlag;
import dev.redflag.build.BuildException;
import dev.redflag.build.BuildOptions;
import dev.redflag.build.TestRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.project.MavenProject;

/**
 * The test runs of one build, each prepared once. Maven reaches the same tests again if a plugin
 * forks the lifecycle, if the command line names two phases, or if two executions are configured
 * alike. Surefire skips them then, provided that the agent's flag is the same. So their first
 * results must stay, even through the phase {@code clean}. Safe for use by several threads.
 */
final class PreparedRuns {
  private final Map<List<Object>, TestRun> byConfiguration = new HashMap<>();
  private final Map<TestRun, String> flags = new HashMap<>();
  private final Set<TestRun> started = new HashSet<>();
  private final Set<TestRun> tested = new HashSet<>();

  /** The copies of the modules that are being cleaned, by their directories for Redflag. */
  private final Map<Path, Path> saved = new HashMap<>();

  /**
   * Returns the run of an execution, which is that of the first execution with an equal
   * configuration.
   *
   * @param configuration the values of the execution's parameters
   */
  synchronized TestRun runOf(
      MavenProject module, MojoExecution execution, List<String> configuration) {
    String goal = execution.getArtifactId() + '-' + execution.getGoal();
    String name = (goal + '-' + execution.getExecutionId()).replaceAll("[^\\w.-]", "_");
    return byConfiguration.computeIfAbsent(
        List.of(Reactor.outputOf(module), goal, configuration), key -> Reactor.runOf(module, name));
  }

  /** Records that the tests of a run start. Returns false if they have started before. */
  synchronized boolean tryStart(TestRun run) {
    return started.add(run);
  }

  /**
   * Records that tests have run, so that the run must have a checked JVM, and must not be deleted.
   */
  synchronized void markTestsRan(TestRun run, String where) throws IOException {
    run.markTestsRan(where);
    tested.add(run);
  }

  /** Returns the quoted JVM flag of a run. The first call removes the results of earlier builds. */
  synchronized String prepare(
      TestRun run, BuildOptions options, MavenSession session, MavenProject module)
      throws BuildException {
    String flag = flags.get(run);
    if (flag == null || !Files.isDirectory(run.directory())) {
      flag =
          AgentFlag.quoted(
              run.prepare(options, Modules.layout(session, module), Reactor.outputOf(module)));
      flags.put(run, flag);
    }
    return flag;
  }

  /** Saves the results that this build has for a module, which is about to be cleaned. */
  synchronized void save(MavenProject module) throws IOException {
    Path output = Reactor.outputOf(module);
    if (started.stream().anyMatch(run -> run.directory().startsWith(output))) {
      Path copy = Files.createTempDirectory("redflag-results");
      moveFiles(output, copy);
      saved.put(output, copy);
    }
  }

  /**
   * Puts back what {@link #save} has saved. Call this after each goal.
   *
   * @throws IOException if the goal has deleted results in another way, so that the build cannot be
   *     judged
   */
  synchronized void restore(MavenProject module) throws IOException {
    Path output = Reactor.outputOf(module);
    Path copy = saved.remove(output);
    if (copy != null) {
      moveFiles(copy, output);
      new TestRun(copy).clear();
    }
    for (TestRun run : tested) {
      if (run.directory().startsWith(output) && !Files.isDirectory(run.directory())) {
        throw new IOException("the build has deleted '" + run.directory() + "'");
      }
    }
  }

  private static void moveFiles(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Path target = to.resolve(from.relativize(file));
        if (Files.isDirectory(file)) {
          Files.createDirectories(target);
        } else if (Files.exists(file)) { // An interim report may just have replaced it.
          Files.move(file, target, StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
  }
}
