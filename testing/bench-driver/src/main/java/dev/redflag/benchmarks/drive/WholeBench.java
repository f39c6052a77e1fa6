package dev.redflag.benchmarks.drive;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The options and the length of the runs of all modes that measure whole processes. */
@NullMarked
final class WholeBench {
  static final String DEFAULTS = "--forks 3 --warm-up 1 --measure 3000 --timeout 600 real suites";

  private WholeBench() {}

  /** Parses a command line with the defaults for whole processes. */
  static BenchOptions options(List<String> words, Path root) throws UsageException {
    return BenchOptions.parse(DEFAULTS, words, root).requireWholePrograms("this mode");
  }

  /** Returns how many rounds of a program fill the measuring time without the agent. */
  static int calibrate(BenchOptions options, String kernel)
      throws IOException, InterruptedException, UsageException, Fork.FailedException {
    double[] rounds = Fork.run(options, kernel, options.size(), null).measurement().millis();
    return rounds[0] >= options.measureMs() / 2.0 ? 1 : rounds.length + 1; // with the warm-up round
  }
}
