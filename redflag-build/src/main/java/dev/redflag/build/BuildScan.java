package dev.redflag.build;

import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.scan.Candidate;
import dev.redflag.report.Version;
import dev.redflag.report.text.RunText;
import dev.redflag.report.text.ScanText;
import dev.redflag.scan.StaticScan;
import dev.redflag.text.FirstNames;
import dev.redflag.text.Plural;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** One scan of the main classes of all modules of a build. */
public final class BuildScan {
  private final Run run;
  private final List<BuildOptions> modules;

  /** Scans the directories that exist. The options of every module apply to all classes. */
  public BuildScan(List<Path> directories, List<BuildOptions> modules) throws BuildException {
    this.modules = List.copyOf(modules);
    String threadSafe =
        modules.stream().map(BuildOptions::threadSafe).distinct().collect(Collectors.joining(":"));
    try {
      Run scanned =
          StaticScan.run(
              directories.stream().filter(Files::exists).toList(),
              threadSafe,
              modules.get(0).suppressions(),
              Version.text());
      for (BuildOptions module : modules) {
        scanned = module.suppressions().applyTo(scanned);
      }
      run = scanned;
    } catch (IOException e) {
      throw new BuildException("Redflag: " + e.getMessage() + ".");
    }
  }

  Run run() {
    return run;
  }

  /** Returns the lines for the console. */
  public String text() {
    return ScanText.of(run.coverage().scan(), modules.get(0).verbose())
        + new RunText(run, FailurePolicy.ALL).notices();
  }

  /** Fails if there is an open candidate, and the user has asked for that. */
  public void check() throws BuildException {
    List<String> open = run.openCandidates().stream().map(Candidate::variable).toList();
    if (!open.isEmpty() && modules.stream().anyMatch(BuildOptions::failsOnCandidates)) {
      throw new BuildException(
          "Redflag: failOnCandidates is set, and the scan has "
              + Plural.of(open.size(), "new candidate")
              + ": "
              + FirstNames.of(open));
    }
  }
}
