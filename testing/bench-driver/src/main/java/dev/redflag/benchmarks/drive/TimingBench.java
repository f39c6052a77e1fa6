package dev.redflag.benchmarks.drive;

import dev.redflag.benchmarks.Group;
import dev.redflag.benchmarks.Kernels;
import dev.redflag.benchmarks.Size;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Times programs plain and under each detector, after a warm-up or as whole processes. */
@NullMarked
final class TimingBench {
  private final BenchOptions options;
  private final Results results = new Results();

  TimingBench(BenchOptions options) {
    this.options = options;
  }

  /**
   * Times rounds after a warm-up. Slow detectors get the quick inputs, and their own plain runs.
   */
  Results measureRounds() throws IOException, InterruptedException, UsageException {
    List<DetectorSpec> all = options.detectors();
    List<DetectorSpec> slow =
        all.stream().filter(d -> d.isSlow() && options.size() == Size.FULL).toList();
    List<DetectorSpec> fast = all.stream().filter(d -> !slow.contains(d)).toList();
    for (String program : options.kernels()) {
      if (!fast.isEmpty() || slow.isEmpty()) {
        measureRounds(program, options.size(), fast);
      }
      if (!slow.isEmpty()) {
        measureRounds(program, Size.QUICK, slow);
      }
    }
    return results;
  }

  private void measureRounds(String program, Size size, List<DetectorSpec> detectors)
      throws IOException, InterruptedException, UsageException {
    List<String> pairs;
    try {
      boolean ofPairs = detectors.stream().anyMatch(DetectorSpec::isOfPairs);
      pairs = ofPairs ? Pairs.of(options, program) : List.of();
      if (ofPairs && pairs.isEmpty()) {
        System.err.println("bench: " + program + " has no two accesses that may race: left out");
        return;
      }
    } catch (Fork.FailedException e) {
      results.fail(new Results.Failure(program, "fasttrack or eraser", e.getMessage()));
      return;
    }
    Plan.Jobs jobs =
        (d, fork) -> {
          DetectorSpec used = d != null && d.isOfPairs() ? d.of(pairs.get(fork % pairs.size())) : d;
          return () -> Fork.run(options, program, size, used);
        };
    Group group = Kernels.groupOf(program);
    boolean known = group != Group.REAL && group != Group.SUITES && options.threads() > 1;
    measure(program, size, detectors, jobs, known);
  }

  /** Times JVMs from their start to their exit. All run the same number of rounds. */
  Results measureProcesses(Path root) throws IOException, InterruptedException, UsageException {
    for (String program : options.kernels()) {
      try {
        int rounds = WholeBench.calibrate(options, program);
        LaterCaperRuns caper = new LaterCaperRuns(options, root, program, rounds);
        Plan.Jobs jobs =
            (d, fork) ->
                () -> Fork.whole(options, program, d == null ? null : caper.prepare(d), rounds);
        measure(program, options.size(), options.detectors(), jobs, false);
      } catch (Fork.FailedException e) {
        results.fail(new Results.Failure(program, null, e.getMessage()));
      }
    }
    return results;
  }

  private void measure(
      String program, Size size, List<DetectorSpec> detectors, Plan.Jobs jobs, boolean racesKnown)
      throws IOException, InterruptedException, UsageException {
    Plan plan = new Plan();
    plan.alternate(program, detectors, options.forks(), jobs);
    plan.run().forEach(results::fail);
    Group group = Kernels.groupOf(program);
    Samples plain = plan.get(program, Plan.PLAIN);
    if (detectors.isEmpty()) {
      results.add(new Row(program, group, size, "none", plain, plain, null));
    }
    for (DetectorSpec detector : detectors) {
      String label = detector.label();
      List<String> intended =
          racesKnown && !detector.isOfPairs() ? Kernels.named(program).intendedRaces() : null;
      results.add(new Row(program, group, size, label, plain, plan.get(program, label), intended));
    }
  }
}
