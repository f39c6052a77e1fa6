package dev.redflag.cli.launch;

import dev.redflag.agent.options.AgentFlag;
import dev.redflag.agent.options.Option;
import dev.redflag.analysis.file.ProcessTree;
import dev.redflag.analysis.file.ShutdownHook;
import dev.redflag.analysis.finding.Evidence;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.cli.status.CommandException;
import dev.redflag.cli.status.ExitStatus;
import dev.redflag.predict.SteeringPlan;
import dev.redflag.predict.SteeringResult;
import dev.redflag.report.session.SessionFolder;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One run of a command for {@code redflag confirm}. Its output is captured, and its processes are
 * killed if they deadlock or exceed the time limit.
 *
 * @param ended whether the command ended by itself
 * @param failures the failures that its output names
 * @param met whether the steered threads were at their points at the same time
 * @param result what the scheduler made of the plan, if it could control the program
 * @param findings what its JVMs found
 */
@NullMarked
public record SteeredRun(
    boolean ended,
    int status,
    Set<String> failures,
    boolean met,
    @Nullable SteeringResult result,
    List<Finding> findings) {
  private static final long POLL_MILLIS = 200;
  private static final long KILL_SECONDS = 10;

  /**
   * The program must end as it would without Redflag, and every access must be checked in place.
   */
  private static final Map<Option, String> OPTIONS =
      Map.of(
          Option.DETECTOR,
          "fasttrack",
          Option.MODE,
          "precise",
          Option.DEADLOCKS,
          "true",
          Option.PREDICT,
          "false",
          Option.PRUNE,
          "off",
          Option.QUIET,
          "true",
          Option.FAIL_TESTS,
          "false",
          Option.HALT_ON_RACE,
          "false",
          Option.NO_SHIPPED_SUPPRESSIONS,
          "true");

  /**
   * Runs a command.
   *
   * @param plan what to force; null for a run without steering
   * @param failureIn returns the failure that a line of output reports, or null
   */
  public static SteeredRun of(
      List<String> command,
      @Nullable SteeringPlan plan,
      Duration limit,
      Function<String, @Nullable String> failureIn)
      throws CommandException, IOException, InterruptedException {
    Map<Option, String> options = LaunchOptions.of(OPTIONS).texts();
    options
        .keySet()
        .removeAll(
            List.of(
                Option.SUPPRESSIONS,
                Option.BASELINE,
                Option.SESSION,
                Option.RECORD,
                Option.EXPLORE,
                Option.REPLAY));
    if (plan != null && plan.scheduled()) {
      options.putAll(ExploredCommand.options(command));
    }
    try (SessionFolder session = Launch.session(options)) {
      if (plan != null) {
        plan.write(session.path());
      }
      Path output = session.path().resolve("output.log");
      Process process = start(command, session.path(), output);
      ShutdownHook killer =
          new ShutdownHook("redflag-confirm-cleanup", () -> kill(process.toHandle()));
      boolean ended;
      try {
        ended = await(process, session, limit);
      } finally {
        kill(process.toHandle());
        killer.close();
      }
      BuildToolRun.stopDaemons(session.path());
      SessionFolder.Outcome outcome = session.outcome();
      if (outcome.attached() == 0) {
        throw new CommandException(
            ExitStatus.NOT_ATTACHED,
            "no JVM was checked: '"
                + PrintedCommand.description(command)
                + "' started no JVM that loads the agent");
      }
      if (ended
          && outcome.silent() == 0
          && outcome.runs().stream().allMatch(run -> run.coverage().classes() == 0)) {
        throw new CommandException(
            ExitStatus.NOT_ATTACHED,
            "no class was checked: '"
                + PrintedCommand.description(command)
                + "' ended with status "
                + process.exitValue()
                + " without loading a class of the program");
      }
      return new SteeredRun(
          ended,
          ended ? process.exitValue() : -1,
          failures(output, failureIn),
          SteeringPlan.hasMet(session.path()),
          SteeringResult.read(session.path()),
          findings(outcome));
    }
  }

  private static Process start(List<String> command, Path directory, Path output)
      throws CommandException, IOException {
    String flag = AgentFlag.of(AgentFlag.usableJar(AgentJar.find(), directory), directory);
    ProcessBuilder builder = Command.withAgent(BuildToolRun.prepare(command, directory), flag);
    Process process;
    try {
      process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    } catch (IOException e) {
      throw Launch.cannotRun(command);
    }
    process.getOutputStream().close();
    return process;
  }

  /** Waits for the command to end. Returns false at a deadlock, or at the time limit. */
  private static boolean await(Process process, SessionFolder session, Duration limit)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    Set<ProcessHandle> descendants = new HashSet<>(); // one may outlive its parent
    try {
      while (!process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
        process.descendants().forEach(descendants::add);
        if (System.nanoTime() - start > limit.toNanos()
            || findings(session.outcome()).stream().anyMatch(f -> Evidence.of(f).occurred())) {
          return false;
        }
      }
      return true;
    } finally {
      descendants.forEach(SteeredRun::kill);
    }
  }

  private static List<Finding> findings(SessionFolder.Outcome outcome) {
    return outcome.runs().stream().flatMap(run -> run.findings().stream()).toList();
  }

  private static void kill(ProcessHandle root) {
    for (ProcessHandle process : ProcessTree.kill(root)) {
      process.onExit().completeOnTimeout(process, KILL_SECONDS, TimeUnit.SECONDS).join();
    }
  }

  private static Set<String> failures(Path output, Function<String, @Nullable String> failureIn)
      throws IOException {
    try (BufferedReader in = Files.newBufferedReader(output, StandardCharsets.ISO_8859_1)) {
      return in.lines().map(failureIn).filter(Objects::nonNull).collect(Collectors.toSet());
    }
  }
}
