package dev.redflag.build;

import dev.redflag.text.Plural;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Repeats tests for a baseline, because a race need not occur in every run. */
public final class BaselineRuns {
  private static final int DEFAULT_STABLE_RUNS = 5;
  private static final int MAX_RUNS_PER_STABLE_RUN = 10;

  private BaselineRuns() {}

  /** Runs the tests once more. Their JVMs add their findings to those of the earlier runs. */
  @FunctionalInterface
  public interface Tests {
    /** Returns false if a test failed. */
    boolean run(int number);
  }

  /** Reads the value of {@code stableRuns}, which is null if it is not given. */
  static int stableRuns(@Nullable String value) throws BuildException {
    if (value != null && !value.strip().matches("[0-9]{1,4}")) {
      throw new BuildException(
          "Redflag: option 'stableRuns' is '" + value + "', but must be a number from 0 to 9999.");
    }
    return value == null ? DEFAULT_STABLE_RUNS : Integer.parseInt(value.strip());
  }

  /**
   * Explores tests that have run once, and repeats them until several runs in a row add nothing to
   * the baseline.
   */
  public static void repeat(TestRun run, BuildOptions options, Tests tests, Consumer<String> log)
      throws BuildException {
    BuildResult first = BuildResult.of(List.of(run), options);
    int wanted = options.stableRuns();
    if (first.isEmpty() || wanted == 0) {
      return;
    }
    Set<String> known = new HashSet<>(first.baselineLines());
    new FirstCounts(run.directory()).keep(first.run());
    run.skipUnrepeatableTests();
    int runs = 1;
    BuildOptions exploring = options.exploring();
    if (exploring != null) {
      runs++;
      log.accept(
          "Redflag: baseline run 2 explores schedules for at most "
              + exploring.totalSeconds()
              + " s. Change that with -Dredflag.total=10m, or skip it with -Dredflag.explore=false (Gradle: -P).");
      run.renewTotalTime();
      String extent = new ExploredRun(run).execute(exploring, () -> tests.run(2));
      int added = addLines(known, run, options);
      log.accept(
          "Redflag: baseline run 2 added "
              + (added == 0 ? "nothing" : Plural.of(added, "line"))
              + "; "
              + extent);
    }
    int stable = 0;
    while (stable < wanted && runs < wanted * MAX_RUNS_PER_STABLE_RUN) {
      runs++;
      run.renewTotalTime();
      boolean passed = tests.run(runs);
      int added = addLines(known, run, options);
      stable = added == 0 ? stable + 1 : 0;
      log.accept(
          "Redflag: baseline run "
              + runs
              + " added "
              + (added == 0
                  ? "nothing (" + stable + " of " + wanted + " in a row)"
                  : Plural.of(added, "line"))
              + (passed ? "." : "; a test failed."));
    }
    log.accept(
        "Redflag: the baseline is "
            + (stable < wanted ? "still growing" : "stable")
            + " after "
            + Plural.of(runs, "run")
            + ".");
  }

  /** Adds the baseline lines of all runs so far, and returns how many of them are new. */
  private static int addLines(Set<String> known, TestRun run, BuildOptions options)
      throws BuildException {
    int before = known.size();
    known.addAll(BuildResult.of(List.of(run), options).baselineLines());
    return known.size() - before;
  }
}
