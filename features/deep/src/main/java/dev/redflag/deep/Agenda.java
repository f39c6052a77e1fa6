package dev.redflag.deep;

import dev.redflag.analysis.finding.Candidate;
import dev.redflag.deep.agent.MethodMarks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which tests each step repeats next: those that cover the most new code per second. It
 * reads no clock.
 */
final class Agenda {
  private static final int LIKELY_CANDIDATE = 1_000;
  private static final int OTHER_CANDIDATE = 50;

  /** The factor by which an estimate may be too low without taking time from a later step. */
  static final int MARGIN = 2;

  private record Rated(ClassTask task, boolean reachesCandidate, double rate) {}

  private final List<ClassTask> tasks = new ArrayList<>();
  private final Map<Integer, Integer> ofCandidates = new HashMap<>();
  private final Set<Object> urgent = new HashSet<>();
  private final Set<Integer> holderMarks = new HashSet<>();

  /** Adds the work of a step on a suite. */
  void add(DeepStep step, OrdinaryRun origin) {
    holderMarks.addAll(origin.guesses.marks());
    for (TestClass type : origin.repeatable()) {
      List<ClassTask> ofType = ClassTask.of(step, type, holderMarks);
      ofType.forEach(
          task -> task.isInPlace = step == DeepStep.EXPLORATION && origin.exploresInPlace);
      if (step == DeepStep.REHEARSALS && origin.startsOnce(type.launch)) {
        // A test that writes nothing would only fill the caches before the twins.
        ofType.forEach(task -> task.waiting.retainAll(type.writers.keySet()));
      }
      add(ofType.stream().filter(task -> !task.waiting.isEmpty()).toList());
    }
  }

  void add(List<ClassTask> more) {
    tasks.addAll(more);
  }

  /**
   * Prefers the tests that reach the candidates of the scan. However slow they are, those come
   * first that reach a likely one, or any candidate of a change.
   */
  void prefer(List<Candidate> candidates, boolean areOfChange) {
    for (Candidate candidate : candidates) {
      int value = candidate.isLikely() ? LIKELY_CANDIDATE : OTHER_CANDIDATE;
      if (candidate.isLikely() || areOfChange) {
        urgent.add(MethodMarks.of(candidate.write().method()));
      }
      candidate
          .accesses()
          .forEach(access -> ofCandidates.merge(MethodMarks.of(access.method()), value, Math::max));
    }
  }

  /** Starts no more workers for classes that have shared a JVM, and so likely an application. */
  void exploreInPlace(TestClass.Launch launch) {
    in(launch, tasksOf(DeepStep.EXPLORATION)).forEach(ClassTask::exploreInPlace);
  }

  List<ClassTask> tasksOf(DeepStep step) {
    return tasks.stream().filter(task -> task.step == step).toList();
  }

  /**
   * Returns the tasks whose search the clock has cut short, those with the fewest searches first.
   */
  List<ClassTask> cutShort(Predicate<ClassTask> scope) {
    return tasks.stream()
        .filter(task -> task.cutShort > 0 && scope.test(task))
        .sorted(Comparator.comparingInt(task -> task.searches))
        .toList();
  }

  /** Returns the waiting tasks that cover something new, in the order of their gain per second. */
  List<ClassTask> fresh(DeepStep step, Predicate<ClassTask> scope) {
    Set<Object> covered = new HashSet<>();
    tasksOf(step).stream()
        .filter(ClassTask::isCovered)
        .forEach(task -> covered.addAll(task.covers));
    PriorityQueue<Rated> queue =
        new PriorityQueue<>(
            Comparator.comparing(Rated::reachesCandidate)
                .thenComparingDouble(Rated::rate)
                .reversed()
                .thenComparing(rated -> rated.task.waiting.iterator().next()));
    waiting(step, scope).forEach(task -> queue.add(rate(task, covered)));
    List<ClassTask> order = new ArrayList<>();
    // A gain only shrinks, so a task that keeps its rate is still the best.
    while (!queue.isEmpty() && queue.element().rate > 0) {
      Rated before = queue.remove();
      Rated now = rate(before.task, covered);
      if (now.rate < before.rate) {
        queue.add(now);
      } else {
        order.add(now.task);
        covered.addAll(now.task.covers);
      }
    }
    return order;
  }

  private Rated rate(ClassTask task, Set<Object> covered) {
    return new Rated(
        task,
        urgent.stream().anyMatch(mark -> task.covers.contains(mark) && !covered.contains(mark)),
        (double) task.gain(covered, ofCandidates, holderMarks) / task.millis);
  }

  List<ClassTask> waiting(DeepStep step, Predicate<ClassTask> scope) {
    return tasksOf(step).stream().filter(scope).filter(task -> !task.waiting.isEmpty()).toList();
  }

  /** Returns the estimated time of some tasks, with the starts of their JVMs. */
  static long millisOf(List<ClassTask> some) {
    Map<TestClass.Launch, Long> starts = new HashMap<>();
    some.forEach(task -> starts.putIfAbsent(task.type.launch, task.type.startMillis()));
    return some.stream().mapToLong(task -> task.millis).sum()
        + starts.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Returns the time that the later steps need for everything new. */
  long neededAfter(DeepStep step, Predicate<ClassTask> scope) {
    return laterThan(step).mapToLong(later -> MARGIN * millisOf(fresh(later, scope))).sum();
  }

  /**
   * Returns the part of some time that a step leaves to the later ones. Each gets what it needs, up
   * to its weighted share, and nothing if that share cannot cover its start or would cost this step
   * its own.
   */
  long reservedAfter(DeepStep step, Predicate<ClassTask> scope, long millis) {
    Map<DeepStep, List<ClassTask>> work = new EnumMap<>(DeepStep.class);
    laterThan(step).forEach(later -> work.put(later, fresh(later, scope)));
    work.values().removeIf(List::isEmpty);
    int weights = step.weight + work.keySet().stream().mapToInt(later -> later.weight).sum();
    long available = millis - MARGIN * shortestStart(fresh(step, scope));
    long reserved = 0;
    for (Map.Entry<DeepStep, List<ClassTask>> later : work.entrySet()) {
      long share =
          Math.min(millis * later.getKey().weight / weights, MARGIN * millisOf(later.getValue()));
      if (share >= shortestStart(later.getValue()) && reserved + share <= available) {
        reserved += share;
      }
    }
    return reserved;
  }

  private static long shortestStart(List<ClassTask> some) {
    return some.stream().mapToLong(task -> task.type.startMillis()).min().orElse(0);
  }

  private static Stream<DeepStep> laterThan(DeepStep step) {
    return Stream.of(DeepStep.values()).filter(other -> other.compareTo(step) > 0);
  }

  /** Returns the JVMs of a step that has some time, with the most promising one first. */
  List<Batch> batches(DeepStep step, Predicate<ClassTask> scope, long millis) {
    List<ClassTask> fresh = fresh(step, scope);
    List<ClassTask> spare = new ArrayList<>(waiting(step, scope));
    spare.removeAll(new HashSet<>(fresh));
    spare.sort(Comparator.comparingLong(task -> task.millis));
    Map<TestClass.Launch, Long> chosen = new LinkedHashMap<>();
    long total = 0;
    for (ClassTask task : fresh) {
      long cost =
          total >= millis
              ? 0
              : task.millis + (chosen.containsKey(task.type.launch) ? 0 : task.type.startMillis());
      chosen.merge(task.type.launch, cost, Long::sum);
      total += cost;
    }
    spare.forEach(task -> chosen.putIfAbsent(task.type.launch, 0L));
    List<Batch> batches = new ArrayList<>();
    chosen.forEach(
        (launch, cost) ->
            batches.add(
                new Batch(step, launch, in(launch, fresh), in(launch, spare), List.of(), cost)));
    return batches;
  }

  /**
   * Adds twins to the JVMs of rehearsals if a start of their own would take most of their time. A
   * JVM of their own finds more: it checks the dependencies, and its caches are empty.
   *
   * @param twinsMillis the time that the rehearsals leave
   */
  List<Batch> withFollowers(List<Batch> rehearsals, Predicate<ClassTask> scope, long twinsMillis) {
    long perStart =
        twinsMillis / Math.max(1, rehearsals.stream().filter(each -> each.millis() > 0).count());
    List<Batch> batches = new ArrayList<>();
    for (Batch batch : rehearsals) {
      // A class that runs twice in a JVM may fail, because its set-up may create a table.
      Set<TestClass> rehearsed = new HashSet<>();
      batch.fresh().forEach(task -> rehearsed.add(task.type));
      Predicate<ClassTask> follows =
          task ->
              task.type.launch.equals(batch.launch())
                  && !rehearsed.contains(task.type)
                  && task.type.reusesApplication()
                  && MARGIN * task.type.startMillis() > perStart;
      batches.add(
          rehearsed.isEmpty()
              ? batch
              : batch.followedBy(fresh(DeepStep.TWINS, scope.and(follows))));
    }
    return batches;
  }

  private static List<ClassTask> in(TestClass.Launch launch, List<ClassTask> some) {
    return some.stream().filter(task -> task.type.launch.equals(launch)).toList();
  }
}
