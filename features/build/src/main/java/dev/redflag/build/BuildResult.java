package dev.redflag.build;

import dev.redflag.agent.options.ScheduleCopies;
import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.finding.Printable;
import dev.redflag.analysis.finding.RaceGroup;
import dev.redflag.analysis.finding.StackClusters;
import dev.redflag.analysis.run.Digest;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Tool;
import dev.redflag.analysis.run.Verdict;
import dev.redflag.analysis.suppress.Baseline;
import dev.redflag.deep.TestSuite;
import dev.redflag.repeat.record.TestPlan;
import dev.redflag.report.Version;
import dev.redflag.report.folder.ReportFolder;
import dev.redflag.report.session.InterimReports;
import dev.redflag.report.session.PrintedRaces;
import dev.redflag.report.source.SourceRoots;
import dev.redflag.report.text.FailureText;
import dev.redflag.report.text.FindingText;
import dev.redflag.report.text.RaceSummary;
import dev.redflag.report.text.ResultText;
import dev.redflag.report.text.RowText;
import dev.redflag.report.text.RunText;
import dev.redflag.report.text.SharingText;
import dev.redflag.report.text.UseReport;
import dev.redflag.text.FirstNames;
import dev.redflag.text.Plural;
import dev.redflag.text.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The merged findings of some test runs, and what a build does with them. */
public final class BuildResult {
  private final BuildOptions options;
  private final Run run;
  private final RunText text;
  private final int jvms;
  private final boolean empty;

  private BuildResult(BuildOptions options, Run run, int jvms, boolean empty) {
    this.options = options;
    this.run = run;
    this.text = new RunText(run, options.policy());
    this.jvms = jvms;
    this.empty = empty;
  }

  /** Reads and merges test runs, and applies today's suppressions and baseline to them. */
  public static BuildResult of(List<TestRun> testRuns, BuildOptions options) throws BuildException {
    Tool tool = new Tool(Version.text(), options.detector(), System.getProperty("java.vm.version"));
    List<Run> runs = new ArrayList<>();
    int jvms = 0;
    for (TestRun testRun : testRuns) {
      try {
        TestRun.Result result = testRun.read(tool);
        if (result != null) {
          runs.add(result.run());
          jvms += result.jvms();
        }
      } catch (IOException e) {
        throw new BuildException(
            "Redflag cannot read the results in '" + testRun.directory() + "'", e);
      }
    }
    Run run = options.suppressions().applyTo(Run.merge(runs, tool));
    if (runs.isEmpty() && options.repeatsEntry()) {
      run = run.withNotice(Notice.Kind.NOTHING_CHECKED, TestPlan.NO_TEST_RAN);
    }
    return new BuildResult(options, run, jvms, runs.isEmpty());
  }

  /**
   * Returns this result for a build that left tests out.
   *
   * @param unchecked names the modules or tasks whose tests did not all run; may be empty
   */
  public BuildResult without(List<String> unchecked) {
    if (empty || unchecked.isEmpty()) {
      return this;
    }
    String notice =
        "this report is partial: not all tests ran in " + FirstNames.of(unchecked) + ".";
    return new BuildResult(options, run.withNotice(Notice.Kind.PARTIAL, notice), jvms, false);
  }

  /** Returns this result with the candidates of the build's scan, if it had one. */
  public BuildResult with(@Nullable BuildScan scan) {
    return scan == null
        ? this
        : new BuildResult(options, Run.merge(List.of(run, scan.run()), run.tool()), jvms, empty);
  }

  /** Returns this result with what the build's deep search has found so far, if it has one. */
  public BuildResult withSteps(@Nullable DeepBuild deep) {
    return deep == null
        ? this
        : new BuildResult(
            options, options.suppressions().applyTo(deep.run().addTo(run)), jvms, empty);
  }

  /**
   * Writes the report of a deep search, and a copy with the answer into the subdirectory {@value
   * DeepBuild#KEPT}.
   *
   * @return the closing lines for the console, without the report's address
   */
  public String writeAnswer(
      DeepBuild deep, String scanCommand, Path directory, List<Path> sourceRoots, Path project)
      throws BuildException {
    Digest digest =
        deep.run()
            .answer(reportedRun(), options.policy(), options.suppressions()::applyTo, scanCommand);
    writeReport(directory, digest, Map.of(), sourceRoots, project);
    Path file =
        writeReport(directory.resolve(DeepBuild.KEPT), digest, Map.of(), sourceRoots, project)
            .resolveSibling("answer.txt");
    try {
      Files.writeString(
          file, Printable.wellFormed(Secrets.ofThisJvm().hideIn(digest.text().stripLeading())));
    } catch (IOException e) {
      throw new BuildException("Redflag cannot write '" + file + "'", e);
    }
    return digest.text() + text.summaryAfter(digest, Plural.of(jvms, "JVM")) + "\n";
  }

  /** Returns why the result fails the build, as a clause. */
  String reason() {
    return verdict().reason(run, options.policy());
  }

  /** Returns the console's line for a build in which no test ran. */
  public String withoutTests(Object report) {
    return isBlank()
        ? "Redflag: no test ran, so nothing was checked."
        : "Redflag report: " + report;
  }

  private boolean isBlank() {
    return empty && run.scan() == null;
  }

  private Run reportedRun() {
    return isBlank()
        ? run.withNotice(Notice.Kind.NOTHING_CHECKED, "no test ran, so nothing was checked.")
        : run;
  }

  /** Returns this result for a build that is still running. */
  public BuildResult unfinished() {
    return new BuildResult(options, InterimReports.unfinished(run), jvms, empty);
  }

  /** Deletes the report of an earlier build, which would remain if this one were killed. */
  public static void deleteReport(Path directory) throws BuildException {
    try {
      ReportFolder.delete(directory);
    } catch (IOException e) {
      throw new BuildException("Redflag cannot delete the report in '" + directory + "'", e);
    }
  }

  /** Returns true if no test ran. */
  public boolean isEmpty() {
    return empty;
  }

  /** Returns true if the result does not fail the build. */
  public boolean passes() {
    return verdict() == Verdict.CLEAN;
  }

  private Verdict verdict() {
    return Verdict.of(run, options.policy());
  }

  /** Returns true if a finding or a failed schedule fails the build. */
  public boolean hasBug() {
    return verdict() == Verdict.RACE;
  }

  /** Returns true if the console has a finding to show. */
  public boolean hasFindings() {
    return !text.shown().isEmpty() || !run.openRowRaces().isEmpty();
  }

  /** Returns the races in full that no failing test has printed. */
  public String findings(PrintedRaces printed) {
    return StackClusters.unfolded(text.shown()).stream()
            .filter(printed::tryClaim)
            .map(FindingText::of)
            .collect(Collectors.joining())
        + ResultText.blocks(run.openRowRaces());
  }

  /** Returns the races in brief. */
  public String list() {
    return text.brief();
  }

  /**
   * Returns what to do about the races that fail the build, if there are any.
   *
   * @param baseline the command that writes the baseline
   */
  public String nextSteps(String baseline) {
    return text.nextSteps(baseline);
  }

  /** Returns the remarks and the summary line. Those of a passing build are brief. */
  public String summary() {
    int failed = run.openFailures().size();
    List<Notice> partial =
        run.notices().stream().filter(n -> n.kind() == Notice.Kind.PARTIAL && passes()).toList();
    return FailureText.ofRun(run)
        + RaceSummary.wrap(text.clusters())
        + ((passes() && !options.verbose()) ? "" : text.dependencies())
        + (passes() ? text.noticesWithout(partial) : RaceSummary.wrap(text.notices()))
        + UseReport.text(options.suppressions().uses(run), options.verbose())
        + SharingText.line(run.coverage().sharing(), run.scan())
        + RowText.line(run)
        + text.summary(Plural.of(jvms, "JVM"))
        + (failed == 0 ? "" : ", and " + Plural.of(failed, "failed schedule"))
        + partial.stream().map(notice -> "; " + notice.text()).collect(Collectors.joining())
        + "\n";
  }

  /**
   * Fails if a finding fails the build, or if the tests were not checked.
   *
   * @param races whether findings count; they do not while a baseline is being written
   * @param moduleOnly whether this is one module of several, which need not have a checked class
   */
  public void check(boolean races, boolean moduleOnly) throws BuildException {
    Verdict verdict =
        Verdict.of(
            races ? run : run.withFindings(List.of()).withExploration(null).withRehearsals(null),
            options.policy());
    if (verdict == Verdict.RACE && !run.openFailures().isEmpty()) {
      throw new BuildException(FailureText.ofRun(run).stripTrailing());
    } else if (verdict == Verdict.RACE) {
      Run failing =
          run.withFindings(run.findings().stream().filter(options.policy()::fails).toList());
      throw new BuildException(
          (RaceSummary.of(RaceGroup.of(failing.findings())) + RowText.brief(text.failingRowRaces()))
              .stripTrailing());
    }
    if (verdict == Verdict.INCOMPLETE || (verdict == Verdict.NOTHING_CHECKED && !moduleOnly)) {
      // Each test can have a warning, which would bury the fault.
      List<Notice> others =
          run.notices().stream()
              .filter(n -> verdict == Verdict.INCOMPLETE && n.kind() == Notice.Kind.WARNING)
              .toList();
      throw new BuildException(
          "Redflag could not check the tests:\n" + text.noticesWithout(others).stripTrailing());
    }
  }

  /**
   * Writes the HTML report, JSON, SARIF and JUnit XML, and returns the path of the first page.
   *
   * @param sourceRoots the directories of the sources; those that do not exist are ignored
   * @param project the root project's directory
   */
  public Path writeReport(Path directory, List<Path> sourceRoots, Path project)
      throws BuildException {
    return writeReport(directory, null, Map.of(), sourceRoots, project);
  }

  /** Writes the report, with a command for each result that one of these suites has found. */
  public Path writeReport(
      Path directory, List<Path> sourceRoots, Path project, List<? extends TestSuite> suites)
      throws BuildException {
    Map<String, String> commands = run.results().isEmpty() ? Map.of() : RepeatCommands.of(suites);
    return writeReport(directory, null, commands, sourceRoots, project);
  }

  private Path writeReport(
      Path directory,
      @Nullable Digest digest,
      Map<String, String> commands,
      List<Path> sourceRoots,
      Path project)
      throws BuildException {
    try {
      List<Path> roots = sourceRoots.stream().filter(Files::isDirectory).distinct().toList();
      keepSchedules(run, options);
      ReportFolder.write(
          reportedRun(),
          digest,
          commands,
          options.policy(),
          SourceRoots.of(roots, project),
          directory);
      boolean partial =
          isBlank() || run.notices().stream().anyMatch(n -> n.kind() == Notice.Kind.PARTIAL);
      if (partial && passes()) {
        // Uploading the SARIF file of an unsuccessful execution would fail a job that passed.
        Files.delete(directory.resolve(ReportFolder.SARIF));
      }
      return directory.resolve("index.html");
    } catch (IOException e) {
      throw new BuildException("Redflag cannot write the report to '" + directory + "'", e);
    }
  }

  /** Lets the replay lines of a run outlive the build directory. */
  private static void keepSchedules(Run run, BuildOptions options) {
    Exploration exploration = run.exploration();
    if (exploration != null) {
      Stream<String> ofFailures =
          exploration.failures().stream().flatMap(f -> Stream.ofNullable(f.schedule()));
      ScheduleCopies.keep(
          Stream.concat(ofFailures, exploration.raceSchedules().values().stream())
              .map(Path::of)
              .toList(),
          options.cacheDirectory());
    }
  }

  /** Adds the new findings to the baseline, and returns a sentence that says so. */
  public String extendBaseline() throws BuildException {
    if (isBlank()) {
      throw new BuildException(
          "Redflag has no results for a baseline. Run the tests in the same build.");
    }
    check(false, false);
    Path file = options.baseline();
    try {
      Baseline.extend(file, run.openResults());
    } catch (IOException e) {
      throw new BuildException("Redflag cannot update the baseline '" + file + "'", e);
    }
    return "Redflag: added "
        + Plural.of(run.open() + run.openFailures().size() + run.openRowRaces().size(), "finding")
        + (run.scan() == null ? "" : " and " + Plural.of(run.openCandidates().size(), "candidate"))
        + " to the baseline "
        + file;
  }

  /** Fails if tests ran, but no JVM checked a class. */
  public void requireCheckedClass() throws BuildException {
    if (verdict() == Verdict.NOTHING_CHECKED) {
      check(false, false);
    }
  }
}
