package dev.redflag.analysis.explore;

import dev.redflag.analysis.finding.Failure;
import java.util.ArrayList;
import java.util.Comparator;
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
 * @param tests the tests whose exploration was asked for, or the program
 */
public record Exploration(
    long schedules,
    long distinct,
    long uncontrolled,
    long seed,
    List<Failure> failures,
    Map<String, String> raceSchedules,
    List<ExploredTest> tests) {

  public Exploration {
    failures = List.copyOf(failures);
    raceSchedules = Map.copyOf(raceSchedules);
    tests = List.copyOf(tests);
  }

  /** Returns the exploration of one test or program. */
  public static Exploration of(
      ExploredTest test, long seed, List<Failure> failures, Map<String, String> raceSchedules) {
    return new Exploration(
        test.schedules(),
        test.distinct(),
        test.uncontrolled(),
        seed,
        failures,
        raceSchedules,
        List.of(test));
  }

  /** Returns the failures that fail the run: they are neither suppressed nor only suspected. */
  public List<Failure> openFailures() {
    return failures.stream().filter(Failure::fails).toList();
  }

  /** Returns this exploration with each failure replaced. */
  public Exploration mapFailures(UnaryOperator<Failure> change) {
    List<Failure> changed = failures.stream().map(change).toList();
    return new Exploration(schedules, distinct, uncontrolled, seed, changed, raceSchedules, tests);
  }

  /** Returns the exploration of one test with the name that its framework shows. */
  public Exploration withDisplayName(@Nullable String name) {
    List<ExploredTest> named = tests.stream().map(test -> test.withDisplayName(name)).toList();
    return new Exploration(schedules, distinct, uncontrolled, seed, failures, raceSchedules, named)
        .mapFailures(failure -> failure.withDisplayName(name));
  }

  /** Returns the failures that need a stall and are not suppressed, the shortest margin first. */
  public List<Failure> byMargin() {
    return failures.stream()
        .filter(failure -> failure.margin() != null && !failure.suppressed())
        .sorted(Comparator.comparingLong(Exploration::marginOf))
        .toList();
  }

  private static long marginOf(Failure failure) {
    return failure.margin() == null ? 0 : failure.margin().millis();
  }

  private static Failure better(Failure kept, Failure next) {
    if (kept.suspected() == next.suspected() && marginOf(kept) != marginOf(next)) {
      return marginOf(kept) < marginOf(next) ? kept : next;
    }
    return (!kept.suspected() && (kept.replayable() || next.suspected())) ? kept : next;
  }

  /** Adds up two explorations. */
  public static @Nullable Exploration merge(
      @Nullable Exploration one, @Nullable Exploration other) {
    if (one == null || other == null) {
      return one == null ? other : one;
    }
    return merge(List.of(one, other));
  }

  /**
   * Adds up at least one exploration. A test that ran several times counts once. Of failures with
   * one id, the best confirmed one is kept.
   */
  public static Exploration merge(List<Exploration> parts) {
    Map<String, Failure> failures = new LinkedHashMap<>();
    Map<String, String> raceSchedules = new HashMap<>();
    Map<String, ExploredTest> tests = new LinkedHashMap<>();
    for (Exploration part : parts) {
      for (Failure failure : part.failures) {
        failures.merge(failure.id(), failure, Exploration::better);
      }
      part.raceSchedules.forEach(raceSchedules::putIfAbsent);
      for (ExploredTest test : part.tests) {
        tests.merge(test.test() + '\n' + test.displayName(), test, ExploredTest::beside);
      }
    }
    return new Exploration(
        parts.stream().mapToLong(Exploration::schedules).sum(),
        parts.stream().mapToLong(Exploration::distinct).sum(),
        parts.stream().mapToLong(Exploration::uncontrolled).sum(),
        parts.get(0).seed,
        new ArrayList<>(failures.values()),
        raceSchedules,
        new ArrayList<>(tests.values()));
  }
}
