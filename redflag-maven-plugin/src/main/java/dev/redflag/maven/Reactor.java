package dev.redflag.maven;

import dev.redflag.build.BuildException;
import dev.redflag.build.BuildOptions;
import dev.redflag.build.BuildResult;
import dev.redflag.build.DeepBuild;
import dev.redflag.build.StepsOfBuild;
import dev.redflag.build.TestRun;
import dev.redflag.report.session.InterimReports;
import dev.redflag.report.session.PrintedRaces;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.model.Plugin;
import org.apache.maven.plugin.logging.Log;
import org.apache.maven.project.MavenProject;
import org.jspecify.annotations.Nullable;

/**
 * The results of all modules of one Maven build. The report is written when the build ends, because
 * a failing test ends the build before any later goal runs. Safe for use by several threads.
 */
final class Reactor {
  private static final String PLUGIN = "dev.redflag:redflag-maven-plugin";

  private final MavenSession session;
  private final Log log;
  private final InterimReports interim = new InterimReports(this::writeInterim);
  private final PreparedRuns preparedRuns = new PreparedRuns();
  private final StepsOfBuild steps;
  private final TestExecutions executions;
  private final ScannedModules scanned;

  /** The build directories whose results of earlier builds were removed. */
  private final Set<String> prepared = new HashSet<>();

  private final Set<String> checked = new HashSet<>();
  private final Set<String> skipped = new HashSet<>();
  private @Nullable BuildOptions options;
  private @Nullable DeepBuild deep;
  private boolean hasReported;

  private Reactor(MavenSession session, Log log) {
    this.session = session;
    this.log = log;
    this.scanned = new ScannedModules(session, log);
    this.steps = new StepsOfBuild(log::info);
    this.executions = new TestExecutions(log, interim, preparedRuns, steps);
  }

  /** Returns the state of a build, and starts to listen to the build on the first call. */
  static synchronized Reactor of(MavenSession session, Log log) {
    if (session.getRepositorySession().getData().get(Reactor.class) instanceof Reactor known) {
      return known;
    }
    Reactor reactor = new Reactor(session, log);
    session.getRepositorySession().getData().set(Reactor.class, reactor);
    BuildEvents.listen(session, reactor.executions, reactor::onEnd);
    return reactor;
  }

  ScannedModules scanned() {
    return scanned;
  }

  PreparedRuns preparedRuns() {
    return preparedRuns;
  }

  TestExecutions executions() {
    return executions;
  }

  StepsOfBuild steps() {
    return steps;
  }

  /** Repeats the tests that other plugins than Surefire and Failsafe have run in a module. */
  void repeatOtherTests(MavenProject module) throws BuildException {
    steps.repeat(runOf(module, "other"), 0);
  }

  /** Returns true if the command line asks for the goal {@code baseline}. */
  boolean writesBaseline() {
    return isRequested("baseline");
  }

  /** Returns true if the command line names a goal of this plugin. */
  boolean isRequested(String goal) {
    return new Goals(session.getGoals()).has(goal);
  }

  /**
   * Records that a module's check has run or was skipped. After the last module, fails the build if
   * no class was checked, which is not known earlier.
   *
   * @param own the module's options, or null if it is skipped
   */
  synchronized void moduleDone(MavenProject module, @Nullable BuildOptions own)
      throws BuildException {
    BuildOptions chosen = own == null ? options : own;
    boolean isLast = isLastToCheck(module);
    scanned.addChecked(module, own, isLast);
    if (isLast && chosen != null) {
      result(chosen).check(false, false);
    }
  }

  private boolean isLastToCheck(MavenProject module) {
    checked.add(module.getId());
    boolean fromPom = hasGoal(module, "check");
    return session.getProjects().stream()
        .filter(other -> !fromPom || hasGoal(other, "check"))
        .allMatch(other -> checked.contains(other.getId()));
  }

  static boolean hasGoal(MavenProject module, String goal) {
    Plugin plugin = module.getPlugin(PLUGIN);
    return plugin != null
        && plugin.getExecutions().stream()
            .anyMatch(execution -> execution.getGoals().contains(goal));
  }

  /** Makes the build end with a report. The options of the first caller apply to the report. */
  void reportWith(BuildOptions chosen) throws BuildException {
    synchronized (this) {
      if (options != null) {
        return;
      }
      deep = chosen.deep() == null ? null : new DeepBuild(chosen, log::info);
      options = chosen;
      if (deep == null) {
        return;
      }
      executions.addTo(deep);
    }
    interim.writeRegularly(this::finish); // Its thread asks for this object's monitor.
  }

  /** Returns the deep search, if the command line asks for one. */
  synchronized @Nullable DeepBuild deep() {
    return deep;
  }

  /** Removes a module's results of earlier builds. Only the first call for a module does that. */
  synchronized void prepare(MavenProject module) throws BuildException {
    if (prepared.add(module.getBuild().getDirectory())) {
      List<TestRun> stale = new ArrayList<>(runsOf(module));
      if (prepared.size() == 1) {
        stale.add(sharedRun(session));
        BuildResult.deleteReport(outputOf(Modules.top(session)));
      }
      for (TestRun run : stale) {
        try {
          run.clear();
        } catch (IOException e) {
          throw new BuildException("Redflag cannot delete '" + run.directory() + "'", e);
        }
      }
    }
  }

  /** Returns a module's directory for Redflag, {@code target/redflag}. */
  static Path outputOf(MavenProject module) {
    return Path.of(module.getBuild().getDirectory(), "redflag");
  }

  /** Returns the directory that all test JVMs of the build share. */
  static TestRun sharedRun(MavenSession session) {
    return new TestRun(outputOf(Modules.top(session)).resolve("printed"));
  }

  /** Records that a module is left out on purpose, so that the report is complete without it. */
  synchronized void skip(MavenProject module) {
    skipped.add(module.getId());
  }

  /** Returns the modules that use the plugin, and whose tests did not all run in this build. */
  private List<String> uncheckedModules() throws BuildException {
    boolean fromPom =
        Modules.all(session).stream().anyMatch(module -> module.getPlugin(PLUGIN) != null);
    boolean filtered =
        Stream.of("test", "it.test").anyMatch(session.getUserProperties()::containsKey);
    List<String> names = new ArrayList<>();
    for (MavenProject module : Modules.all(session)) {
      boolean expected =
          Modules.hasTests(module)
              && !skipped.contains(module.getId())
              && (!fromPom || module.getPlugin(PLUGIN) != null);
      boolean ran = prepared.isEmpty() ? !runsOf(module).isEmpty() : executions.ranAll(module);
      if (expected && (filtered || !ran)) {
        names.add(module.getArtifactId());
      }
    }
    return names;
  }

  static TestRun runOf(MavenProject module, String name) {
    return new TestRun(outputOf(module).resolve("runs").resolve(name));
  }

  static List<TestRun> runsOf(MavenProject module) throws BuildException {
    try {
      return TestRun.in(outputOf(module).resolve("runs"));
    } catch (IOException e) {
      throw new BuildException("Redflag cannot read '" + outputOf(module) + "'", e);
    }
  }

  /**
   * Returns the results of all modules. If this build runs tests, then modules that it has not
   * reached are left out, because their results are from an earlier build. A scan alone leaves out
   * all earlier results, so that it neither repeats them nor adds them to a baseline.
   */
  synchronized BuildResult result(BuildOptions chosen) throws BuildException {
    List<TestRun> runs = new ArrayList<>();
    boolean readsEarlier =
        prepared.isEmpty()
            && (!isRequested("scan") || isRequested("check") || isRequested("report"));
    for (MavenProject module : session.getProjects()) {
      if (readsEarlier || prepared.contains(module.getBuild().getDirectory())) {
        runs.addAll(runsOf(module));
      }
    }
    return BuildResult.of(runs, chosen)
        .without(uncheckedModules())
        .with(scanned.result())
        .withSteps(deep);
  }

  /** Writes the report of all modules into the top-level project, and returns its first page. */
  synchronized Path writeReport(BuildResult result) throws BuildException {
    List<MavenSuite> suites = new ArrayList<>();
    for (MavenProject module : session.getProjects()) {
      for (TestRun run : runsOf(module)) {
        boolean isFailsafe = String.valueOf(run.directory().getFileName()).contains("failsafe");
        TestExecutions.Runner runner =
            isFailsafe ? TestExecutions.Runner.FAILSAFE : TestExecutions.Runner.SUREFIRE;
        suites.add(new MavenSuite(session, module, runner, run.directory()));
      }
    }
    return result.writeReport(
        outputOf(Modules.top(session)), sourceRoots(), rootDirectory(), suites);
  }

  private List<Path> sourceRoots() {
    List<Path> roots = new ArrayList<>();
    // A race may lie in a module that this build does not select. The selected ones come first.
    for (MavenProject module :
        Stream.concat(session.getProjects().stream(), session.getAllProjects().stream())
            .distinct()
            .toList()) {
      module.getCompileSourceRoots().forEach(root -> roots.add(Path.of(root)));
      module.getTestCompileSourceRoots().forEach(root -> roots.add(Path.of(root)));
    }
    // The Kotlin, Groovy and Scala plugins do not always register their directories.
    session.getProjects().forEach(module -> roots.add(module.getBasedir().toPath().resolve("src")));
    roots.add(Modules.top(session).getBasedir().toPath());
    return roots;
  }

  private Path rootDirectory() {
    List<Path> enclosing = Settings.directories(Modules.top(session));
    return enclosing.get(enclosing.size() - 1);
  }

  private synchronized void writeInterim() {
    try {
      if (options != null) {
        result(options)
            .unfinished()
            .writeReport(outputOf(Modules.top(session)), sourceRoots(), rootDirectory());
      }
    } catch (BuildException e) {
      log.debug("Redflag cannot write an interim report: " + e.getMessage());
    }
  }

  private void onEnd() {
    try (steps) {
      for (TestRun run : steps.waiting()) {
        steps.repeat(run, 0);
      }
    } catch (BuildException e) {
      log.error(String.valueOf(e.getMessage()));
    }
    finish();
  }

  private void finish() {
    interim.close();
    report();
  }

  private synchronized void report() {
    if (options == null || hasReported) {
      return;
    }
    hasReported = true;
    try {
      if (deep != null) {
        reportDeep(deep, options);
        return;
      }
      scanned.finish();
      if (options.failsOnCandidates()
          && scanned.result() == null
          && !session.getResult().hasExceptions()) {
        log.warn(
            "Redflag: failOnCandidates had no effect, because the build reached neither the goal redflag:check nor redflag:scan.");
      }
      BuildResult result = result(options);
      Path page = writeReport(result);
      if (result.isEmpty()) {
        log.info(result.withoutTests(page));
        return;
      }
      String findings =
          writesBaseline()
              ? result.list()
              : result.findings(new PrintedRaces(sharedRun(session).directory()))
                  + result.list()
                  + result.nextSteps(MavenCommands.baseline(session));
      log.info("");
      boolean accepted = writesBaseline() && !session.getResult().hasExceptions();
      if (accepted && result.hasFindings()) {
        log.info("Redflag: the baseline now covers these findings, so later builds ignore them:");
      }
      boolean quiet = accepted || (result.passes() && !result.hasFindings());
      (findings + result.summary()).lines().forEach(quiet ? log::info : log::warn);
      log.info("Redflag report: " + page);
      if (!result.passes() && !writesBaseline() && !session.getResult().hasExceptions()) {
        log.warn(
            "The build passed only because it did not reach the goal redflag:check. Run mvn verify.");
      }
    } catch (BuildException e) {
      log.error(String.valueOf(e.getMessage()));
    }
  }

  private void reportDeep(DeepBuild search, BuildOptions chosen) throws BuildException {
    search.close();
    BuildResult result = result(chosen);
    Path directory = outputOf(Modules.top(session));
    boolean passes = result.passes() || writesBaseline();
    result
        .writeAnswer(search, MavenCommands.scan(session), directory, sourceRoots(), rootDirectory())
        .lines()
        .forEach(passes ? log::info : log::warn);
    log.info("Redflag report: " + directory.resolve(DeepBuild.KEPT).resolve("index.html"));
  }
}
