package dev.redflag.deep;

import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.Reason;
import dev.redflag.repeat.record.TestLog;
import dev.redflag.repeat.record.TestLog.Kind;
import dev.redflag.repeat.record.TestPlan;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reduces the outcomes that a JVM has logged to one per planned test method. A line about a class
 * counts for all its tests, and a method with several invocations needs only one that finishes.
 */
final class TestOutcomes {
  /** The line of an unfinished test names the class of its exception. */
  private static final String MOCKITO_ERRORS = "org.mockito.exceptions.";

  private final Set<String> planned;
  private final List<TestLog.Line> lines;
  private final Set<String> passed;
  private final Map<String, Miss> misses = new TreeMap<>();
  private final Map<String, Reason> details = new HashMap<>();

  TestOutcomes(DeepStep step, Set<String> planned, List<TestLog.Line> lines, OrdinaryRun origin) {
    this.planned = planned;
    this.lines = lines;
    this.passed = testsWith(Kind.PASSED);
    for (TestLog.Line line : lines) {
      Miss miss = missOf(line);
      // A test with the annotation @Twins logs its twins in every step.
      if (miss != null && (step.runsTwins() || !miss.isOfTwins())) {
        Collection<String> concerned =
            line.subject().isEmpty() ? planned : origin.testsOf(line.subject());
        String detail = (miss == Miss.REFUSED || miss == Miss.FAILED) ? "" : line.value();
        concerned.stream()
            .filter(planned::contains)
            .forEach(test -> add(test, miss, Reason.of(detail)));
      }
    }
    Set<String> failed = testsWith(Kind.FAILED);
    Set<String> finishedAsTwins = testsWith(Kind.FINISHED_AS_TWINS);
    for (String test : passed) {
      Miss miss = misses.get(test);
      // A parameterized test may skip some of its invocations, as it did in the ordinary run.
      if ((miss == Miss.FAILED && !failed.contains(test))
          || (miss != null && miss.isOfTwins() && finishedAsTwins.contains(test))) {
        misses.remove(test);
        details.remove(test);
      }
    }
  }

  private static @Nullable Miss missOf(TestLog.Line line) {
    return switch (line.kind()) {
      case SERVER, HOST, PROCESS, FILE, NATIVE -> Miss.REFUSED;
      case STOPPED -> Miss.HUNG;
      case NOT_TWINNED -> Miss.NOT_TWINNED;
      case UNFINISHED ->
          line.value().contains(MOCKITO_ERRORS) ? Miss.ON_SHARED_MOCK : Miss.UNFINISHED;
      case FAILED_AFTER_REHEARSAL -> Miss.FAILED_AFTER_REHEARSAL;
      case FAILED, ABORTED -> Miss.FAILED;
      default -> null;
    };
  }

  private Set<String> testsWith(Kind kind) {
    return linesOf(kind)
        .map(TestLog.Line::subject)
        .filter(planned::contains)
        .collect(Collectors.toCollection(HashSet::new));
  }

  private Stream<TestLog.Line> linesOf(Kind... kinds) {
    return lines.stream().filter(line -> List.of(kinds).contains(line.kind()));
  }

  /** Keeps the miss that comes first in {@link Miss}, with its first detail. */
  private void add(String test, Miss miss, @Nullable Reason detail) {
    Miss earlier = misses.get(test);
    if (earlier == null || miss.compareTo(earlier) < 0) {
      misses.put(test, miss);
      details.remove(test);
    }
    if (misses.get(test) == miss && detail != null && !detail.text().isEmpty()) {
      details.putIfAbsent(test, detail);
    }
  }

  /**
   * Adds the searches of exploration, and leaves out the passed tests that ran under no schedule.
   *
   * @param isInPlace whether the schedules have replaced a test's own run. Otherwise a flaky test
   *     may fail that run, and has still been explored.
   */
  void addSearches(List<ExploredTest> searches, boolean isInPlace) {
    Set<String> unexplored = new HashSet<>(passed);
    for (ExploredTest search : searches) {
      String test = TestPlan.keyOf(search.test());
      if (search.isExplored()) {
        unexplored.remove(test);
        if (!isInPlace && misses.get(test) == Miss.FAILED) {
          misses.remove(test);
          passed.add(test);
        }
      }
    }
    unexplored.forEach(test -> add(test, Miss.NOT_EXPLORED, null));
    for (ExploredTest search : searches) {
      String test = TestPlan.keyOf(search.test());
      if (unexplored.contains(test)) {
        add(test, Miss.NOT_EXPLORED, search.reason());
      }
    }
  }

  /** Notes that a test could have run, which leaves it out if it has no outcome. */
  void addTurn(String test) {
    if (!passed.contains(test)) {
      misses.putIfAbsent(test, Miss.NOT_RUN);
    }
  }

  /** Returns the tests of which an invocation has passed. Some of them may have a miss too. */
  Set<String> passed() {
    return new TreeSet<>(passed);
  }

  /** Returns the tests that have passed or thrown themselves, and not only through their class. */
  Set<String> started() {
    return linesOf(Kind.PASSED, Kind.UNFINISHED)
        .map(TestLog.Line::subject)
        .filter(planned::contains)
        .collect(Collectors.toSet());
  }

  Map<String, Miss> misses() {
    return new TreeMap<>(misses);
  }

  /** Returns, by test with a miss, the line at which it waited or what its step says about it. */
  Map<String, Reason> details() {
    return Map.copyOf(details);
  }

  /** Returns the first exception of a test or a class, or an empty string. */
  String firstException() {
    return Stream.concat(
            linesOf(Kind.FAILED), linesOf(Kind.UNFINISHED, Kind.FAILED_AFTER_REHEARSAL))
        .map(TestLog.Line::value)
        .filter(text -> !text.isEmpty())
        .findFirst()
        .orElse("");
  }
}
