package dev.redflag.benchmarks.drive;

import java.io.IOException;
import java.util.List;
import java.util.Locale;

/**
 * How many of the races that FastTrack reports other detectors prove, one pair a run (table 2 of
 * RaceChaser's paper): each pair in some runs, in turn with each of its accesses as the first.
 */
final class Proved {
  private static final String ROW = "%-12s %8s %12s %12s %16s%n";
  private static final DetectorSpec CHASER = new DetectorSpec("racechaser", List.of("stats=true"));
  private static final DetectorSpec LITE = new DetectorSpec("litehb", List.of());

  private Proved() {}

  /** Runs all programs and prints the table; returns the driver's status. */
  static int run(BenchOptions options) throws IOException, InterruptedException, UsageException {
    System.out.printf(ROW, "benchmark", "races", "racechaser", "litehb", "most waited, %");
    return Bench.forEach(options.kernels(), kernel -> prove(options, kernel));
  }

  private static void prove(BenchOptions options, String kernel)
      throws IOException, InterruptedException, UsageException, Fork.FailedException {
    List<String> races = Pairs.racing(options, kernel);
    Plan plan = new Plan();
    for (String race : races) {
      for (int run = 0; run < options.proved(); run++) {
        String pair = run % 2 == 0 ? race : Pairs.turned(race);
        for (DetectorSpec spec : List.of(CHASER, LITE)) {
          plan.add(
              race, spec.name(), () -> Fork.run(options, kernel, options.size(), spec.of(pair)));
        }
      }
    }
    plan.runOrFail();
    List<Samples> chased = races.stream().map(race -> plan.get(race, CHASER.name())).toList();
    List<Samples> ordered = races.stream().map(race -> plan.get(race, LITE.name())).toList();
    chased.stream()
        .flatMap(samples -> samples.forks().stream())
        .map(fork -> fork.counter(Fork.WAITED) / 10)
        .max(Double::compare)
        .map(most -> String.format(Locale.ROOT, "%.1f", most))
        .ifPresent(
            most ->
                System.out.printf(ROW, kernel, races.size(), count(chased), count(ordered), most));
  }

  /** Races that were proved at least once, and at least twice. */
  private static String count(List<Samples> races) {
    List<Long> proofs =
        races.stream()
            .map(r -> r.forks().stream().filter(f -> !f.findings().isEmpty()).count())
            .toList();
    long twice = proofs.stream().filter(n -> n >= 2).count();
    return proofs.stream().filter(n -> n >= 1).count() + " (" + twice + ")";
  }
}
