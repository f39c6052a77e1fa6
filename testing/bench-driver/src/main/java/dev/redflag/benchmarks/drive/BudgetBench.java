package dev.redflag.benchmarks.drive;

import dev.redflag.benchmarks.Kernel;
import dev.redflag.benchmarks.Kernels;
import dev.redflag.benchmarks.Service;
import dev.redflag.benchmarks.load.Duet;
import dev.redflag.benchmarks.load.LoadedServer;
import dev.redflag.benchmarks.load.Window;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.NullMarked;

/**
 * Measures what a production detector costs a saturated server, from its start. Each sample is a
 * {@link Duet} of a JVM with the agent and one without. No window is dropped.
 */
@NullMarked
final class BudgetBench {
  private static final String DEFAULTS =
      "--quick --detectors datacollider --forks 3 --rounds 2 --measure 60000 ";

  /** The control, in which neither JVM has an agent. */
  private static final DetectorSpec NONE = new DetectorSpec("none", List.of());

  /** The length of the run in which Caper sees the sites for the first time. */
  private static final int FIRST_RUN_MILLIS = 8_000;

  private final BenchOptions options;

  /** The options of the short runs that find candidate pairs. */
  private final BenchOptions search;

  private final Path root;

  private BudgetBench(BenchOptions options, BenchOptions search, Path root) {
    this.options = options;
    this.search = search;
    this.root = root;
  }

  /** Prints the table for a command line, and returns the exit status. */
  static int run(List<String> words, Path root, PrintStream out)
      throws IOException, InterruptedException, UsageException, Fork.FailedException {
    List<String> services =
        Kernels.all().stream().filter(Service.class::isInstance).map(Kernel::name).toList();
    String defaults = DEFAULTS + String.join(" ", services);
    List<String> all = new ArrayList<>(List.of("--jvm-args", "-Xms512m -Xmx512m"));
    all.addAll(words);
    BenchOptions options = BenchOptions.parse(defaults, all, root);
    if (!services.containsAll(options.kernels())) {
      throw new UsageException("--budget measures only " + String.join(", ", services));
    }
    all.addAll(List.of("--measure", "300"));
    BudgetBench bench = new BudgetBench(options, BenchOptions.parse(defaults, all, root), root);
    BudgetTable table = new BudgetTable(out);
    for (DetectorSpec spec : options.detectors().isEmpty() ? List.of(NONE) : options.detectors()) {
      table.printHeader(spec.label());
      for (String program : options.kernels()) {
        table.printProgram(program, bench.measure(program, spec));
      }
      table.printTotal();
    }
    return 0;
  }

  private List<BudgetTable.Sample> measure(String program, DetectorSpec spec)
      throws IOException, InterruptedException, UsageException, Fork.FailedException {
    List<List<String>> agents = agentFlags(program, spec);
    List<BudgetTable.Sample> samples = new ArrayList<>();
    for (int fork = 0; fork < options.forks(); fork++) {
      List<String> agent = agents.get(fork % agents.size());
      int checked = fork % 2; // Neither JVM is always started first.
      List<List<String>> output =
          runDuet(program, agent, checked, options.rounds(), options.measureMs());
      List<Window> plain = Window.parse(output.get(1 - checked));
      List<Window> ratios = new ArrayList<>();
      for (Window window : Window.parse(output.get(checked))) {
        ratios.add(window.relativeTo(plain.get(ratios.size())));
      }
      Map<String, Long> statistics = Fork.statisticsIn(output.get(checked));
      if (!agent.isEmpty() && output.get(checked).stream().noneMatch(this::isSummary)) {
        throw new IOException("the agent did not run" + Fork.lastOf(output.get(checked)));
      }
      if (ratios.stream().anyMatch(ratio -> !Double.isFinite(Math.log(ratio.elapsed())))) {
        throw new IOException(program + " finished no request in a window; raise --measure");
      }
      System.err.println("bench: " + program + ", pair " + (fork + 1) + ": " + ratios);
      output.get(checked).stream()
          .filter(line -> line.startsWith("Redflag: "))
          .forEach(System.err::println);
      samples.add(new BudgetTable.Sample(ratios, statistics));
    }
    return samples;
  }

  private boolean isSummary(String line) {
    return line.equals("Redflag statistics:") || line.contains(" met shared objects");
  }

  /** Returns the JVM flags of a detector, or several alternatives that the forks use in turn. */
  private List<List<String>> agentFlags(String program, DetectorSpec spec)
      throws IOException, InterruptedException, UsageException, Fork.FailedException {
    if (spec.equals(NONE)) {
      return List.of(List.of());
    }
    String flag = spec.agentFlag(options.agent(), options.switches());
    if (spec.name().equals("caper")) {
      Path pairs = CodePairs.file(options, root, program);
      Files.deleteIfExists(Path.of(pairs + ".seen"));
      List<String> agent = List.of(flag + ",pairs=" + pairs);
      runDuet(program, agent, 0, 1, FIRST_RUN_MILLIS);
      return List.of(agent);
    }
    if (spec.isOfPairs()) {
      return pairs(program).stream().map(pair -> List.of(flag + ",stats=on,pair=" + pair)).toList();
    }
    return List.of(List.of(flag + ",stats=on,excludes=dev.redflag.benchmarks.*"));
  }

  private List<String> pairs(String program)
      throws IOException, InterruptedException, UsageException, Fork.FailedException {
    List<String> pairs =
        new ArrayList<>(
            options.drawn() > 0
                ? DrawnPairs.of(search, root, program, options.drawn())
                : Pairs.lasting(search, program));
    pairs.removeIf(pair -> pair.contains(Kernel.class.getPackageName()));
    if (pairs.isEmpty()) {
      throw new IOException(program + " has no candidate pair");
    }
    Collections.shuffle(pairs, new Random(options.seed()));
    return pairs;
  }

  private List<List<String>> runDuet(
      String program, List<String> agent, int checked, int windows, int millis)
      throws IOException, InterruptedException {
    List<List<String>> commands = new ArrayList<>();
    for (int jvm = 0; jvm < 2; jvm++) {
      List<String> flags = jvm == checked ? agent : List.of();
      commands.add(
          options.command(flags, LoadedServer.class, program, options.threads(), windows, millis));
    }
    return Duet.run(
        commands, Duration.ofMillis((long) windows * millis).plusSeconds(options.timeoutSeconds()));
  }
}
