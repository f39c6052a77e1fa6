package dev.redflag.benchmarks.drive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Gives each measured JVM of Caper the pairs of its program, and what two earlier runs have seen.
 */
@NullMarked
final class LaterCaperRuns {
  private static final int EARLIER_RUNS = 2;

  private final BenchOptions options;
  private final Path root;
  private final String kernel;
  private final int rounds;
  private final Map<DetectorSpec, byte[]> seenEarlier = new HashMap<>();
  private @Nullable Path pairs;

  LaterCaperRuns(BenchOptions options, Path root, String kernel, int rounds) {
    this.options = options;
    this.root = root;
    this.kernel = kernel;
    this.rounds = rounds;
  }

  /** Prepares the next JVM, and returns its detector. Only Caper without a pairs file changes. */
  DetectorSpec prepare(DetectorSpec detector)
      throws IOException, InterruptedException, UsageException, Fork.FailedException {
    if (!detector.name().equals("caper")
        || detector.agentOptions(options.switches()).contains(",pairs=")) {
      return detector;
    }
    if (pairs == null) {
      pairs = CodePairs.file(options, root, kernel);
    }
    Path seen = Path.of(pairs + ".seen");
    DetectorSpec withPairs = detector.with("pairs=" + pairs);
    byte[] earlier = seenEarlier.get(detector);
    if (earlier == null) {
      Files.deleteIfExists(seen);
      for (int run = 0; run < EARLIER_RUNS; run++) {
        List<String> lines = Fork.whole(options, kernel, withPairs, rounds).output();
        String counts =
            lines.stream()
                .filter(line -> line.contains("may have raced"))
                .findFirst()
                .orElseThrow(() -> new Fork.FailedException("no pair counts" + Fork.lastOf(lines)));
        System.out.println(kernel + ", " + detector.label() + ": " + counts);
      }
      seenEarlier.put(detector, Files.readAllBytes(seen));
    } else {
      Files.write(seen, earlier);
    }
    return withPairs;
  }
}
