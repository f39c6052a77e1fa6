package dev.redflag.deep;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * How one step divides the time that is left. It is a pure function of the {@link Agenda} and the
 * times, which are in milliseconds since the epoch.
 *
 * @param batches the step's JVMs, in their order
 * @param freshEnd when the step's share ends
 * @param spareEnd until when no later step needs the time
 * @param twinsEnd when the share of the twins ends, if they follow rehearsals in their JVM
 */
record TimePlan(List<Batch> batches, long freshEnd, long spareEnd, long twinsEnd) {
  /** A failure at the end of a search must still be confirmed. */
  private static final double SEARCH_PART = 0.75;

  /** Returns the plan of a step that leaves the later steps their shares. */
  static TimePlan sharing(
      Agenda agenda, DeepStep step, Predicate<ClassTask> scope, long now, long end) {
    long freshEnd = end - agenda.reservedAfter(step, scope, end - now);
    long spareEnd = end - agenda.neededAfter(step, scope);
    List<Batch> batches = agenda.batches(step, scope, freshEnd - now);
    if (step != DeepStep.REHEARSALS) {
      return new TimePlan(batches, freshEnd, spareEnd, end);
    }
    long left = leftAfter(batches, now, freshEnd, end);
    return new TimePlan(
        agenda.withFollowers(batches, scope, left),
        freshEnd,
        spareEnd,
        end - agenda.reservedAfter(DeepStep.TWINS, scope, left));
  }

  /** Returns the plan of a step that may use all the time, because no later step could. */
  static TimePlan alone(
      Agenda agenda, DeepStep step, Predicate<ClassTask> scope, long now, long end) {
    List<Batch> batches = agenda.batches(step, scope, end - now);
    if (step == DeepStep.REHEARSALS) {
      batches = agenda.withFollowers(batches, scope, leftAfter(batches, now, end, end));
    }
    return new TimePlan(batches, end, end, end);
  }

  private static long leftAfter(List<Batch> batches, long now, long freshEnd, long end) {
    return end - Math.min(freshEnd, now + Agenda.MARGIN * millisOf(batches));
  }

  private static long millisOf(List<Batch> batches) {
    return batches.stream().mapToLong(Batch::millis).sum();
  }

  /**
   * Returns the tasks of a batch's next JVM, each with the time after which its tests do not start.
   */
  Map<ClassTask, Long> lastStarts(int batch, long now) {
    long later = millisOf(batches.subList(batch + 1, batches.size()));
    return batches.get(batch).lastStarts(now, freshEnd, spareEnd, twinsEnd, later);
  }

  /** Returns the time for each search of a JVM that has this much for all of its tasks. */
  static long searchMillis(List<ClassTask> tasks, long millis) {
    long longest = tasks.stream().mapToLong(ClassTask::searchLimit).max().orElseThrow();
    if (tasks.get(0).searches > 0) {
      return longest;
    }
    long starts = tasks.stream().mapToLong(task -> task.millis - task.shortestSearch()).sum();
    long each = (long) (SEARCH_PART * (millis - starts)) / tasks.size();
    return Math.min(
        longest,
        Math.max(each, tasks.stream().mapToLong(ClassTask::shortestSearch).min().orElseThrow()));
  }

  /**
   * Divides the last time among the searches that the clock has cut short. If it is too little for
   * all, the first ones get it.
   *
   * @return by task, the time for each invocation of its test
   */
  static Map<ClassTask, Long> longerSearches(List<ClassTask> cutShort, long millis) {
    for (int count = cutShort.size(); count > 0; count--) {
      List<ClassTask> some = cutShort.subList(0, count);
      // Each test runs once in a test JVM, and then in a worker.
      long starts =
          some.stream()
              .mapToLong(task -> 2 * task.type.startMillis() + task.type.millisOf(task.tests))
              .sum();
      long each =
          (long) (SEARCH_PART * (millis - starts))
              / some.stream().mapToInt(task -> task.cutShort).sum();
      if (some.stream().allMatch(task -> each >= task.shortestSearch())) {
        Map<ClassTask, Long> times = new LinkedHashMap<>();
        some.forEach(task -> times.put(task, each));
        return Collections.unmodifiableMap(times);
      }
    }
    return Map.of();
  }
}
