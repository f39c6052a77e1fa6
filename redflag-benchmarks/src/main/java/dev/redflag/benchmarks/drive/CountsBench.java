package dev.redflag.benchmarks.drive;

import dev.redflag.benchmarks.Size;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The counts of tables 1 and 2 of the FastTrack paper: each detector's warnings, the vector clocks
 * that it allocates, and its operations on whole clocks. Each program runs once on its quick input,
 * and no time is measured.
 */
@NullMarked
final class CountsBench {
  static final List<String> DETECTORS =
      List.of("eraser", "multirace", "goldilocks", "basicvc", "djit", "fasttrack");
  static final List<String> DEFAULTS =
      List.of("--warm-up", "1", "--measure", "1", "--switches", "stats=on,prune=no-single-thread");

  private static final String ROW = "%-12s %-12s %9s %16s %16s%n";

  private CountsBench() {}

  /** Prints one line per program and detector, and returns the number of runs that failed. */
  static int run(BenchOptions options, PrintStream out)
      throws IOException, InterruptedException, UsageException {
    out.printf(
        Locale.ROOT,
        ROW,
        "benchmark",
        "detector",
        "warnings",
        "clocks allocated",
        "O(n) operations");
    int failed = 0;
    for (String program : options.kernels()) {
      for (DetectorSpec detector : options.detectors()) {
        try {
          out.print(
              row(program, detector.label(), Fork.run(options, program, Size.QUICK, detector)));
        } catch (Fork.FailedException e) {
          out.println(program + " under " + detector.label() + " failed: " + e.getMessage());
          failed++;
        }
      }
    }
    return failed;
  }

  /**
   * As in the paper, a variable has one warning. FastTrack needs a vector clock when reads become
   * shared.
   */
  static String row(String program, String detector, Fork fork) {
    Map<String, Long> counters = fork.statistics();
    long clocks =
        counters.getOrDefault("vector clocks allocated", 0L)
            + counters.getOrDefault("FT READ SHARE", 0L);
    long operations =
        counters.getOrDefault("vector clock operations", 0L)
            + counters.getOrDefault("FT WRITE SHARED", 0L);
    return String.format(
        Locale.ROOT,
        ROW,
        program,
        detector,
        Set.copyOf(fork.findings()).size(),
        clocks,
        operations);
  }
}
