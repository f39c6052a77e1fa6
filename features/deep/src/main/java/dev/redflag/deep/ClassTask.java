package dev.redflag.deep;

import dev.redflag.deep.agent.MethodMarks;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Some tests of one class that one step repeats together, with what they cover and cost. */
final class ClassTask {
  /** Two threads that meet at each write take longer than one. */
  private static final int COST_OF_TWINS = 3;

  /** A search means little with fewer schedules, or in less time. */
  private static final int MIN_SCHEDULES = 20;

  private static final long MIN_SEARCH_MILLIS = 3_000;
  private static final long MAX_SEARCH_MILLIS = 60_000;

  /** No single test may use up the time of exploration before the others have had their turn. */
  private static final long FIRST_SEARCH_MILLIS = 20_000;

  /** The value of a method that another thread enters while both threads share a class. */
  private static final int SHARING = 10;

  private static final int HOLDER = 10;

  final DeepStep step;
  final TestClass type;
  final Set<String> tests;

  /** The tests that have not had their turn. */
  final Set<String> waiting;

  /** The writing methods or the marks that the tests reach. */
  final Set<?> covers;

  /** An estimate of the time, without the start of a JVM. */
  long millis;

  /** Whether the test is explored in the JVM of the repetition, and not in a worker. */
  boolean isInPlace;

  /** Whether a test has finished its turn, so that the task has covered something. */
  boolean hasRun;

  /**
   * Whether all tests have run as twins in a JVM of rehearsals. They keep waiting, for spare time
   * in a JVM that checks everything.
   */
  boolean hasFollowed;

  /** How many invocations of the test had a search that the clock has cut short. */
  int cutShort;

  /** How many such searches have been started again. */
  int searches;

  private long longerSearchMillis;

  private ClassTask(DeepStep step, TestClass type, Set<String> tests, Set<?> covers, long millis) {
    this.step = step;
    this.type = type;
    this.tests = Set.copyOf(tests);
    this.waiting = new TreeSet<>(tests);
    this.covers = covers;
    this.millis = Math.max(1, millis);
  }

  /** Returns what a step has to do with a class. */
  static List<ClassTask> of(DeepStep step, TestClass type, Set<Integer> holderMarks) {
    Set<String> tests = new TreeSet<>(type.tests.keySet());
    tests.removeAll(type.ofOtherEngine);
    if (tests.isEmpty() && step != DeepStep.REHEARSALS && step != DeepStep.RERUNS) {
      return List.of();
    }
    return switch (step) {
      case REHEARSALS ->
          (type.marks.contains(MethodMarks.DATABASE) || !type.writers.isEmpty())
              ? rehearsalsOf(type)
              : List.of();
      case RERUNS ->
          List.of(new ClassTask(step, type, type.tests.keySet(), type.marks, type.millis()));
      case TWINS -> List.of(new ClassTask(step, type, tests, type.marks, millisAsTwins(type)));
      case SHARING -> {
        Set<Integer> reached = new HashSet<>(type.marks);
        reached.retainAll(holderMarks);
        yield reached.isEmpty()
            ? List.of()
            : List.of(new ClassTask(step, type, tests, reached, millisAsTwins(type)));
      }
      case EXPLORATION ->
          type.concurrent.entrySet().stream()
              .filter(test -> tests.contains(test.getKey()))
              .map(
                  test ->
                      new ClassTask(
                          step,
                          type,
                          Set.of(test.getKey()),
                          test.getValue(),
                          type.startMillis() + searchMillis(type, test.getKey())))
              .toList();
    };
  }

  /**
   * Returns a task with a few fast tests that call all writing methods of a class, and one with the
   * other tests, which cover nothing new.
   */
  private static List<ClassTask> rehearsalsOf(TestClass type) {
    Set<String> covered = new HashSet<>();
    Set<String> chosen = new HashSet<>();
    Set<String> others = new TreeSet<>(type.tests.keySet());
    ToDoubleFunction<String> rate =
        test ->
            type.writers.getOrDefault(test, Set.of()).stream()
                    .filter(method -> !covered.contains(method))
                    .count()
                / (1.0 + type.millisOf(Set.of(test)));
    while (!others.isEmpty()) {
      String best = Collections.max(others, Comparator.comparingDouble(rate));
      if (rate.applyAsDouble(best) == 0) {
        break;
      }
      others.remove(best);
      chosen.add(best);
      covered.addAll(type.writers.getOrDefault(best, Set.of()));
    }

    long setUp = type.setUpMillis;
    return Stream.of(
            new ClassTask(
                DeepStep.REHEARSALS, type, chosen, covered, setUp + type.millisOf(chosen)),
            new ClassTask(
                DeepStep.REHEARSALS, type, others, Set.of(), setUp + type.millisOf(others)))
        .filter(task -> !task.waiting.isEmpty())
        .toList();
  }

  /** Returns the task that runs some tests on the base of a change. */
  static ClassTask onBase(DeepStep step, TestClass type, Set<String> tests, boolean isInPlace) {
    tests.forEach(test -> type.tests.putIfAbsent(test, type.unrelated.getOrDefault(test, 0L)));
    long millis =
        step == DeepStep.EXPLORATION
            ? tests.stream().mapToLong(test -> searchMillis(type, test)).sum()
            : millisAsTwins(type);
    ClassTask task = new ClassTask(step, type, tests, Set.of(), millis);
    task.isInPlace = isInPlace;
    return task;
  }

  private static long millisAsTwins(TestClass type) {
    return type.setUpMillis + COST_OF_TWINS * (type.millis() - type.setUpMillis);
  }

  /** Returns the time that a meaningful search of a test's schedules needs. */
  private static long searchMillis(TestClass type, String test) {
    return Math.min(
        MAX_SEARCH_MILLIS,
        Math.max(MIN_SEARCH_MILLIS, MIN_SCHEDULES * type.tests.getOrDefault(test, 0L)));
  }

  /** Returns the least time that is worth a search of this task's test. */
  long shortestSearch() {
    return searchMillis(type, tests.iterator().next());
  }

  /** Returns the time after which the next search of this task's test is cut short. */
  long searchLimit() {
    return searches > 0 ? longerSearchMillis : Math.max(FIRST_SEARCH_MILLIS, shortestSearch());
  }

  /** Makes the test wait for another search, which may take this long. */
  void searchAgain(long searchMillis) {
    searches++;
    longerSearchMillis = searchMillis;
    waiting.addAll(tests);
  }

  /** Returns true if the tests have had their turn, and reached what they cover. */
  boolean isCovered() {
    return hasRun && (waiting.isEmpty() || hasFollowed);
  }

  /** Plans the search in place, where it needs no second start. */
  void exploreInPlace() {
    isInPlace = true;
    millis -= type.startMillis();
  }

  /** Returns the value of what the tests reach, and no earlier ones have. */
  long gain(Set<Object> covered, Map<Integer, Integer> ofCandidates, Set<Integer> holderMarks) {
    long gain = 0;
    for (Object each : covers) {
      if (!covered.contains(each)) {
        gain +=
            each instanceof Integer mark
                ? ofCandidates.getOrDefault(mark, holderMarks.contains(mark) ? HOLDER : 1)
                : 1;
      }
    }
    return (step == DeepStep.EXPLORATION && type.sharing.containsAll(waiting))
        ? SHARING * gain
        : gain;
  }
}
