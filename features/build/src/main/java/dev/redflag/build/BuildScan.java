package dev.redflag.build;

import dev.redflag.analysis.finding.Candidate;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Run;
import dev.redflag.report.Version;
import dev.redflag.report.text.RunText;
import dev.redflag.report.text.ScanText;
import dev.redflag.scan.ScanRequest;
import dev.redflag.scan.StaticScan;
import dev.redflag.scan.change.Diff;
import dev.redflag.text.FirstNames;
import dev.redflag.text.Plural;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One scan of the main classes of all modules of a build. */
public final class BuildScan {
  private final Run run;
  private final List<BuildOptions> modules;

  /**
   * Scans class directories. The options of every module apply to all classes.
   *
   * @param classPath the dependencies, whose annotations are read
   * @param deep the search that this scan is a step of, if any
   */
  public BuildScan(
      List<Path> directories,
      List<Path> classPath,
      List<BuildOptions> modules,
      @Nullable DeepBuild deep)
      throws BuildException {
    this.modules = List.copyOf(modules);
    boolean includesAll = modules.stream().anyMatch(module -> module.includes().isEmpty());
    try (Diff own = deep == null ? modules.get(0).diff() : null) {
      ScanRequest request =
          new ScanRequest(
              directories,
              classPath,
              patterns(modules, BuildOptions::threadSafe),
              includesAll ? "" : patterns(modules, BuildOptions::includes),
              patterns(modules, BuildOptions::excludes),
              deep == null ? own : deep.diff);
      Run scanned = StaticScan.run(request, modules.get(0).suppressions(), Version.text());
      for (BuildOptions module : modules) {
        scanned = module.suppressions().applyTo(scanned);
      }
      run = scanned;
    } catch (IOException e) {
      throw new BuildException("Redflag: " + e.getMessage() + ".");
    }
  }

  private static String patterns(
      List<BuildOptions> modules, Function<BuildOptions, String> option) {
    return modules.stream().map(option).distinct().collect(Collectors.joining(":"));
  }

  Run run() {
    return run;
  }

  /** Returns the lines for the console. */
  public String text() {
    boolean isGate = modules.stream().anyMatch(BuildOptions::failsOnCandidates);
    return ScanText.of(run.scan(), isGate || modules.get(0).verbose())
        + new RunText(run, FailurePolicy.ALL).notices();
  }

  /** Fails on an open candidate and on code that was skipped, if the user has asked for that. */
  public void check() throws BuildException {
    if (modules.stream().noneMatch(BuildOptions::failsOnCandidates)) {
      return;
    }
    List<String> open = run.openCandidates().stream().map(Candidate::variable).toList();
    String unchecked = ScanText.unchecked(run.scan());
    if (open.isEmpty() && unchecked != null) {
      throw new BuildException("Redflag: failOnCandidates is set, but " + unchecked + ".");
    } else if (!open.isEmpty()) {
      throw new BuildException(
          "Redflag: failOnCandidates is set, and the scan has "
              + Plural.of(open.size(), "new candidate")
              + ": "
              + FirstNames.of(open));
    }
  }
}
