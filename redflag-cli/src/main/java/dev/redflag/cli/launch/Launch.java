package dev.redflag.cli.launch;

import dev.redflag.agent.options.AgentFlag;
import dev.redflag.agent.options.ClassArchiveFlags;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.OptionReader;
import dev.redflag.agent.options.Options;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Tool;
import dev.redflag.analysis.run.Verdict;
import dev.redflag.cli.status.CommandException;
import dev.redflag.cli.status.ExitStatus;
import dev.redflag.deep.SelectedRun;
import dev.redflag.deep.SelectedSteps;
import dev.redflag.report.Version;
import dev.redflag.report.session.InterimReports;
import dev.redflag.report.session.SessionFolder;
import dev.redflag.report.session.SessionFolder.Outcome;
import dev.redflag.report.text.Colors;
import dev.redflag.report.text.RunText;
import dev.redflag.report.text.UseReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** One run of a command under Redflag, from its options to its exit status. */
public final class Launch {
  /** What takes the place of a detector where there is none. */
  private static final String UNWATCHED = "none";

  private final Map<Option, String> given;
  private final List<String> command;

  /**
   * @param given the options of the command line
   * @param command the command to run
   */
  public Launch(Map<Option, String> given, List<String> command) {
    this.given = given;
    this.command = command;
  }

  /** Runs the command; returns the exit status of the launcher. */
  public int run() throws CommandException, IOException, InterruptedException {
    return run(trial -> {}, true);
  }

  /** Looks at what a run of the command left, before the report is made. */
  @FunctionalInterface
  public interface Observer {
    /** The command has ended. */
    void ended(Trial trial) throws IOException;
  }

  /** Runs the command for an observer; returns the exit status of the launcher. */
  public int run(Observer observer) throws CommandException, IOException, InterruptedException {
    return run(observer, false);
  }

  /**
   * Runs the command.
   *
   * @param mustCheck whether a run that checked nothing fails; a fleet's run need not reach its
   *     pair
   */
  private int run(Observer observer, boolean mustCheck)
      throws CommandException, IOException, InterruptedException {
    Path agent = AgentJar.find();
    LaunchOptions options = LaunchOptions.of(given);
    if (given.containsKey(Option.SOURCE_ROOT) && options.options().report() == null) {
      System.err.println(
          "Redflag: option 'source-root' had no effect, because only the option report uses it.");
    }
    try {
      return run(agent, options, SelectedSteps.of(options.texts(), 0), observer, mustCheck);
    } catch (OptionException e) {
      throw CommandException.usage(e.getMessage());
    }
  }

  /** Runs the command, and then the steps that repeat its tests, if there are any. */
  private int run(
      Path agent, LaunchOptions options, SelectedSteps steps, Observer observer, boolean mustCheck)
      throws CommandException, IOException, InterruptedException, OptionException {
    try (SessionFolder session = session(steps == null ? options.texts() : steps.ordinary());
        SelectedRun selected =
            steps == null
                ? null
                : new SelectedRun(
                    steps,
                    session.path(),
                    false,
                    System.err::println,
                    options.suppressions()::applyTo)) {
      Process process;
      Trial trial;
      try (InterimReports interim = new InterimReports(() -> writeInterim(options, session))) {
        if (selected != null) {
          writeInterim(options, session); // It replaces the reports of an earlier run.
        }
        interim.watch(session.path());
        process = ended(agent, session, selected == null ? () -> {} : selected::stop);
        trial = trial(process, session);
        if (selected != null) {
          selected.execute(0, 0);
        }
      }
      observer.ended(trial);
      return finish(options, trial, session.path(), process.pid(), mustCheck);
    }
  }

  private static void writeInterim(LaunchOptions launch, SessionFolder session) {
    Options options = launch.options();
    String json = options.json();
    if (json != null
        && (json.contains("%p")
            || (Files.exists(Path.of(json))
                && !Files.isRegularFile(Path.of(json), LinkOption.NOFOLLOW_LINKS)))) {
      return; // Its name is not known yet, or it is a stream that must get one report.
    }
    try {
      Tool tool =
          new Tool(Version.text(), options.detector(), System.getProperty("java.vm.version"));
      Run run =
          SelectedRun.addTo(
              session.outcome().suppressing(launch.suppressions()).merged(tool), session.path());
      ReportFiles.write(InterimReports.unfinished(run), options, 0);
    } catch (IOException e) {
      // A JVM is replacing its files. The final report reads them again.
    }
  }

  /** The folder that is shared with the JVMs, with the options in it. */
  static SessionFolder session(Map<Option, String> texts) throws CommandException, IOException {
    SessionFolder made = null;
    try {
      made = SessionFolder.create();
      OptionReader.writeSession(texts, made.path());
      return made;
    } catch (IOException e) {
      if (made != null) {
        made.close();
      }
      throw CommandException.ofTemporaryFolder(e);
    }
  }

  /** Runs the command to its end. */
  private Process ended(Path agent, SessionFolder session, Runnable onSignal)
      throws CommandException, IOException, InterruptedException {
    List<Process> jobs = new ArrayList<>();
    for (int left = Integer.parseInt(given.getOrDefault(Option.JOBS, "1")); left > 0; left--) {
      jobs.add(start(agent, session));
    }
    Signals.forwardTo(onSignal, jobs.toArray(new Process[0]));
    Process decisive = jobs.get(0);
    for (Process job : jobs) {
      decisive = job.waitFor() == 0 ? decisive : job;
    }
    return decisive;
  }

  private static Trial trial(Process ended, SessionFolder session)
      throws CommandException, IOException, InterruptedException {
    boolean buildTool = BuildToolRun.stopDaemons(session.path());
    Outcome outcome = outcome(session);
    return new Trial(ended.exitValue(), session.jvms(), outcome, session.counters(), buildTool);
  }

  /**
   * Runs the command without Redflag, and writes reports that have no findings where any are asked
   * for.
   *
   * @return the exit status of the launcher
   */
  public int unwatched() throws CommandException, InterruptedException {
    Options options = LaunchOptions.withoutDetector(given).options();
    Process process;
    try {
      process = ProgramEnvironment.builder(command).inheritIO().start();
    } catch (IOException e) {
      throw cannotRun(command);
    }
    Signals.forwardTo(process);
    int status = process.waitFor();
    if (options.json() != null || options.report() != null) {
      System.err.println("redflag: this run was not checked, so its report has no findings.");
    }
    if (options.session() != null) {
      System.err.println("redflag: this run was not checked, so it writes no session file.");
    }
    Run nothing =
        Run.merge(
            List.of(), new Tool(Version.text(), UNWATCHED, System.getProperty("java.vm.version")));
    boolean written =
        ReportFiles.write(
            nothing.withNotice(Notice.Kind.PARTIAL, "this run was not checked."),
            options,
            process.pid());
    return status == 0 && !written ? ExitStatus.WRONG_USE : status;
  }

  static CommandException cannotRun(List<String> command) {
    return CommandException.usage("cannot run '" + command.get(0) + "'; check its name and path");
  }

  /**
   * What a run of the command left.
   *
   * @param status its exit status
   * @param jvms the JVMs that were attached to
   * @param outcome what they found
   * @param counters the detectors' counters that were handed over, of all JVMs together
   * @param buildTool whether the command ran Maven or Gradle
   */
  public record Trial(
      int status,
      List<SessionFolder.Jvm> jvms,
      Outcome outcome,
      Map<String, Long> counters,
      boolean buildTool) {}

  /**
   * What an attempt at a command left.
   *
   * @param costs what costs most
   */
  record Attempt(Trial trial, Costs costs) {}

  /** Runs the command, for a look at which JVMs are attached to; reports nothing itself. */
  Attempt attempt() throws CommandException, IOException, InterruptedException {
    Path agent = AgentJar.find();
    try (SessionFolder session = session(LaunchOptions.of(given).texts())) {
      session.wantCosts();
      Process process = ended(agent, session, () -> {});
      return new Attempt(trial(process, session), Costs.read(session.costs()));
    }
  }

  private Process start(Path agent, SessionFolder session) throws CommandException {
    String refusal = ClassArchiveFlags.refusal(command, System.getenv());
    if (refusal != null) {
      throw CommandException.usage(refusal);
    }
    ProcessBuilder builder;
    try {
      String flag = AgentFlag.of(AgentFlag.usableJar(agent, session.path()), session.path());
      builder = Command.withAgent(BuildToolRun.prepare(command, session.path()), flag);
    } catch (IOException e) {
      throw CommandException.ofTemporaryFolder(e);
    }
    try {
      return builder.inheritIO().start();
    } catch (IOException e) {
      throw cannotRun(command);
    }
  }

  private static Outcome outcome(SessionFolder session) throws CommandException {
    try {
      return session.outcome();
    } catch (IOException e) {
      throw new CommandException(ExitStatus.CORRUPT, e.getMessage());
    }
  }

  private int finish(LaunchOptions launch, Trial trial, Path session, long pid, boolean mustCheck)
      throws CommandException, IOException {
    Options options = launch.options();
    Outcome outcome = trial.outcome().suppressing(launch.suppressions());
    Run run =
        outcome.merged(
            new Tool(Version.text(), options.detector(), System.getProperty("java.vm.version")));
    if (outcome.attached() == 0) {
      run = run.withNotice(Notice.Kind.NOTHING_CHECKED, whyNoJvm(trial) + ".");
    } else {
      run = SelectedRun.addTo(run, session);
    }
    if (trial.buildTool() && trial.status() != 0 && outcome.attached() > 0) {
      run =
          run.withNotice(Notice.Kind.PARTIAL, "the build failed, so some tests may not have run.");
    }
    boolean written =
        ReportFiles.write(run, null, new ReplayCommand(given, command).ofTests(run), options, pid);
    RecentReports.ofUser().save(run);
    if (outcome.attached() == 0) {
      boolean buildFailed = trial.buildTool() && trial.status() != 0;
      throw new CommandException(
          buildFailed ? trial.status() : ExitStatus.NOT_ATTACHED, whyNoJvm(trial));
    }
    Verdict verdict = Verdict.of(run, options.reporting().policy());
    if (verdict == Verdict.NOTHING_CHECKED && !mustCheck) {
      verdict = Verdict.CLEAN;
    }
    if (!options.reporting().quiet()) {
      RunText unreported =
          new RunText(run.withFindings(outcome.unreported()), options.reporting().policy());
      System.err.print(Colors.forStandardError(unreported.blocks()));
    }
    LaunchResult result =
        new LaunchResult(options, run, verdict, outcome.attached(), trial.status(), written);
    System.err.print(
        result.text(
            UseReport.text(launch.suppressions().uses(run), options.verbose()),
            new ReplayCommand(given, command)));
    return result.status();
  }

  private String whyNoJvm(Trial trial) {
    String ended =
        "'" + PrintedCommand.description(command) + "' ended with status " + trial.status();
    return trial.buildTool()
        ? "no test JVM was checked: "
            + ended
            + " without starting one. The tests were skipped or up to date, or ran inside the build tool (see --check-build-tool)"
        : "no JVM was checked: " + ended + " without starting a JVM that loads the agent";
  }
}
