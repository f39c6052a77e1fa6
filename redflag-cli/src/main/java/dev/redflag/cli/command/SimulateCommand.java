package dev.redflag.cli.command;

import dev.redflag.cli.status.CommandException;
import dev.redflag.cli.status.ExitStatus;
import dev.redflag.fleet.StoreException;
import dev.redflag.fleet.simulation.Latencies;
import dev.redflag.fleet.simulation.Simulation;
import dev.redflag.text.Plural;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code redflag fleet simulate}: what a store bears. */
@Command(
    name = "simulate",
    sortOptions = false,
    header = "Load-tests an empty store with simulated JVMs.",
    description = {
      "Each simulated JVM repeatedly requests a task and reports a result without running a"
          + " program, which is the highest load that a fleet can cause. The simulated runs stay"
          + " in the store.",
      ""
    },
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      " 0:success",
      "64:usage error",
      "65:the store is damaged, too new, or not a Redflag store",
      "69:the store is unavailable"
    })
final class SimulateCommand implements Callable<Integer> {
  private static final double MEGA = 1e6;
  private static final long MOST_JVMS = 10_000;
  private static final long MOST = 10_000_000;

  @Spec private CommandSpec spec;

  @Mixin private FleetCommand.StoreOption in;

  @Option(
      names = "--jvms",
      paramLabel = "N",
      defaultValue = "100",
      description = "Number of concurrent JVMs. Default: 100")
  private int jvms;

  @Option(
      names = "--runs",
      paramLabel = "N",
      defaultValue = "2000",
      description = "Total number of runs. Default: 2000")
  private int runs;

  @Option(
      names = "--pairs",
      paramLabel = "N",
      defaultValue = "1000",
      description = "Number of pairs, rounded up to a multiple of 26. Default: 1000")
  private int pairs;

  @Option(
      names = "--races",
      paramLabel = "N",
      defaultValue = "10",
      description = "Number of pairs that are races. Default: 10")
  private int races;

  @Option(
      names = "--luck",
      paramLabel = "SHARE",
      defaultValue = "0.3",
      description = "Probability that a run proves the race that it checks. Default: 0.3")
  private double luck;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description = "Random seed. Default: 1")
  private long seed;

  @Override
  public Integer call() throws CommandException, StoreException {
    check("jvms", jvms, 1, MOST_JVMS);
    check("runs", runs, 1, MOST);
    check("pairs", pairs, 1, MOST);
    check("races", races, 0, Simulation.Settings.mostRaces(pairs));
    if (!(luck >= 0 && luck <= 1)) {
      throw CommandException.usage("--luck is " + luck + ", but must be from 0 to 1");
    }
    Simulation.Settings settings = new Simulation.Settings(jvms, runs, pairs, races, luck, seed);
    print(new Simulation(in.address(), settings).run());
    return ExitStatus.FINE;
  }

  private static void check(String name, long value, long least, long most)
      throws CommandException {
    if (value < least || value > most) {
      throw CommandException.usage(
          "--" + name + " is " + value + ", but must be from " + least + " to " + most);
    }
  }

  private void print(Simulation.Result of) {
    double rate = (of.observed() + of.chased()) / of.seconds();
    line("%,d run{s}, %,d JVM{s} at a time: %,.1f s", runs, jvms, of.seconds());
    line(
        "  %,d observed, %,d chased one of %,d pairs, %,d failed",
        of.observed(), of.chased(), of.pairs(), of.failed());
    if (of.trouble() != null) {
      line("  %,d got no answer, %,d reported later", of.unanswered(), of.deferred());
      line("  the last failure: %s", of.trouble());
    }
    line(
        "  %,.0f runs per second, %,.1f million per day",
        rate, rate * TimeUnit.DAYS.toSeconds(1) / MEGA);
    line("  %s", times("requesting work", of.asking()));
    line("  %s", times("storing a result", of.telling()));
    List<Integer> proved = of.proved();
    line(
        "  races: %,d of %,d proved%s",
        proved.size(),
        races,
        proved.isEmpty()
            ? ""
            : String.format(
                Locale.ROOT,
                ", half of these by run %,d, all by run %,d",
                proved.get((proved.size() - 1) / 2),
                proved.get(proved.size() - 1)));
    line(
        "  rows: %,d run{s}, %,d pair{s}, %,d site{s}, %,d finding{s}",
        of.size().runs(), of.size().pairs(), of.size().sites(), of.size().findings());
    line("  size: %,.1f MB; a run adds %,.0f bytes", of.size().bytes() / MEGA, of.bytesARun());
    spec.commandLine().getOut().flush();
  }

  private static String times(String what, Latencies of) {
    return String.format(
        Locale.ROOT,
        "%s: half within %,.1f ms, 99 of 100 within %,.1f ms, all within %,.1f ms",
        what,
        of.median(),
        of.most(),
        of.longest());
  }

  private void line(String format, Object... values) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(Plural.format(format, values));
  }
}
