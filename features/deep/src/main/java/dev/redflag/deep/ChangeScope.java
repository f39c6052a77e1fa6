package dev.redflag.deep;

import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.analysis.finding.Result;
import dev.redflag.analysis.rows.Rehearsals;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.scan.Change;
import dev.redflag.analysis.scan.Scan;
import dev.redflag.deep.agent.MethodMarks;
import dev.redflag.repeat.record.TestLog;
import dev.redflag.repeat.record.TestPlan;
import dev.redflag.text.FirstNames;
import dev.redflag.text.Plural;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Limits a deep run to one change: its tests, and its results. Safe for several threads. */
final class ChangeScope {
  private final String revision;
  private final DeepRun.Changes changes;

  /** Guarded by this object, like all fields below. */
  private Change ofMain = Change.NONE;

  private Change ofTests = Change.NONE;
  private List<String> writers = List.of();
  private List<String> olderCandidates = List.of();

  /** By method of the change, the tests that have entered it. */
  private final Map<String, Set<String>> testsByMethod = new HashMap<>();

  private final Set<String> reaching = new HashSet<>();

  ChangeScope(String revision, DeepRun.Changes changes) {
    this.revision = revision;
    this.changes = changes;
  }

  /** Returns the tests of an ordinary run that have changed, or that reach changed main code. */
  synchronized Set<String> addTests(List<TestLog.Line> lines) throws IOException {
    ofMain = ofMain.plus(changes.in(pathsIn(lines, TestLog.Kind.CODE)));
    ofTests = ofTests.plus(changes.in(pathsIn(lines, TestLog.Kind.TEST_CODE)));
    Map<Integer, List<String>> byMark =
        ofMain.reach().stream().collect(Collectors.groupingBy(MethodMarks::of));
    Set<String> tests = new HashSet<>();
    for (TestLog.Line line : lines) {
      if (line.kind() == TestLog.Kind.ORIGIN && isChanged(line.subject())) {
        tests.add(line.subject());
      } else if (line.kind() == TestLog.Kind.ENTERED) {
        for (int mark : line.numbers()) {
          for (String method : byMark.getOrDefault(mark, List.of())) {
            testsByMethod.computeIfAbsent(method, key -> new HashSet<>()).add(line.subject());
            tests.add(line.subject());
          }
        }
      }
    }
    reaching.addAll(tests);
    return tests;
  }

  /** Returns by class that the change has deprived of synchronization the marks of its part. */
  synchronized Map<String, List<Integer>> unguardedClasses() {
    Map<String, List<Integer>> classes = new TreeMap<>();
    for (String method : ofMain.reach()) {
      String owner = method.substring(0, method.lastIndexOf('.'));
      if (ofMain.unguarded().contains(owner)) {
        classes.computeIfAbsent(owner, key -> new ArrayList<>()).add(MethodMarks.of(method));
      }
    }
    return classes;
  }

  private static List<Path> pathsIn(List<TestLog.Line> lines, TestLog.Kind kind) {
    return lines.stream()
        .filter(line -> line.kind() == kind)
        .map(line -> Path.of(line.value()))
        .distinct()
        .toList();
  }

  private boolean isChanged(String test) {
    return ofTests.methods().containsKey(TestPlan.keyOf(test).replace('#', '.'));
  }

  /** Adds what the scan knows, also about the classes that no test has loaded. */
  synchronized void addScan(Scan.Since since) {
    ofMain = ofMain.plus(since.change());
    writers = since.writers();
    olderCandidates = since.older();
  }

  /** A new test does not make the older bugs of main code part of the change. */
  private boolean covers(Result result) {
    return ofMain.covers(result)
        || (result.isInTestCode() && ofTests.covers(result))
        || (result instanceof Failure && result.tests().stream().anyMatch(this::isChanged));
  }

  /** Returns the results of a repetition that belong to the change. */
  synchronized Run narrow(Run run) {
    Exploration all = run.exploration();
    Rehearsals rows = run.rehearsals();
    return run.withFindings(run.findings().stream().filter(this::covers).toList())
        .withExploration(
            all == null
                ? null
                : new Exploration(
                    all.schedules(),
                    all.distinct(),
                    all.uncontrolled(),
                    all.seed(),
                    all.failures().stream().filter(this::covers).toList(),
                    all.raceSchedules(),
                    all.tests()))
        .withRehearsals(
            rows == null
                ? null
                : new Rehearsals(
                    rows.methods(),
                    rows.races().stream().filter(this::covers).toList(),
                    rows.notRehearsed(),
                    rows.unfinished()));
  }

  /** Returns the one line about the results outside the change, given the names of some. */
  synchronized List<String> remarksOn(Set<String> older) {
    Set<String> all = new TreeSet<>(older);
    all.addAll(olderCandidates);
    return all.isEmpty()
        ? List.of()
        : List.of(
            "Outside this change, Redflag has %s, which cannot fail the run: %s. Run deep without the option since to see %s."
                .formatted(
                    Plural.of(all.size(), "older result"),
                    FirstNames.of(all),
                    all.size() == 1 ? "it" : "them"));
  }

  /** Returns the sentence that measures the change. */
  synchronized String summary() {
    int members = ofMain.methods().size() + ofMain.fields().size();
    if (members == 0 && reaching.isEmpty()) {
      return "no main code and no test that ran has changed since "
          + revision
          + ", so nothing was repeated.";
    }
    return "the change since %s has %s and %s of main code, and concerns %s."
        .formatted(
            revision,
            Plural.of(ofMain.methods().size(), "method"),
            Plural.of(ofMain.fields().size(), "field"),
            Plural.of(reaching.size(), "test"));
  }

  /**
   * Returns the gaps that name the writing methods which no repetition has run.
   *
   * @param isRepeatable whether a test may be repeated
   * @param hasRun whether twins or rehearsals have finished a test
   * @param found the results, whose methods need no such gap
   */
  synchronized List<Gap> gaps(
      Predicate<String> isRepeatable,
      Predicate<String> hasRun,
      Run found,
      Function<Set<String>, String> names) {
    Map<String, Set<String>> byReason = new TreeMap<>();
    Set<String> racing =
        found.findings().stream()
            .flatMap(finding -> finding.lanes().stream())
            .flatMap(lane -> lane.stack().stream())
            .map(Frames::method)
            .collect(Collectors.toSet());
    for (String writer : writers) {
      Set<String> tests = testsByMethod.getOrDefault(writer, Set.of());
      if (tests.stream().noneMatch(hasRun) && !racing.contains(writer)) {
        String reason =
            tests.isEmpty()
                ? "no test reaches %s"
                : tests.stream().anyMatch(isRepeatable)
                    ? "neither twins nor rehearsals finished a test that reaches %s"
                    : "no test that reaches %s may be repeated";
        byReason.computeIfAbsent(reason, key -> new TreeSet<>()).add(writer);
      }
    }
    List<Gap> gaps = new ArrayList<>();
    byReason.forEach(
        (reason, methods) -> {
          boolean isOne = methods.size() == 1;
          gaps.add(
              new Gap(
                  Gap.UNCOUNTED,
                  "%s that %s shared state or rows, because %s: %s."
                      .formatted(
                          Plural.of(methods.size(), "changed method"),
                          isOne ? "writes" : "write",
                          reason.formatted(isOne ? "it" : "them"),
                          names.apply(methods))));
        });
    return gaps;
  }
}
