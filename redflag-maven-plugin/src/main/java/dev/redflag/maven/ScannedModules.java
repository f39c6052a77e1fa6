package dev.redflag.maven;

import dev.redflag.build.BuildException;
import dev.redflag.build.BuildOptions;
import dev.redflag.build.BuildScan;
import dev.redflag.build.DeepBuild;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.logging.Log;
import org.apache.maven.project.MavenProject;
import org.apache.maven.project.ProjectDependenciesResolver;
import org.jspecify.annotations.Nullable;

/**
 * Collects the modules that reach the goal {@code scan}, or a check that fails on candidates, and
 * scans them together after the last.
 */
final class ScannedModules {
  private final MavenSession session;
  private final Log log;
  private final Set<String> reached = new HashSet<>();
  private final Map<MavenProject, BuildOptions> modules = new LinkedHashMap<>();
  private final Map<MavenProject, BuildOptions> checked = new LinkedHashMap<>();
  private Function<MavenProject, List<Path>> dependencies = module -> List.of();
  private final Map<MavenProject, BuildOptions> forDeep = new LinkedHashMap<>();
  private int scannedModules;
  private @Nullable BuildScan result;

  ScannedModules(MavenSession session, Log log) {
    this.session = session;
    this.log = log;
  }

  synchronized void resolveWith(ProjectDependenciesResolver resolver) {
    dependencies = module -> Modules.dependencies(session, module, resolver);
  }

  /** Adds a module. Its options are null if it is skipped. */
  synchronized void add(
      MavenProject module, MojoExecution execution, @Nullable BuildOptions options)
      throws BuildException {
    reached.add(module.getId());
    if (options != null) {
      modules.put(module, options);
    }
    boolean isForAll = execution.getSource() == MojoExecution.Source.CLI;
    if (session.getProjects().stream()
        .filter(other -> isForAll || Reactor.hasGoal(other, "scan"))
        .allMatch(other -> reached.contains(other.getId()))) {
      scanAndCheck();
    }
  }

  /**
   * Adds a module that has reached the goal {@code check}. Its options are null if it is skipped.
   */
  synchronized void addChecked(MavenProject module, @Nullable BuildOptions options, boolean isLast)
      throws BuildException {
    if (options != null) {
      checked.put(module, options);
    }
    if (isLast && checked.values().stream().anyMatch(BuildOptions::failsOnCandidates)) {
      modules.putAll(checked);
      scanAndCheck();
    }
  }

  private void scanAndCheck() throws BuildException {
    scan();
    if (result != null) {
      result.check();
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
    if (scannedModules < modules.size()) {
      scannedModules = modules.size();
      result = scanOf(modules, null);
      result.text().lines().forEach(log::info);
    }
  }

  /** Adds a module to the scan of a deep search. */
  synchronized void addQuietly(MavenProject module, BuildOptions options) {
    forDeep.put(module, options);
  }

  /** Scans the modules of a deep search, which prints the result itself. */
  synchronized BuildScan scanQuietly(DeepBuild deep) throws BuildException {
    if (forDeep.isEmpty()) {
      throw new BuildException("every module is skipped");
    }
    return scanOf(forDeep, deep);
  }

  private BuildScan scanOf(Map<MavenProject, BuildOptions> chosen, @Nullable DeepBuild deep)
      throws BuildException {
    return new BuildScan(
        chosen.keySet().stream()
            .filter(Modules::hasMainCode)
            .map(module -> Path.of(module.getBuild().getOutputDirectory()))
            .toList(),
        chosen.keySet().stream().map(dependencies).flatMap(List::stream).distinct().toList(),
        List.copyOf(chosen.values()),
        deep);
  }

  synchronized @Nullable BuildScan result() {
    return result;
  }
}
