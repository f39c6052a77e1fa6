package dev.redflag.cli.command;

import dev.redflag.cli.replay.StdCopy;
import dev.redflag.cli.replay.TraceReplay;
import dev.redflag.cli.status.CommandException;
import dev.redflag.detectors.DetectorCatalog;
import java.nio.file.Path;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code redflag replay}: looks for races in a recorded run. */
@Command(
    name = "replay",
    header = "Looks for races in a run that was recorded.",
    description = {
      "The trace comes from redflag run --record or is a text file in STD format. Findings"
          + " are printed to standard error as they occur, followed by a summary.",
      ""
    },
    synopsisHeading = "",
    customSynopsis = "Usage: redflag replay [OPTIONS] TRACE",
    exitCodeList = {
      " 0:no race was found, or the trace was written as STD",
      "66:a race was found (see --exit-code)",
      "64:usage error, or an event that STD cannot express",
      "65:the trace is damaged or cut off; what came before was replayed"
    })
final class ReplayCommand extends Subcommand {

  @Option(
      names = "--detector",
      paramLabel = "NAME",
      description = {
        "The algorithm that looks for races; shb and wcp exist only here.",
        "Default: ${DEFAULT-VALUE}"
      },
      defaultValue = DetectorCatalog.DEFAULT)
  private String detector;

  @Option(
      names = "--pair",
      paramLabel = "S1,S2",
      description =
          "For the detectors litehb and fullhb: the two accesses to check, as in the Pair:"
              + " line of a finding.")
  private String pair;

  @Option(
      names = "--predict",
      description = "Also report the races that another schedule of this run would show.")
  private boolean predict;

  @Option(names = "--deadlocks", description = "Also report lock-order inversions.")
  private boolean deadlocks;

  @Option(
      names = "--json",
      paramLabel = "FILE",
      description = "Write the findings to this file as JSON.")
  private Path json;

  @Mixin private SuppressionOptions suppressions;

  @Option(
      names = "--exit-code",
      paramLabel = "N",
      description = {
        "Exit status if a race is neither suppressed nor known.",
        "Default: ${DEFAULT-VALUE}"
      },
      defaultValue = "66")
  private int exitCode;

  @Option(names = "--stats", description = "Print the detector's counters at the end.")
  private boolean stats;

  @Option(
      names = "--to-std",
      paramLabel = "OUT",
      description = "Convert the trace to STD format in this file instead of looking for races.")
  private Path std;

  @Option(
      names = "--lossy",
      description =
          "With --to-std, write events that STD lacks as lock operations. This adds no false"
              + " races but may hide real ones. Without it, such events are an error.")
  private boolean lossy;

  @Parameters(paramLabel = "TRACE", description = "The trace, binary or STD.")
  private Path trace;

  @Override
  public Integer call() throws CommandException {
    if (std != null) {
      return new StdCopy(trace, std, lossy).run();
    }
    if (lossy) {
      throw CommandException.usage("option '--lossy' requires '--to-std'");
    }
    return new TraceReplay(
            trace,
            new TraceReplay.Settings(
                detector.toLowerCase(Locale.ROOT),
                pair,
                json,
                suppressions.sources(),
                stats,
                exitCode,
                predict,
                deadlocks),
            spec.commandLine().getErr())
        .run();
  }
}
