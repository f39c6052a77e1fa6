package dev.redflag.cli.launch;

import dev.redflag.agent.options.Option;
import dev.redflag.cli.status.CommandException;
import dev.redflag.cli.status.ExitStatus;
import dev.redflag.fleet.SitePairName;
import dev.redflag.fleet.StoreAddress;
import dev.redflag.fleet.StoreException;
import dev.redflag.fleet.run.FleetRun;
import dev.redflag.fleet.run.Launcher;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/** Connects {@link FleetRun} to the command line: its options, launches and exit statuses. */
@NullMarked
public final class FleetLauncher implements Launcher<CommandException> {
  /** The options that the store's assignment determines. */
  private static final List<Option> ASSIGNED =
      List.of(
          Option.DETECTOR, Option.MODE, Option.PAIR, Option.PAIRS, Option.ESCAPE, Option.RECORD);

  private static final List<Option> RACECHASER_ONLY =
      List.of(Option.BUDGET, Option.DELAY, Option.SEED);

  private final Map<Option, String> given;

  private FleetLauncher(Map<Option, String> given) {
    this.given = given;
  }

  /**
   * Runs a command as part of a fleet, and returns the launcher's exit status.
   *
   * @param given the options of the command line, which include the store
   * @param environment looks up credentials and settings
   * @param err receives the messages for the user
   */
  public static int run(
      Map<Option, String> given,
      List<String> command,
      UnaryOperator<String> environment,
      PrintStream err)
      throws CommandException, IOException, InterruptedException {
    for (Option option : ASSIGNED) {
      if (given.containsKey(option)) {
        throw CommandException.usage(
            "with option 'store' the store decides what a run does, so option '"
                + option.key()
                + "' cannot be given as well");
      }
    }
    Map<Option, String> options = new EnumMap<>(given);
    String store = options.remove(Option.STORE);
    String program = options.remove(Option.PROGRAM);
    try {
      FleetRun run = new FleetRun(StoreAddress.of(store, environment), command, environment, err);
      return run.run(program, new FleetLauncher(options));
    } catch (StoreException e) {
      throw CommandException.usage(e.getMessage());
    }
  }

  @Override
  public int runUnchecked(List<String> command) throws CommandException, InterruptedException {
    return new Launch(given, command).unwatched();
  }

  @Override
  public int testPairs(List<String> command, List<SitePairName> pairs, Listener listener)
      throws CommandException, IOException, InterruptedException {
    Map<Option, String> options = new EnumMap<>(given);
    options.put(Option.DETECTOR, "racechaser");
    options.put(Option.PAIR, String.join(";", pairs.stream().map(SitePairName::toString).toList()));
    List<Launch.Trial> ended = new ArrayList<>(1);
    int status =
        new Launch(options, command)
            .run(
                trial -> {
                  ended.add(trial);
                  listener.onEnd(resultOf(trial));
                });
    Launch.Trial trial = ended.get(0);
    // The store chose the pair, so it is not the user's mistake if the run does not reach it.
    return status == ExitStatus.NOT_ATTACHED && !trial.jvms().isEmpty() ? trial.status() : status;
  }

  @Override
  public int observe(List<String> command, Path pairs, boolean escape, Listener listener)
      throws CommandException, IOException, InterruptedException {
    Map<Option, String> options = new EnumMap<>(given);
    options.keySet().removeAll(RACECHASER_ONLY);
    options.put(Option.DETECTOR, "caper");
    options.put(Option.PAIRS, pairs.toString());
    options.put(Option.ESCAPE, escape ? "on" : "off");
    return new Launch(options, command).run(trial -> listener.onEnd(resultOf(trial)));
  }

  private static Result resultOf(Launch.Trial trial) {
    return new Result(trial.status(), trial.outcome().runs(), trial.counters());
  }
}
