package dev.redflag.cli.command;

import dev.redflag.agent.options.Frontend;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.OptionReader;
import dev.redflag.agent.options.Options;
import dev.redflag.analysis.suppress.SuppressionException;
import dev.redflag.cli.launch.LaunchOptions;
import dev.redflag.cli.launch.OutputFiles;
import dev.redflag.cli.launch.RunningJvm;
import dev.redflag.cli.launch.Sampled;
import dev.redflag.cli.session.SessionReport;
import dev.redflag.cli.session.SessionReport.Outputs;
import dev.redflag.cli.status.CommandException;
import dev.redflag.cli.status.ExitStatus;
import dev.redflag.production.runtime.datacollider.DataColliderDetector;
import dev.redflag.production.runtime.racechaser.RaceChaserDetector;
import dev.redflag.report.file.OutputKind;
import dev.redflag.report.source.SourceRoots;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;

/** {@code redflag attach}: samples a JVM that runs, or chases a pair in it. */
@Command(
    name = "attach",
    header = "Samples the accesses of a running JVM and reports the races that it observes.",
    description = {
      "The detector is datacollider, or racechaser for one pair of accesses."
          + " The JVM needs no preparation and keeps running. When the time"
          + " is up, all instrumentation is removed. An interrupt ends it early. The JVM must run"
          + " Java 17 or newer and belong to the same user. It warns on the program's standard"
          + " error that class sharing is now limited. JDK 21 and newer also warn that an agent"
          + " was loaded dynamically, unless the JVM was started with"
          + " -XX:+EnableDynamicAgentLoading.",
      ""
    },
    exitCodeList = {
      " 0:the findings were reported",
      "64:usage error, or no such process",
      "65:a file of --aim is damaged",
      "69:cannot attach to the process, it already runs Redflag, or nothing was checked"
    })
final class AttachCommand extends Subcommand {
  /** Those that add nothing to classes that are loaded. */
  private static final List<String> DETECTORS =
      List.of(DataColliderDetector.NAME, RaceChaserDetector.NAME);

  /** The options whose general description names a default or a detector that does not apply. */
  private static final Map<Option, List<String>> OWN_DESCRIPTIONS =
      Map.of(
          Option.DETECTOR,
          List.of(
              "datacollider, or racechaser with --pair.",
              "Default: " + Option.DETECTOR.defaultIn(Frontend.ATTACH)),
          Option.FOR,
          List.of("How long detection runs.", "Default: " + Option.FOR.defaultIn(Frontend.ATTACH)),
          Option.PAIR,
          List.of(
              "For racechaser: the two accesses to test, from the Pair: line of a finding. Separate"
                  + " several pairs with ;.",
              "Default: none"),
          Option.BUDGET,
          List.of("The share of the run time that detection may use.", "Default: 5%%"),
          Option.SEED,
          List.of("The random seed.", "Default: random"));

  @Mixin private SuppressionOptions suppressions;

  @Parameters(index = "0", paramLabel = "PID", description = "The JVM's process id.")
  private long pid;

  /** The command with its options of the option table. */
  static CommandLine commandLine() {
    CommandLine line = new CommandLine(new AttachCommand());
    for (Option option : RunHelp.options(row -> row.isTakenBy(Frontend.ATTACH))) {
      OptionSpec made = RunCommand.option(option);
      List<String> own = OWN_DESCRIPTIONS.get(option);
      line.getCommandSpec()
          .addOption(
              own == null
                  ? made
                  : made.toBuilder().description(own.toArray(String[]::new)).build());
    }
    return line;
  }

  @Override
  public Integer call() throws CommandException, OptionException, SuppressionException {
    Map<Option, String> given = RunCommand.given(spec);
    Option.addDefaults(Frontend.ATTACH, given);
    String detector = given.get(Option.DETECTOR);
    if (!DETECTORS.contains(detector)) {
      throw CommandException.usage(
          "option 'detector' is '"
              + detector
              + "', but a running JVM supports "
              + String.join(" and ", DETECTORS)
              + " only; start it with redflag run for the others");
    }
    if (detector.equals(RaceChaserDetector.NAME)) {
      refuseClasses(given);
    }
    String json = given.remove(Option.JSON);
    if (json != null) {
      OutputFiles.check(json);
      OutputFiles.checkKind(Path.of(json), OutputKind.JSON);
    }
    Map<Option, String> texts = OptionReader.read(given, name -> null);
    texts.computeIfPresent(Option.AIM, (option, files) -> LaunchOptions.toAbsolute(files));
    Options options = Options.of(texts);
    LaunchOptions.checkAim(options.aim());
    try (Sampled sampled = Sampled.begin(new RunningJvm(pid), texts)) {
      spec.commandLine()
          .getErr()
          .println(
              "redflag: "
                  + (options.chase() == null ? "sampling JVM " : "checking the pair in JVM ")
                  + pid
                  + " for "
                  + texts.get(Option.FOR)
                  + ".");
      Path found =
          sampled.await(
              options.chase() == null
                  ? options.collide().forMillis()
                  : options.chase().forMillis());
      for (String note : sampled.notes()) {
        spec.commandLine().getErr().println("redflag: " + note);
      }
      List<String> statistics = sampled.statistics();
      if (!statistics.isEmpty()) {
        spec.commandLine().getErr().println("Redflag statistics:");
        statistics.forEach(line -> spec.commandLine().getErr().println("  " + line));
      }
      int status =
          new SessionReport(
                  List.of(found),
                  new Outputs(
                      null,
                      json == null ? null : Path.of(json),
                      null,
                      null,
                      SourceRoots.of(List.of())),
                  suppressions.sources(),
                  ExitStatus.FINE)
              .of("JVM " + pid)
              .run(spec.commandLine().getOut(), spec.commandLine().getErr());
      return status == ExitStatus.FINE && sampled.checkedNothing()
          ? ExitStatus.NOT_ATTACHED
          : status;
    }
  }

  /** A pair says itself in which classes it is. */
  private static void refuseClasses(Map<Option, String> given) throws CommandException {
    for (Option option : List.of(Option.INCLUDES, Option.EXCLUDES)) {
      if (given.containsKey(option)) {
        throw CommandException.usage(
            "option '"
                + option.key()
                + "' has no meaning for the detector 'racechaser', whose pair already names"
                + " its classes; remove it");
      }
    }
  }
}
