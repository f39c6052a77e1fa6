package dev.redflag.deep;

import dev.redflag.agent.options.BuildLayout;
import dev.redflag.agent.options.OptionException;
import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.analysis.finding.Result;
import dev.redflag.analysis.rows.Rehearsals;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.scan.BaseCode;
import dev.redflag.analysis.scan.Change;
import dev.redflag.analysis.scan.Scan;
import dev.redflag.deep.agent.MethodMarks;
import dev.redflag.repeat.record.RecordedJvm;
import dev.redflag.repeat.record.TestLog;
import dev.redflag.repeat.record.TestPlan;
import dev.redflag.text.FirstNames;
import dev.redflag.text.Plural;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Limits a deep run to one change: its tests, and its results. Safe for several threads. */
final class ChangeScope {
  private final String revision;
  private final DeepRun.Changes changes;

  /** Whether the steps share one start of an application, unless the user has chosen their time. */
  final boolean startsOnce;

  /** Guarded by this object, like all fields below. */
  private BaseCode base = BaseCode.UNCHANGED;

  private Change ofMain = Change.NONE;
  private final Comparison comparison = new Comparison();
  private final List<Path> compilePath = new ArrayList<>();

  private Change ofTests = Change.NONE;
  private List<String> writers = List.of();
  private List<String> olderCandidates = List.of();

  /** By method of the change, the tests that have entered it. */
  private final Map<String, Set<String>> testsByMethod = new HashMap<>();

  private final Set<String> reaching = new HashSet<>();

  ChangeScope(String revision, DeepRun.Changes changes, boolean startsOnce) {
    this.startsOnce = startsOnce;
    this.revision = revision;
    this.changes = changes;
  }

  synchronized void addCompilePath(List<Path> entries) {
    compilePath.addAll(entries);
  }

  /** Returns the tests of an ordinary run that have changed, or that reach changed main code. */
  synchronized Set<String> addTests(
      List<TestLog.Line> lines, Collection<RecordedJvm> jvms, BuildLayout layout)
      throws IOException {
    List<Path> ofRun = jvms.stream().flatMap(jvm -> jvm.classPath().stream()).toList();
    List<Path> classPath = Stream.concat(ofRun.stream(), compilePath.stream()).toList();
    List<Path> testCode = pathsIn(lines, TestLog.Kind.TEST_CODE);
    // No test loads a class that has only constants, or a directory that has only resources.
    List<Path> mainCode =
        Stream.concat(
                pathsIn(lines, TestLog.Kind.CODE).stream(),
                ofRun.stream()
                    .filter(entry -> !testCode.contains(entry) && isMainCode(entry, layout)))
            .distinct()
            .toList();
    Path jdk =
        Path.of(
            jvms.stream()
                .map(jvm -> jvm.properties().get("java.home"))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(System.getProperty("java.home")));
    base = base.plus(changes.baseOf(mainCode, classPath, jdk));
    ofMain = ofMain.plus(base.change());
    ofTests = ofTests.plus(changes.baseOf(testCode, classPath, jdk).change());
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

  /**
   * Returns the changed classes that the base has too, each with the marks of its changed methods,
   * and the classes through which tests can share one that has lost a guard.
   */
  synchronized Map<String, List<Integer>> editedClasses() {
    Map<String, List<Integer>> classes = new TreeMap<>();
    ofMain.holders().forEach(holder -> classes.put(holder, new ArrayList<>()));
    for (String method : ofMain.reach()) {
      String owner = method.substring(0, method.lastIndexOf('.'));
      if (ofMain.classes().getOrDefault(owner, false)) {
        classes.computeIfAbsent(owner, key -> new ArrayList<>()).add(MethodMarks.of(method));
      }
    }
    return classes;
  }

  private static boolean isMainCode(Path entry, BuildLayout layout) {
    List<BuildLayout.Output> outputs =
        layout.outputs().stream().filter(output -> entry.startsWith(output.path())).toList();
    return outputs.isEmpty()
        ? Files.isDirectory(entry)
        : (Files.exists(entry) && outputs.stream().noneMatch(BuildLayout.Output::test));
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

  /** Runs the tests of the results that have not been compared on the base, if there is one. */
  void compare(List<BaseRuns.Sighting> sightings, Repeater repeater, Consumer<String> console)
      throws IOException, OptionException, InterruptedException {
    List<BaseRuns.Sighting> open;
    BaseCode code;
    synchronized (this) {
      open = sightings.stream().filter(each -> !comparison.has(each.result())).toList();
      code = base;
    }
    if (open.isEmpty() || code.obstacle() != null) {
      return;
    }
    Map<BaseRuns.Sighting, BaseRuns.Outcome> outcomes = new HashMap<>();
    if (code.copies().isEmpty()) { // The tests have run on the base's code already.
      open.forEach(each -> outcomes.put(each, new BaseRuns.Outcome(List.of(each.result()), true)));
    } else {
      console.accept(
          "Redflag: comparing " + Plural.of(open.size(), "result") + " with " + revision + ".");
      outcomes.putAll(BaseRuns.run(open, code.copies(), repeater));
    }
    synchronized (this) {
      open.forEach(each -> comparison.add(each, outcomes.get(each), ofMain));
    }
  }

  /** Returns true if the base shows a result too. */
  synchronized boolean isOlder(Result result) {
    return comparison.ageOf(result) == Comparison.Age.OLDER && !isOfChangedTest(result);
  }

  /** The changed tests have run on the base too, so their own bugs are on both sides. */
  private boolean isOfChangedTest(Result result) {
    return result.isInTestCode() && ofTests.touches(result);
  }

  /** Returns true if a finding is possible only because the change has removed a protection. */
  synchronized boolean isRegression(Finding finding) {
    return finding.confidence() == Finding.Confidence.POSSIBLE && comparison.hasLostGuard(finding);
  }

  /** Returns the fields and methods whose protection the change has removed. */
  synchronized Set<String> unguardedMembers() {
    return ofMain.lostGuards().stream()
        .flatMap(guard -> guard.members().stream())
        .collect(Collectors.toSet());
  }

  synchronized @Nullable String causeOf(Result result) {
    return comparison.causeOf(result);
  }

  private boolean isNew(Result result) {
    return !isOlder(result) && comparison.ageOf(result) != Comparison.Age.NEVER_SAFE;
  }

  /** Returns the results of a repetition that the base does not show. */
  synchronized Run narrow(Run run) {
    Exploration all = run.exploration();
    Rehearsals rows = run.rehearsals();
    return run.withFindings(
            run.findings().stream().filter(this::isNew).map(comparison::judge).toList())
        .withExploration(
            all == null
                ? null
                : new Exploration(
                    all.schedules(),
                    all.distinct(),
                    all.uncontrolled(),
                    all.seed(),
                    all.failures().stream().filter(this::isNew).toList(),
                    all.raceSchedules(),
                    all.tests()))
        .withRehearsals(
            rows == null
                ? null
                : new Rehearsals(
                    rows.methods(),
                    rows.races().stream().filter(this::isNew).toList(),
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
            "Redflag found %s in the base too, which cannot fail the run: %s. Run deep without the option since to see %s."
                .formatted(
                    Plural.of(all.size(), "older result"),
                    FirstNames.of(all),
                    all.size() == 1 ? "it" : "them"));
  }

  /** Returns the changed classes with state that no two threads have shared. */
  synchronized Set<String> unshared(Set<String> shared) {
    Set<String> names = new TreeSet<>(ofMain.classes().keySet());
    names.removeAll(shared);
    return names;
  }

  /** Returns why nothing was compared, or null if the base was compiled. */
  synchronized @Nullable String warning() {
    return base.warning();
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
