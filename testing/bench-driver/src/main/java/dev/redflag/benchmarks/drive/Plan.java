package dev.redflag.benchmarks.drive;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The JVMs of a measurement, which run one after another. A JVM that fails ends only the
 * measurement of its program under its setting, or of the whole program if it is the plain one.
 */
@NullMarked
public final class Plan {
  /** The setting without the agent. */
  public static final String PLAIN = "plain";

  /** Runs one JVM. */
  public interface Job {
    Fork run() throws IOException, InterruptedException, UsageException, Fork.FailedException;
  }

  /** Chooses the job for a detector, or for a plain run, and for the number of the repetition. */
  public interface Jobs {
    Job of(@Nullable DetectorSpec detector, int fork);
  }

  private record Step(String program, String setting, Job job) {}

  private final List<Step> steps = new ArrayList<>();
  private final Map<List<String>, Samples> samples = new HashMap<>();

  /** Adds one JVM to the samples of a program under a setting. */
  public void add(String program, String setting, Job job) {
    steps.add(new Step(program, setting, job));
  }

  /** Adds a plain JVM and one per detector in turn, so that background load affects all alike. */
  public void alternate(String program, List<DetectorSpec> detectors, int forks, Jobs jobs) {
    for (int fork = 0; fork < forks; fork++) {
      add(program, PLAIN, jobs.of(null, fork));
      for (DetectorSpec detector : detectors) {
        add(program, detector.label(), jobs.of(detector, fork));
      }
    }
  }

  /** Runs the JVMs, prints the progress, and returns the failures. */
  public List<Results.Failure> run() throws IOException, InterruptedException, UsageException {
    List<Results.Failure> failures = new ArrayList<>();
    int number = 0;
    for (Step step : steps) {
      number++;
      Samples cell = get(step.program, step.setting);
      if (cell.hasFailed() || get(step.program, PLAIN).hasFailed()) {
        continue;
      }
      System.err.printf(
          "bench: step %d of %d: %s, %s%n", number, steps.size(), step.program, step.setting);
      try {
        cell.add(step.job.run());
      } catch (Fork.FailedException e) {
        cell.fail(e);
        String detector = step.setting.equals(PLAIN) ? null : step.setting;
        failures.add(new Results.Failure(step.program, detector, e.getMessage()));
      }
    }
    return failures;
  }

  /** Runs the JVMs of a measurement that is useless if one of them fails. */
  void runOrFail() throws IOException, InterruptedException, UsageException, Fork.FailedException {
    List<Results.Failure> failures = run();
    if (!failures.isEmpty()) {
      throw new Fork.FailedException(failures.get(0).reason());
    }
  }

  /** Returns what has been measured of a program under a setting. */
  public Samples get(String program, String setting) {
    return samples.computeIfAbsent(List.of(program, setting), key -> new Samples());
  }
}
