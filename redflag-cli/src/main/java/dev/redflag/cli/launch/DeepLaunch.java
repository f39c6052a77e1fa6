package dev.redflag.cli.launch;

import dev.redflag.agent.options.AgentFlag;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.OptionReader;
import dev.redflag.agent.options.Options;
import dev.redflag.analysis.run.Digest;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Tool;
import dev.redflag.analysis.run.Verdict;
import dev.redflag.cli.status.CommandException;
import dev.redflag.cli.status.ExitStatus;
import dev.redflag.deep.DeepOptions;
import dev.redflag.deep.DeepRun;
import dev.redflag.report.Version;
import dev.redflag.report.session.InterimReports;
import dev.redflag.report.session.SessionFolder;
import dev.redflag.report.text.RunText;
import dev.redflag.scan.ScanRequest;
import dev.redflag.scan.StaticScan;
import dev.redflag.scan.change.Diff;
import dev.redflag.text.Plural;
import dev.redflag.text.ShellWords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A deep search with a command that runs tests, from its options to its exit status. */
@NullMarked
public final class DeepLaunch {
  private static final String DEFAULT_REPORT = "redflag-report";

  /** The file in the report's directory that gets the output of the repetitions. */
  private static final String LOG = "repetitions.log";

  private final Map<Option, String> given;
  private final List<String> command;
  private final Path agent;
  private final LaunchOptions launch;
  private final DeepOptions options;
  private final DeepRun deep;
  private final @Nullable Diff diff;
  private final Tool tool;
  private List<Path> scanned = List.of();

  /** Checks the options. */
  public DeepLaunch(Map<Option, String> given, List<String> command)
      throws CommandException, OptionException {
    this.given = given;
    this.command = command;
    this.agent = AgentJar.find();
    Map<Option, String> all = OptionReader.read(given, System::getenv);
    all.putIfAbsent(Option.REPORT, DEFAULT_REPORT);
    this.options = DeepOptions.of(all);
    this.launch = LaunchOptions.exactly(options.ordinary());
    Diff change = diffSince(options.since());
    this.diff = change;
    this.deep = new DeepRun(options, change == null ? null : change::baseOf, System.err::println);
    this.tool =
        new Tool(
            Version.text(), launch.options().detector(), System.getProperty("java.vm.version"));
  }

  /** Returns the change in the current directory's repository, or null without a revision. */
  public static @Nullable Diff diffSince(@Nullable String revision) throws CommandException {
    try {
      return revision == null ? null : Diff.since(revision, Path.of(""));
    } catch (IOException e) {
      throw CommandException.usage(String.valueOf(e.getMessage()));
    }
  }

  /** Runs all steps, and returns the exit status of the launcher. */
  public int run() throws CommandException, IOException, InterruptedException, OptionException {
    System.err.println(DeepOptions.INTRODUCTION);
    System.err.println(DeepOptions.firstStep());
    try (diff;
        SessionFolder session = Launch.session(launch.texts())) {
      OptionReader.writeSession(launch.texts(), session.path());
      CommandSuite suite =
          new CommandSuite(session.path(), launch.options().report().resolve(LOG), given, command);
      deep.watch(suite);
      int status;
      try (deep;
          InterimReports interim = new InterimReports(() -> writeInterim(session))) {
        writeInterim(session);
        interim.writeRegularly(() -> writeInterim(session));
        interim.watch(session.path());
        status = runOrdinarily(suite);
        if (status == 0 || deep.hasFailedTest()) {
          deep.execute(this::scan);
        }
      }
      return finish(session, status);
    }
  }

  /** Returns the command's status, but 0 if it only launches tests, and failed tests explain it. */
  private int runOrdinarily(CommandSuite suite)
      throws CommandException, IOException, InterruptedException, OptionException {
    Path session = suite.directory();
    ProcessBuilder builder =
        Command.withAgent(
                BuildToolRun.prepare(command, session),
                AgentFlag.of(AgentFlag.usableJar(agent, session), session))
            .inheritIO();
    Process process;
    try {
      process = builder.start();
    } catch (IOException e) {
      throw Launch.cannotRun(command);
    }
    Signals.forwardTo(deep::stop, process);
    int status = process.waitFor();
    boolean ranBuildTool = BuildToolRun.stopDaemons(session);
    deep.onEnd(suite);
    return (deep.hasFailedTest() && !ranBuildTool) ? 0 : status;
  }

  private Run scan(List<Path> mainCode) throws IOException {
    scanned = mainCode;
    Options chosen = launch.options();
    return StaticScan.run(
        new ScanRequest(
            mainCode,
            List.of(),
            chosen.twins().threadSafe(),
            chosen.includes(),
            chosen.excludes(),
            diff),
        launch.suppressions(),
        Version.text());
  }

  private Run resultsOf(SessionFolder.Outcome ordinary) {
    Run run = ordinary.merged(tool);
    if (ordinary.attached() == 0) {
      run = run.withNotice(Notice.Kind.INCOMPLETE, "the command started no JVM that was checked.");
    }
    return launch.suppressions().applyTo(deep.addTo(run));
  }

  private void writeInterim(SessionFolder session) {
    try {
      ReportFiles.write(
          resultsOf(session.outcome()), launch.options(), ProcessHandle.current().pid());
    } catch (IOException e) {
      // A JVM is replacing its files. The final report reads them again.
    }
  }

  private int finish(SessionFolder session, int commandStatus) throws IOException {
    Options chosen = launch.options();
    FailurePolicy policy = chosen.reporting().policy();
    SessionFolder.Outcome ordinary = session.outcome();
    Run run = resultsOf(ordinary);
    List<String> scan = new ArrayList<>(List.of("redflag", "scan"));
    if (diff != null) {
      scan.add("--since=" + diff.revision());
    }
    scanned.forEach(path -> scan.add(path.toString()));
    Digest answer = deep.answer(run, policy, launch.suppressions()::applyTo, ShellWords.join(scan));
    boolean isWritten = ReportFiles.write(run, answer, chosen, ProcessHandle.current().pid());
    RecentReports.ofUser().save(run);
    Verdict verdict = ordinary.attached() == 0 ? Verdict.NOTHING_CHECKED : Verdict.of(run, policy);
    int status = commandStatus == 0 ? ExitStatus.of(verdict, chosen.exitCode()) : commandStatus;
    String reason = commandStatus == 0 ? verdict.reason(run, policy) : "the command failed";
    if (status == 0 && !isWritten) {
      status = ExitStatus.WRONG_USE;
      reason = LaunchResult.UNWRITTEN;
    }
    System.err.println(
        answer.text()
            + "Redflag report: "
            + chosen.report().resolve("index.html")
            + "\n"
            + new RunText(run, policy).summaryAfter(answer, Plural.of(ordinary.attached(), "JVM"))
            + (status == 0 ? "" : "; exit status " + status + " because " + reason));
    return status;
  }
}
