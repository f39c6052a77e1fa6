package dev.redflag.benchmarks.drive;

import dev.redflag.benchmarks.Group;
import dev.redflag.benchmarks.Kernels;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Times programs as whole processes, from the start of the JVM to its exit. A first plain JVM finds
 * how many rounds of a program take the {@code --measure} time. All others run that many.
 */
@NullMarked
final class WholeBench {
  private static final List<String> DEFAULTS =
      List.of("--forks", "3", "--warm-up", "1", "--measure", "3000", "--timeout", "600");

  private WholeBench() {}

  /** Parses a command line with the defaults for whole processes. */
  static BenchOptions options(List<String> words, Path root) throws UsageException {
    List<String> all = new ArrayList<>(DEFAULTS);
    all.addAll(words);
    if (words.stream().noneMatch(WholeBench::namesPrograms)) {
      all.addAll(List.of(Group.REAL.label(), Group.SUITES.label()));
    }
    BenchOptions options = BenchOptions.parse(all.toArray(new String[0]), root);
    if (options.detectors().isEmpty()
        || options.detectors().stream().anyMatch(DetectorSpec::isOfPairs)) {
      throw new UsageException(
          UsageException.WRONG_USE,
          "--whole and --recall need the agent, and detectors of whole programs");
    }
    return options;
  }

  private static boolean namesPrograms(String word) {
    return Kernels.all().stream()
        .anyMatch(k -> k.name().equals(word) || Kernels.groupOf(k.name()).label().equals(word));
  }

  /** Returns how many rounds of a program fill the measuring time without the agent. */
  static int calibrate(BenchOptions options, String kernel)
      throws IOException, InterruptedException, UsageException, Fork.FailedException {
    double[] rounds = Fork.run(options, kernel, options.size(), null).measurement().millis();
    return rounds[0] >= options.measureMs() / 2.0 ? 1 : rounds.length + 1; // with the warm-up round
  }

  /** Measures all programs. Plain and checked JVMs alternate. */
  static Results run(BenchOptions options, Path root)
      throws IOException, InterruptedException, UsageException {
    Results results = new Results();
    for (String kernel : options.kernels()) {
      String label = null;
      try {
        int rounds = calibrate(options, kernel);
        LaterCaperRuns caper = new LaterCaperRuns(options, root, kernel, rounds);
        Samples plain = new Samples();
        Map<DetectorSpec, Samples> checked = new LinkedHashMap<>();
        for (int fork = 0; fork < options.forks(); fork++) {
          label = null;
          System.err.println("bench: " + kernel + ", " + rounds + " rounds");
          plain.add(Fork.whole(options, kernel, null, rounds));
          for (DetectorSpec detector : options.detectors()) {
            label = detector.label();
            checked
                .computeIfAbsent(detector, d -> new Samples())
                .add(Fork.whole(options, kernel, caper.prepare(detector), rounds));
          }
        }
        checked.forEach(
            (detector, samples) ->
                results.add(
                    Row.of(
                        kernel,
                        Kernels.groupOf(kernel),
                        options.size(),
                        detector.label(),
                        plain,
                        samples,
                        null)));
      } catch (Fork.FailedException e) {
        results.fail(new Results.Failure(kernel, label, e.getMessage()));
      }
    }
    return results;
  }
}
