package dev.redflag.benchmarks.drive.papers;

import dev.redflag.benchmarks.drive.DetectorSpec;
import dev.redflag.benchmarks.drive.Fork;
import dev.redflag.benchmarks.drive.UsageException;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.ToDoubleFunction;

/** FastTrack (PLDI 2009): the slowdown and warnings of seven detectors, and their use of clocks. */
final class FastTrackPaper {
  /** The paper's versions of these programs are not compute-bound, so its mean leaves them out. */
  static final Set<String> NOT_IN_MEAN = Set.of("elevator", "hedc", "jbb", "philo");

  private static final String COUNTED = ", counted";

  private FastTrackPaper() {}

  static void run(Experiment e) throws IOException, InterruptedException, UsageException {
    e.time();
    measureWithCounts(e);
    Table table = e.table("fasttrack-slowdown");
    e.settings().forEach(name -> table.column(name, "%.1f", e.ratio(name, Fork::medianMs)));
    table.summary("mean", row -> !NOT_IN_MEAN.contains(row), all -> all.average().orElseThrow());
    addCounts(
        e, e.options.detectors().stream().filter(d -> d.name().matches("djit|fasttrack")).toList());
  }

  /** Runs only the part that measures no time. */
  static void runCounts(Experiment e) throws IOException, InterruptedException, UsageException {
    measureWithCounts(e);
    addCounts(e, e.options.detectors());
  }

  /** Counts a single round, because the warnings of a lockset grow with the number of rounds. */
  private static void measureWithCounts(Experiment e)
      throws IOException, InterruptedException, UsageException {
    for (String program : e.options.kernels()) {
      for (DetectorSpec d : e.options.detectors()) {
        e.count(
            program,
            d.label() + COUNTED,
            d.with("stats=on", "prune=no-single-thread:no-hot-sites"));
      }
    }
    e.measure();
  }

  /** FastTrack also allocates a clock when reads become shared, and a write then compares it. */
  private static void addCounts(Experiment e, List<DetectorSpec> counted) throws IOException {
    Table warnings = e.table("fasttrack-warnings");
    for (String name : e.settings().stream().filter(s -> !s.equals("empty")).toList()) {
      // The paper's MultiRace reports no lockset warnings.
      ToDoubleFunction<Fork> count =
          name.startsWith("multirace") ? f -> f.accurate().size() : Fork::racyVariables;
      warnings.column(name, "%.0f", e.median(name + COUNTED, count));
    }
    warnings.total();
    Table counts = e.table("fasttrack-counts");
    for (DetectorSpec d : counted) {
      ToDoubleFunction<Fork> clocks = f -> sum(f, "vector clocks allocated", "FT READ SHARE");
      ToDoubleFunction<Fork> operations = f -> sum(f, "vector clock operations", "FT WRITE SHARED");
      counts.column(d.label() + " clocks", "%,.0f", e.median(d.label() + COUNTED, clocks));
      counts.column(d.label() + " operations", "%,.0f", e.median(d.label() + COUNTED, operations));
    }
    counts.total();
  }

  private static double sum(Fork fork, String counter, String optional) {
    return fork.counter(counter)
        + (Double.isNaN(fork.counter(optional)) ? 0 : fork.counter(optional));
  }
}
