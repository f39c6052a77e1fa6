package dev.redflag.benchmarks.drive.papers;

import dev.redflag.benchmarks.drive.DetectorSpec;
import dev.redflag.benchmarks.drive.Fork;
import dev.redflag.benchmarks.drive.UsageException;
import java.io.IOException;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** RaceTrack (SOSP 2005): the cost of its three settings, and how it refines objects. */
final class RaceTrackPaper {
  private static final String COUNTED = "racetrack, counted";
  private static final Map<String, String> NAMES =
      Map.of(
          "racetrack:lockset",
          "lockset",
          "racetrack:threadset",
          "+threadset",
          "racetrack",
          "+granularity");

  private RaceTrackPaper() {}

  static void run(Experiment e) throws IOException, InterruptedException, UsageException {
    e.time();
    DetectorSpec counting = DetectorSpec.parse("racetrack/stats=on/prune=no-single-thread");
    e.options.kernels().forEach(program -> e.count(program, COUNTED, counting));
    e.measure();
    Table cost = e.table("racetrack-cost");
    Table warnings = e.table("racetrack-warnings");
    for (String setting : e.settings()) {
      String name = NAMES.getOrDefault(setting, setting);
      cost.column(name + " time", "%.1f", e.ratio(setting, Fork::medianMs));
      cost.column(name + " memory", "%.2f", e.ratio(setting, Fork::memoryKb));
      warnings.column(name, "%.0f", e.median(setting, Fork::racyVariables));
      if (!name.equals("lockset")) {
        warnings.column(
            name + ", most accurate", "%.0f", e.median(setting, f -> f.accurate().size()));
      }
    }
    cost.geometricMean();
    warnings.total();
    Table counts = e.table("racetrack-counts");
    counts.column("clock ticks", "%,.0f", counter(e, "thread clock ticks", 1));
    counts.column("objects, thousands", "%,.1f", counter(e, "objects accessed", 1e3));
    counts.column("objects refined", "%,.0f", counter(e, "objects refined", 1));
    counts.column("accesses, millions", "%,.2f", counter(e, "monitored accesses", 1e6));
    counts.column("at object level, millions", "%,.2f", counter(e, "... at object level", 1e6));
    counts.column("in Exclusive0, millions", "%,.2f", counter(e, "... ... in Exclusive0", 1e6));
  }

  private static ToDoubleFunction<String> counter(Experiment e, String name, double unit) {
    return e.median(COUNTED, fork -> fork.counter(name) / unit);
  }
}
