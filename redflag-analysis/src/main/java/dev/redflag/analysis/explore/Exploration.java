package dev.redflag.analysis.explore;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What exploration did in a run.
 *
 * @param schedules the number of schedules, without those that only replayed or shrank another
 * @param distinct the number of different schedules. Each JVM counts its own.
 * @param uncontrolled the number of schedules in which something happened outside control
 * @param seed the seed of the first JVM
 * @param raceSchedules by the id of a finding, the file of a schedule that shows it
 */
public record Exploration(
    long schedules,
    long distinct,
    long uncontrolled,
    long seed,
    List<Failure> failures,
    Map<String, String> raceSchedules) {

  public Exploration {
    failures = List.copyOf(failures);
    raceSchedules = Map.copyOf(raceSchedules);
  }

  /** Returns the failures that no suppression covers. */
  public List<Failure> openFailures() {
    return failures.stream().filter(failure -> !failure.suppressed()).toList();
  }

  /** Returns this exploration with each failure replaced. */
  public Exploration mapFailures(UnaryOperator<Failure> change) {
    List<Failure> changed = failures.stream().map(change).toList();
    return new Exploration(schedules, distinct, uncontrolled, seed, changed, raceSchedules);
  }

  /** Adds up two explorations. Of two failures with one id, a replayable one is kept. */
  public static @Nullable Exploration merge(
      @Nullable Exploration one, @Nullable Exploration other) {
    if (one == null || other == null) {
      return one == null ? other : one;
    }
    Map<String, Failure> failures = new LinkedHashMap<>();
    for (Exploration part : List.of(one, other)) {
      for (Failure failure : part.failures) {
        failures.merge(failure.id(), failure, (kept, next) -> kept.replayable() ? kept : next);
      }
    }
    Map<String, String> raceSchedules = new HashMap<>(other.raceSchedules);
    raceSchedules.putAll(one.raceSchedules);
    return new Exploration(
        one.schedules + other.schedules,
        one.distinct + other.distinct,
        one.uncontrolled + other.uncontrolled,
        one.seed,
        new ArrayList<>(failures.values()),
        raceSchedules);
  }
}
