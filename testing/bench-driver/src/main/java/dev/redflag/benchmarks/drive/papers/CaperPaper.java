package dev.redflag.benchmarks.drive.papers;

import dev.redflag.benchmarks.drive.BenchOptions;
import dev.redflag.benchmarks.drive.CodePairs;
import dev.redflag.benchmarks.drive.DetectorSpec;
import dev.redflag.benchmarks.drive.Fork;
import dev.redflag.benchmarks.drive.Pairs;
import dev.redflag.benchmarks.drive.PairsFile;
import dev.redflag.benchmarks.drive.Plan;
import dev.redflag.benchmarks.drive.Samples;
import dev.redflag.benchmarks.drive.UsageException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Caper (CC 2017): its overhead, and the pairs that static analysis, Caper and aliases leave. */
final class CaperPaper {
  private static final String SOUND = "static, sound";
  private static final String UNSOUND = "static, unsound";
  private static final String COUNTED = "caper, counted";
  private static final String NO_PAIRS = "no pairs";
  private static final String FIRST = "first run";
  private static final String STEADY = "steady state";

  private final Experiment e;
  private final BenchOptions options;

  private CaperPaper(Experiment e) {
    this.e = e;
    this.options = e.options;
  }

  static void run(Experiment e) throws IOException, InterruptedException, UsageException {
    if (e.options.detectors().size() > 1 || !e.options.detectors().get(0).name().equals("caper")) {
      throw new UsageException("--paper caper takes one detector, such as caper/escape=off");
    }
    CaperPaper paper = new CaperPaper(e);
    paper.analyze("empty", SOUND, CodePairs.EMPTY);
    for (String program : e.options.kernels()) {
      paper.plan(program);
    }
    e.measure();
    paper.report();
  }

  private void plan(String program) throws IOException, UsageException {
    analyze(program, SOUND, CodePairs.source(options, program));
    analyze(program, UNSOUND, CodePairs.source(options, program), "--locksets");
    e.count(program, "fasttrack", DetectorSpec.parse("fasttrack"));
    e.count(program, "alias", new DetectorSpec("alias:all", List.of("stats=on", "prune=off")));
    e.plan.add(
        program, COUNTED, () -> Fork.whole(options, program, unseen(program).with("stats=on"), 1));
    for (int fork = 0; fork < options.forks(); fork++) {
      e.plan.add(program, Plan.PLAIN, () -> Fork.run(options, program, options.size(), null));
      e.plan.add(
          program, NO_PAIRS, () -> Fork.run(options, program, options.size(), unseen("empty")));
      e.plan.add(program, FIRST, () -> Fork.run(options, program, options.size(), unseen(program)));
      e.plan.add(program, STEADY, () -> Fork.run(options, program, options.size(), caper(program)));
    }
  }

  private void analyze(String program, String kind, String source, String... flags)
      throws IOException {
    Path file = file(program, kind);
    Files.deleteIfExists(file);
    e.plan.add(
        program,
        kind,
        () -> CodePairs.write(options, e.root, source, file, options.timeoutSeconds(), flags));
  }

  private Path file(String program, String kind) {
    return e.directory.resolve(
        "pairs/" + program + (kind.equals(SOUND) ? "" : "-locksets") + ".pairs");
  }

  private DetectorSpec caper(String program) {
    return options.detectors().get(0).with("pairs=" + file(program, SOUND));
  }

  /** Forgets the earlier runs of a program, and returns its detector. */
  private DetectorSpec unseen(String program) throws IOException {
    Files.deleteIfExists(Path.of(file(program, SOUND) + ".seen"));
    return caper(program);
  }

  private void report() throws IOException {
    Table cost = e.table("caper-overhead");
    List.of(NO_PAIRS, FIRST, STEADY)
        .forEach(s -> cost.column(s, "%.2f", e.ratio(s, Fork::medianMs)));
    cost.geometricMean();
    Table pairs = e.table("caper-pairs");
    pairs.column("known races", "%.0f", e.median("fasttrack", fork -> races(fork).size()));
    printed(pairs, UNSOUND, UNSOUND, "(\\S+) pairs? of ");
    pairs.column("missed", "%.0f", p -> e.plan.get(p, UNSOUND).median(f -> missed(p)));
    printed(pairs, SOUND, SOUND, "(\\S+) pairs? of ");
    printed(pairs, "Caper", STEADY, "(\\S+) of \\S+ pairs? may have raced");
    printed(pairs, "alias", "alias", "pairs of accesses that met: (\\d+)");
    printed(pairs, "alias, no lock", "alias", "pairs that met without a common lock: (\\d+)");
    Table shares = e.table("caper-accesses");
    printed(shares, SOUND, COUNTED, "(\\S+) % are in a pair");
    printed(shares, "Caper", COUNTED, "(\\S+) % in one that may have raced");
  }

  /** Adds a column with the number that a pattern's group matches in the output of a setting. */
  private void printed(Table table, String column, String setting, String pattern) {
    ToDoubleFunction<Fork> number =
        fork -> {
          Matcher found = Pattern.compile(pattern).matcher(String.join("\n", fork.output()));
          return found.find() ? Double.parseDouble(found.group(1).replace(",", "")) : Double.NaN;
        };
    table.column(column, pattern.contains("%") ? "%.0f%%" : "%,.0f", e.median(setting, number));
  }

  /** Returns how many of FastTrack's races the unsound analysis has dropped. */
  private double missed(String program) {
    try {
      PairsFile file = PairsFile.parse(Files.readAllLines(file(program, UNSOUND)));
      Samples precise = e.plan.get(program, "fasttrack");
      return precise.median(f -> (double) races(f).stream().filter(r -> !file.contains(r)).count());
    } catch (IOException cause) {
      throw new UncheckedIOException(cause);
    }
  }

  private static List<String> races(Fork fork) {
    return Pairs.distinct(fork.pairs());
  }
}
