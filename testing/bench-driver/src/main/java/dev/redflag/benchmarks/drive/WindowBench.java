package dev.redflag.benchmarks.drive;

import dev.redflag.benchmarks.reweave.Windows;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;

/**
 * What a detector costs that can be attached and detached, in windows of one JVM: JVMs differ from
 * one another by more than such a detector costs. Each setting's slowdown is the geometric mean of
 * the ratios of its windows to those around them, with its 95% interval; so is that of windows in
 * which nothing is attached, which tells how well it is measured. Detectors of a pair have another
 * of the program's pairs in each round, in turn. Beside it stands what waiting alone makes of it
 * where nobody can do the work of who waits: 1 / (1 - waited), in the mean.
 */
final class WindowBench {
  /** RaceChaser's budgets (figure 2 of CC 2017). */
  private static final String DEFAULTS =
      "--detectors racechaser/budget=0%,racechaser/budget=5%,racechaser/budget=10%";

  private static final Set<String> MEASURED = Set.of("racechaser", "datacollider");
  private static final String NOTHING = "nothing";
  private static final String ROW = "%-12s %-28s %7s %9s %-16s %6s %-16s %7s %7s %6s %4s %6s %6s%n";

  /** How many more pairs are drawn than are wanted: calls are among them, which are refused. */
  private static final int SPARE = 10;

  private static final int PATIENCE_SECONDS = 60;
  private static final List<ToDoubleFunction<Windows.Step>> RATIOS =
      List.of(Windows.Step::ratio, Windows.Step::cpuRatio);

  private final BenchOptions options;
  private final Path root;
  private final PrintStream out;

  /** By setting, the windows of each program. */
  private final Map<String, List<List<Windows.Step>>> all = new LinkedHashMap<>();

  private WindowBench(BenchOptions options, Path root, PrintStream out) {
    this.options = options;
    this.root = root;
    this.out = out;
  }

  /** Whether a detector can be attached to a JVM and leave it as it was. */
  static boolean isMeasured(DetectorSpec detector) {
    return MEASURED.contains(detector.name());
  }

  /** Prints a line a program and setting, then the means; returns the exit status. */
  static int run(List<String> words, Path root, PrintStream out)
      throws IOException, InterruptedException, UsageException {
    BenchOptions options = BenchOptions.parse(DEFAULTS, words, root);
    for (DetectorSpec detector : options.detectors()) {
      if (!isMeasured(detector)) {
        throw new UsageException(
            "--windows measures racechaser or datacollider, which can be attached and detached; '%s' cannot"
                .formatted(detector.name()));
      }
    }
    if (options.detectors().stream().map(DetectorSpec::name).distinct().count() != 1) {
      throw new UsageException("--windows needs the agent, and one detector a time");
    }
    if (options.drawn() > 0 && !options.detectors().get(0).isOfPairs()) {
      throw new UsageException("--drawn draws pairs, which racechaser alone is given");
    }
    WindowBench bench = new WindowBench(options, root, out);
    bench.line(
        List.of(
            "benchmark setting windows slowdown 95% cpu 95% waited wall found hot passed pairs"
                .split(" ")));
    int status = Bench.forEach(options.kernels(), bench::measure);
    bench.means();
    return status;
  }

  private void measure(String program)
      throws IOException, InterruptedException, UsageException, Fork.FailedException {
    List<String> pairs = List.of("");
    if (options.detectors().get(0).isOfPairs()) {
      System.err.println("bench: " + program + ", its pairs");
      pairs =
          options.drawn() > 0
              ? DrawnPairs.of(options, root, program, SPARE * rounds() * options.forks())
              : Pairs.lasting(options, program);
      if (pairs.isEmpty()) {
        System.err.println("bench: " + program + " has no two accesses that may race: left out");
        return;
      }
    }
    Map<String, List<Windows.Step>> steps = new LinkedHashMap<>();
    options.detectors().forEach(detector -> steps.put(detector.label(), new ArrayList<>()));
    steps.put(NOTHING, new ArrayList<>());
    Set<String> used = new LinkedHashSet<>();
    int next = 0;
    for (int fork = 0; fork < options.forks(); fork++) {
      System.err.println("bench: " + program + ", JVM " + (fork + 1) + " of " + options.forks());
      List<String> labels = new ArrayList<>();
      List<String> given = new ArrayList<>();
      List<String> plan = new ArrayList<>();
      for (int round = 0; round < SPARE * rounds(); round++) {
        String pair = pairs.get((next + round) % pairs.size());
        for (DetectorSpec detector : inTurn(options.detectors(), round)) {
          labels.add(detector.label());
          given.add(pair);
          plan.add(step(detector, pair, options.switches()));
        }
        labels.add(NOTHING);
        given.add(pair);
        plan.add("");
      }
      int last = 0;
      int ofRound = options.detectors().size() + 1;
      for (Windows.Step step : whole(fork(program, plan), ofRound)) {
        steps.get(labels.get(step.number())).add(step);
        used.add(given.get(step.number()));
        last = step.number();
      }
      next += last / ofRound + 1;
    }
    steps.values().removeIf(List::isEmpty);
    steps.forEach((label, some) -> tell(program, label, some, used.size()));
  }

  /**
   * The settings in the order of a round: each is the first one as often as any other, since the
   * first one of a new pair finds code that is woven for the first time.
   */
  static <T> List<T> inTurn(List<T> settings, int round) {
    List<T> turned = new ArrayList<>(settings);
    Collections.rotate(turned, -round);
    return turned;
  }

  /** The steps without those of rounds that were given up midway. */
  static List<Windows.Step> whole(List<Windows.Step> steps, int ofRound) {
    Map<Integer, Integer> counts = new HashMap<>();
    steps.forEach(step -> counts.merge(step.number() / ofRound, 1, Integer::sum));
    return steps.stream().filter(step -> counts.get(step.number() / ofRound) == ofRound).toList();
  }

  /** How many rounds of windows a JVM has; of drawn pairs each has its part. */
  private int rounds() {
    return options.drawn() == 0
        ? options.rounds()
        : (options.drawn() + options.forks() - 1) / options.forks();
  }

  /** A line of the plan. */
  static String step(DetectorSpec detector, String pair, List<String> switches) {
    List<String> words = new ArrayList<>(List.of("detector=" + detector.name()));
    words.addAll(switches);
    words.addAll(detector.switches());
    if (!pair.isEmpty()) {
      words.add("pair=" + pair);
    }
    return String.join("\t", words);
  }

  private List<Windows.Step> fork(String program, List<String> plan)
      throws IOException, InterruptedException, Fork.FailedException {
    Path file = Files.createTempFile("redflag-bench", ".plan");
    try {
      List<String> command =
          options.command(
              List.of("-Djdk.attach.allowAttachSelf=true", "-XX:+EnableDynamicAgentLoading"),
              Windows.class,
              program,
              options.size().label(),
              options.threads(),
              options.warmUpMs(program),
              options.measureMs(),
              options.settleMs(),
              rounds(),
              options.agent().toAbsolutePath(),
              Files.write(file, plan));
      long windows = (long) rounds() * (options.detectors().size() + 1);
      long millis =
          options.warmUpMs(program) + 4 * windows * (options.measureMs() + options.settleMs());
      List<String> lines = Fork.exec(command, (int) (millis / 1000) + PATIENCE_SECONDS).output();
      List<Windows.Step> steps = Windows.Step.in(lines);
      if (options.drawn() == 0) {
        lines.stream()
            .filter(line -> line.startsWith(Windows.REFUSED))
            .forEach(line -> System.err.println("bench: " + program + ": " + line));
      }
      if (steps.isEmpty()) {
        throw new Fork.FailedException("no window was measured" + Fork.lastOf(lines));
      }
      return steps;
    } finally {
      Files.deleteIfExists(file);
    }
  }

  private void tell(String program, String label, List<Windows.Step> steps, int pairs) {
    all.computeIfAbsent(label, l -> new ArrayList<>()).add(steps);
    row(program, label, List.of(steps), label.equals(NOTHING) ? null : rest(steps, "" + pairs));
  }

  /** The last cells of a row. */
  private String[] rest(List<Windows.Step> steps, String pairs) {
    double waited = steps.stream().mapToInt(Windows.Step::waited).average().orElse(0) / 10;
    double wall = steps.stream().mapToDouble(WindowBench::wall).average().orElse(1);
    boolean ofPairs = options.detectors().get(0).isOfPairs();
    return new String[] {
      number("%.1f%%", waited),
      number("%.3f", wall),
      Integer.toString(steps.stream().mapToInt(Windows.Step::found).sum()),
      Long.toString(steps.stream().filter(step -> step.hot() > 0).count()),
      ofPairs ? Long.toString(steps.stream().filter(step -> step.passes() > 0).count()) : "",
      ofPairs ? pairs : ""
    };
  }

  /** What waiting makes of a window where nobody else can do the work. */
  static double wall(Windows.Step step) {
    return 1000.0 / (1000 - Math.min(step.waited(), 999));
  }

  private void means() {
    all.forEach((label, programs) -> row("mean of " + programs.size(), label, programs, null));
    all.forEach(
        (label, programs) -> {
          List<Windows.Step> passed =
              programs.stream().flatMap(List::stream).filter(step -> step.passes() > 0).toList();
          if (options.drawn() > 0 && !passed.isEmpty()) {
            row("all passed", label, List.of(passed), rest(passed, ""));
          }
        });
  }

  /**
   * The geometric mean over the programs of each round: their spread is what is uncertain of the
   * mean over these programs, not how much the programs differ.
   */
  static double[] means(List<double[]> programs) {
    int rounds = programs.stream().mapToInt(ratios -> ratios.length).min().orElse(0);
    double[] means = new double[rounds];
    Arrays.setAll(
        means, i -> Interval.of(programs.stream().mapToDouble(p -> p[i]).toArray()).mean());
    return means;
  }

  private void row(String program, String label, List<List<Windows.Step>> steps, String[] rest) {
    int rounds = steps.stream().mapToInt(List::size).min().orElse(0);
    List<Object> cells = new ArrayList<>(List.of(program, label, rounds));
    for (ToDoubleFunction<Windows.Step> ratio : RATIOS) {
      Interval i =
          Interval.of(
              means(steps.stream().map(s -> s.stream().mapToDouble(ratio).toArray()).toList()));
      cells.add(number("%.3f", i.mean()));
      cells.add(rounds < 2 ? "" : number("%.3f", i.low()) + " to " + number("%.3f", i.high()));
    }
    cells.addAll(rest == null ? List.of("", "", "", "", "", "") : List.of(rest));
    line(cells);
  }

  private void line(List<?> cells) {
    out.println(String.format(Locale.ROOT, ROW, cells.toArray()).stripTrailing());
  }

  private static String number(String format, double value) {
    return String.format(Locale.ROOT, format, value);
  }
}
