package dev.redflag.cli.command;

import dev.redflag.analysis.file.Directories;
import dev.redflag.analysis.suppress.SuppressionException;
import dev.redflag.cli.session.SessionReport;
import dev.redflag.cli.session.SessionReport.Outputs;
import dev.redflag.cli.status.CommandException;
import dev.redflag.cli.status.ExitStatus;
import dev.redflag.fleet.FleetStatus;
import dev.redflag.fleet.StoreAddress;
import dev.redflag.fleet.StoreException;
import dev.redflag.fleet.store.Store;
import dev.redflag.report.source.SourceRoots;
import dev.redflag.text.Plural;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code redflag fleet}: what a store of runs knows. */
@Command(
    name = "fleet",
    header = "Inspects and maintains the store of a fleet.",
    description = {
      "A run with --store gets its task from the store and saves its result there.",
      ""
    },
    synopsisSubcommandLabel = "COMMAND",
    sortOptions = false)
final class FleetCommand implements Runnable {
  private static final double PER_CENT = 100;
  private static final double MILLIONTHS_A_PER_CENT = 10_000;

  @Spec private CommandSpec spec;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help and exit.")
  private boolean help;

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "a command is missing");
  }

  /** The store that a command is about. */
  static final class StoreOption {
    @Option(
        names = "--store",
        paramLabel = "STORE",
        required = true,
        description = "The store: a file, or jdbc:postgresql://…")
    private String store;

    @Option(
        names = {"-h", "--help"},
        usageHelp = true,
        description = "Show this help and exit.")
    private boolean help;

    StoreAddress address() throws StoreException {
      return StoreAddress.of(store, System::getenv);
    }

    Store toRead() throws StoreException {
      return Store.openToRead(address());
    }

    Store toWrite() throws StoreException {
      // a store that is not there has nothing to be tidied up
      toRead().close();
      return Store.open(address());
    }
  }

  /** Pairs by state, runs, what is next. */
  @Command(
      name = "status",
      sortOptions = false,
      header = "Shows the pairs by state, the runs, and the pairs to be checked next.",
      exitCodeListHeading = "%nExit status:%n",
      exitCodeList = {
        " 0:success",
        "64:usage error",
        "65:the store is damaged, too new, or not a Redflag store",
        "69:the store is unavailable"
      })
  void status(@Mixin StoreOption from) throws StoreException {
    PrintWriter out = spec.commandLine().getOut();
    try (Store store = from.toRead()) {
      List<FleetStatus> all = store.status();
      if (all.isEmpty()) {
        out.println("The store has no runs yet.");
      }
      for (FleetStatus version : all) {
        print(out, version);
      }
      out.flush();
    }
  }

  private static void print(PrintWriter out, FleetStatus of) {
    line(out, "%s, version %s", of.program(), of.version());
    line(
        out,
        "  pairs: %,d static, %,d seen, %,d tried, %,d proved, %,d retired",
        of.staticPairs(),
        of.seen(),
        of.tried(),
        of.proved(),
        of.retired());
    line(
        out,
        "  runs: %,d, of which %,d did not report; %,d race{s} found",
        of.runs(),
        of.unreported(),
        of.findings());
    double share = of.totalMillis() == 0 ? 0 : PER_CENT * of.waitedMillis() / of.totalMillis();
    line(
        out,
        "  time: %,.1f s, %.2f %% of it with a thread waiting; in one run at most %.2f %%,"
            + " and %,d ms as the longest overrun of a wait",
        of.totalMillis() / (double) TimeUnit.SECONDS.toMillis(1),
        share,
        of.worstShare() / MILLIONTHS_A_PER_CENT,
        of.lateMillis());
    for (String pair : of.next()) {
      line(out, "  next: %s", pair);
    }
  }

  private static void line(PrintWriter out, String format, Object... values) {
    out.println(Plural.format(format, values));
  }

  /** Findings through the usual reports. */
  @Command(
      name = "report",
      sortOptions = false,
      header = "Reports the races that the runs found.",
      description = {"The report is text unless another format is requested.", ""},
      exitCodeListHeading = "%nExit status:%n",
      exitCodeList = {
        " 0:the report was written",
        "64:usage error",
        "65:the store is damaged, too new, or not a Redflag store",
        "69:the store is unavailable"
      })
  int report(
      @Mixin StoreOption from,
      @Option(
              names = "--program",
              paramLabel = "NAME",
              description = "Report on this program only.")
          String program,
      @Option(
              names = "--out",
              paramLabel = "DIR",
              description =
                  "Write a page (index.html), SARIF, JSON and JUnit XML to this directory.")
          Path folder,
      @Option(names = "--json", paramLabel = "FILE", description = "Write JSON to this file.")
          Path json,
      @Option(
              names = "--source-root",
              paramLabel = "DIR",
              description = "Directory of the program's sources. May be given more than once.")
          List<Path> sourceRoots,
      @Mixin SuppressionOptions suppressions)
      throws CommandException, StoreException, SuppressionException {
    List<String> findings;
    try (Store store = from.toRead()) {
      findings = store.findings(program);
      if (findings.isEmpty() && program != null) {
        checkKnown(program, store.status());
      }
    }
    if (findings.isEmpty()) {
      spec.commandLine().getOut().println("No run has found a race yet.");
      spec.commandLine().getOut().flush();
      return ExitStatus.FINE;
    }
    try {
      Path temporary = Files.createTempDirectory("redflag-fleet-");
      List<Path> files = new ArrayList<>();
      try {
        for (String finding : findings) {
          files.add(Files.writeString(temporary.resolve(files.size() + ".json"), finding));
        }
        SourceRoots sources = SourceRoots.of(sourceRoots == null ? List.of() : sourceRoots);
        return new SessionReport(
                files,
                new Outputs(folder, json, null, null, sources),
                suppressions.sources(),
                ExitStatus.FINE)
            .of("the store")
            .run(spec.commandLine().getOut(), spec.commandLine().getErr());
      } finally {
        Directories.delete(temporary.toFile());
      }
    } catch (IOException e) {
      throw CommandException.ofTemporaryFolder(e);
    }
  }

  private static void checkKnown(String program, List<FleetStatus> versions)
      throws CommandException {
    Set<String> known = new TreeSet<>();
    versions.forEach(version -> known.add(version.program()));
    if (!known.contains(program)) {
      throw CommandException.usage(
          "the store has no program '"
              + program
              + (known.isEmpty() ? "'; it has no runs" : "', only " + String.join(", ", known)));
    }
  }

  /** Retention. */
  @Command(
      name = "forget",
      sortOptions = false,
      header = "Deletes old runs, and program versions that have no newer run.",
      description = {"Findings are kept.", ""},
      exitCodeListHeading = "%nExit status:%n",
      exitCodeList = {
        " 0:success",
        "64:usage error",
        "65:the store is damaged, too new, or not a Redflag store",
        "69:the store is unavailable"
      })
  void forget(
      @Mixin StoreOption from,
      @Option(
              names = "--older-than",
              paramLabel = "DAYS",
              required = true,
              description = "Minimum age in days.")
          int days)
      throws CommandException, StoreException {
    if (days < 0) {
      throw CommandException.usage("--older-than is " + days + ", but must be a number of days");
    }
    try (Store store = from.toWrite()) {
      long[] gone = store.forget(System.currentTimeMillis() - TimeUnit.DAYS.toMillis(days));
      PrintWriter out = spec.commandLine().getOut();
      line(out, "Forgot %,d run{s} and %,d version{s}.", gone[0], gone[1]);
      out.flush();
    }
  }
}
