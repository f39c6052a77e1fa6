package dev.redflag.maven;

import dev.redflag.build.BuildException;
import dev.redflag.build.BuildOptions;
import dev.redflag.build.BuildScan;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.logging.Log;
import org.apache.maven.project.MavenProject;
import org.jspecify.annotations.Nullable;

/**
 * Collects the modules that reach the goal {@code scan}, and scans them together after the last.
 */
final class ScannedModules {
  private final MavenSession session;
  private final Log log;
  private final Set<String> reached = new HashSet<>();
  private final Map<Path, BuildOptions> outputs = new LinkedHashMap<>();
  private int scannedOutputs;
  private @Nullable BuildScan result;

  ScannedModules(MavenSession session, Log log) {
    this.session = session;
    this.log = log;
  }

  /** Adds a module. Its options are null if it is skipped. */
  synchronized void add(
      MavenProject module, MojoExecution execution, @Nullable BuildOptions options)
      throws BuildException {
    reached.add(module.getId());
    if (options != null) {
      outputs.put(Path.of(module.getBuild().getOutputDirectory()), options);
    }
    boolean isForAll = execution.getSource() == MojoExecution.Source.CLI;
    if (session.getProjects().stream()
        .filter(other -> isForAll || Reactor.hasGoal(other, "scan"))
        .allMatch(other -> reached.contains(other.getId()))) {
      scan();
      if (result != null) {
        result.check();
      }
    }
  }

  /** Scans the modules that a failed build has reached, so that its report has their candidates. */
  synchronized void finish() {
    try {
      scan();
    } catch (BuildException e) {
      log.warn(String.valueOf(e.getMessage()));
    }
  }

  private void scan() throws BuildException {
    if (scannedOutputs < outputs.size()) {
      scannedOutputs = outputs.size();
      result = new BuildScan(List.copyOf(outputs.keySet()), List.copyOf(outputs.values()));
      result.text().lines().forEach(log::info);
    }
  }

  synchronized @Nullable BuildScan result() {
    return result;
  }
}
