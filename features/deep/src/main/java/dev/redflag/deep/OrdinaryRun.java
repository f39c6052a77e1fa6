package dev.redflag.deep;

import dev.redflag.agent.mode.frameworks.adapter.Framework;
import dev.redflag.agent.options.BuildLayout;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.OptionReader;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.tests.TestId;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Tool;
import dev.redflag.deep.Omissions.Reason;
import dev.redflag.deep.agent.MethodMarks;
import dev.redflag.repeat.record.Effect;
import dev.redflag.repeat.record.RecordedJvm;
import dev.redflag.repeat.record.TestLog;
import dev.redflag.report.session.SessionFolder;
import dev.redflag.text.Quotes;
import dev.redflag.text.TestPattern;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the logs of a suite's ordinary run say about its tests. */
final class OrdinaryRun {
  private static final String UNFILTERED =
      "Run the build without a filter of test methods, and with at most one @Factory class.";

  /** The advice on consent names these tests. */
  private static final Reason HAS_EFFECT = new Reason("they have an effect outside the build", "");

  private static final String FIX = "Make them pass first.";
  private static final String PROVIDE = "Provide what their assumptions need.";

  final TestSuite suite;
  final Map<Option, String> options;

  /** False if the user has selected the steps. */
  final boolean isDeep;

  /** Whether the user has asked for that. */
  final boolean exploresInPlace;

  /** The tests that have used a second thread. */
  final Set<String> threaded;

  /** The tests that are repeated although they have failed. Only exploration alone takes those. */
  final Set<String> flaky = new HashSet<>();

  /** The directories and jars from which the tests have loaded main code. */
  final Set<Path> mainCode = new LinkedHashSet<>();

  final Guesses guesses = new Guesses();

  /** The members whose protection the change has removed. */
  final Set<String> unguarded;

  /** By test that is not repeated, the reason. */
  final Map<String, Reason> leftOut = new TreeMap<>();

  /** The tests that have an effect outside the build. */
  final Set<String> withEffects = new HashSet<>();

  private final Set<TestLog.Kind> kinds;
  final Path logs;

  /** How many tests have passed, with each invocation of a method. */
  final long passes;

  private final Omissions omissions;

  /** By test, those on which it depends directly. */
  private final Map<String, Set<String>> prerequisites = new HashMap<>();

  private final Map<String, RecordedJvm> jvms = new HashMap<>();

  /**
   * Every test, also one that is not repeated, with the class through which it was first reached.
   */
  private final NavigableMap<String, TestClass> classOf = new TreeMap<>();

  final Selections selections;

  /** The only tests that matter, if the run is limited to a change. */
  private final @Nullable Set<String> ofChange;

  private final boolean startsOnce;

  /**
   * Reads the logs in a directory, and adds the tests that must not be repeated to the omissions.
   */
  OrdinaryRun(
      TestSuite suite,
      Path logs,
      Omissions omissions,
      @Nullable ChangeScope scope,
      List<DeepStep> steps)
      throws IOException, OptionException {
    this.suite = suite;
    this.logs = logs;
    this.options = OptionReader.readSession(suite.directory());
    List<TestLog.Line> lines = TestLog.readAll(logs);
    this.isDeep = steps.equals(DeepStep.OF_DEEP);
    this.exploresInPlace = Options.flag(Option.IN_PLACE, options);
    this.threaded = subjectsOf(lines, TestLog.Kind.THREADED);
    if (steps.equals(List.of(DeepStep.EXPLORATION))) {
      flaky.addAll(subjectsOf(lines, TestLog.Kind.FAILED));
      flaky.retainAll(threaded);
    }
    this.kinds = lines.stream().map(TestLog.Line::kind).collect(Collectors.toSet());
    this.omissions = omissions;
    this.passes = lines.stream().filter(line -> line.kind() == TestLog.Kind.PASSED).count();
    addClasses(lines);
    BuildLayout layout = BuildLayout.read(suite.directory());
    this.ofChange = scope == null ? null : scope.addTests(lines, jvms.values(), layout);
    this.startsOnce = scope != null && scope.startsOnce;
    guesses.addEdited(scope == null ? Map.of() : scope.editedClasses());
    this.unguarded = scope == null ? Set.of() : scope.unguardedMembers();
    for (RecordedJvm jvm : jvms.values()) {
      omissions.consent.follow(options, layout, jvm.properties());
    }
    leaveOutExcluded();
    lines.forEach(this::leaveOutAfter);
    leaveOutUnproven(lines);
    this.selections = new Selections(lines, maySetUp(lines));
    leaveOutDependents(lines);
    leftOut.forEach(
        (test, reason) -> {
          if (!reason.equals(HAS_EFFECT) && matters(test)) {
            omissions.addNotRepeated(test, reason);
          }
        });
    lines.forEach(this::describe);
    measureStarts(lines);
  }

  /** Returns true if the repetitions have a total time to divide. */
  boolean hasTotal() {
    return isDeep || options.containsKey(Option.TOTAL);
  }

  /** Returns true if the steps of a launch share one JVM, because it starts an application. */
  boolean startsOnce(TestClass.Launch launch) {
    return startsOnce
        && repeatable().stream()
            .anyMatch(type -> type.launch.equals(launch) && type.startsApplication());
  }

  private boolean matters(String test) {
    return ofChange == null || ofChange.contains(test);
  }

  private void addClasses(List<TestLog.Line> lines) throws IOException {
    Map<List<String>, TestClass> classes = new HashMap<>();
    Map<List<String>, String> settings = new HashMap<>();
    for (TestLog.Line line : lines) {
      if (line.kind() == TestLog.Kind.CONFIGURED) {
        settings.putIfAbsent(List.of(line.jvm(), line.subject()), line.value());
      } else if (line.kind() == TestLog.Kind.ORIGIN && hasRecord(line.jvm())) {
        String[] words = line.value().split(" ", 3);
        TestClass.Launch launch =
            new TestClass.Launch(
                this,
                line.jvm(),
                Framework.valueOf(words[0]),
                settings.getOrDefault(List.of(line.jvm(), line.subject()), ""));
        classOf.putIfAbsent(
            line.subject(),
            classes.computeIfAbsent(
                List.of(line.jvm(), launch.settings(), line.value()),
                key -> new TestClass(words[2], launch, words[1], classOf.size())));
      }
    }
  }

  private boolean hasRecord(String jvm) throws IOException {
    RecordedJvm record = jvms.containsKey(jvm) ? jvms.get(jvm) : RecordedJvm.read(logs, jvm);
    if (record != null) {
      jvms.put(jvm, record);
    }
    return record != null;
  }

  private void leaveOutExcluded() throws OptionException {
    List<String> patterns = Options.of(options).twins().notRepeated();
    classOf.forEach(
        (test, type) -> {
          String name = TestId.classOf(test);
          if (Stream.of(test, name, name.split("\\$", 2)[0], type.name)
              .anyMatch(each -> TestPattern.anyMatches(patterns, each))) {
            leftOut.put(
                test,
                new Reason(
                    "the option not-repeated names them", "Remove those that are safe to repeat."));
          }
        });
  }

  private void leaveOutAfter(TestLog.Line line) {
    Reason reason =
        switch (line.kind()) {
          case FAILED ->
              flaky.contains(line.subject())
                  ? null
                  : new Reason("they failed in the ordinary run", FIX);
          case UNSELECTABLE ->
              new Reason(
                  "Redflag cannot run them without tests that the build may exclude", UNFILTERED);
          case SERVER, HOST, PROCESS, FILE, NATIVE -> HAS_EFFECT;
          case FULL_HEAP ->
              new Reason(
                  "they fill the heap", "If they do not mean to, give the tests a larger -Xmx.");

          default -> null;
        };
    List<String> concerned = reason == null ? List.of() : testsOf(line.subject());
    if (reason != null) {
      concerned.forEach(test -> leftOut.putIfAbsent(test, reason));
    }
    Effect effect = line.effect();
    if (effect != null) {
      withEffects.addAll(concerned);
      concerned.stream().filter(this::matters).forEach(test -> omissions.consent.add(test, effect));
    }
    if (concerned.isEmpty()
        && !line.subject().isEmpty()) { // A class has ended before its first test.
      if (line.kind() == TestLog.Kind.FAILED) {
        omissions.addNotRepeated(
            line.subject(), new Reason("their set-up failed in the ordinary run", FIX));
      } else if (line.kind() == TestLog.Kind.ABORTED && testsOf(line.subject()).isEmpty()) {
        omissions.addNotRepeated(line.subject(), new Reason("their set-up skips them", PROVIDE));
      }
    }
  }

  /** Adds the effects that a repetition of some tests has refused to the advice on consent. */
  void noteRefusals(List<TestLog.Line> lines, Set<String> planned) {
    for (TestLog.Line line : lines) {
      Effect effect = line.effect();
      if (effect != null) {
        (line.subject().isEmpty() ? planned : testsOf(line.subject()))
            .forEach(test -> omissions.consent.add(test, effect));
      }
    }
  }

  /** Leaves out the tests that would run without a set-up or a test on which they depend. */
  private void leaveOutDependents(List<TestLog.Line> lines) {
    classOf.forEach(
        (test, type) -> {
          String setUp = selections.missingSetUpOf(type.launch);
          if (setUp != null) {
            leftOut.putIfAbsent(
                test,
                new Reason(
                    "they need the set-up in " + setUp + ", which must run only once",
                    "Move what must not be repeated out of that class."));
          }
        });
    for (TestLog.Line line : lines) {
      if (line.kind() == TestLog.Kind.PREREQUISITE && classOf.containsKey(line.value())) {
        prerequisites.computeIfAbsent(line.subject(), key -> new HashSet<>()).add(line.value());
      }
    }
    for (String test : prerequisites.keySet()) {
      if (classOf.containsKey(test)
          && withPrerequisites(List.of(test)).stream().anyMatch(leftOut::containsKey)) {
        leftOut.putIfAbsent(
            test,
            new Reason(
                "they depend on a test that is not repeated", "Let them prepare their own data."));
      }
    }
  }

  /** Returns some tests, and all tests on which they depend. */
  Set<String> withPrerequisites(Collection<String> tests) {
    Set<String> all = new TreeSet<>(tests);
    for (Deque<String> next = new ArrayDeque<>(tests); !next.isEmpty(); ) {
      prerequisites.getOrDefault(next.remove(), Set.of()).stream()
          .filter(all::add)
          .forEach(next::add);
    }
    return all;
  }

  /** Leaves out the tests that have never passed, and those that cannot run without one of them. */
  private void leaveOutUnproven(List<TestLog.Line> lines) {
    Set<String> passed = subjectsOf(lines, TestLog.Kind.PASSED);
    Set<String> unskippable = subjectsOf(lines, TestLog.Kind.UNSKIPPABLE);
    Set<String> aborted = subjectsOf(lines, TestLog.Kind.ABORTED);
    Map<String, String> lastByJvm = new HashMap<>();
    lines.stream()
        .filter(line -> line.kind() == TestLog.Kind.ORIGIN)
        .forEach(line -> lastByJvm.put(line.jvm(), line.subject()));
    Set<TestClass> indivisible = new HashSet<>();
    classOf.forEach(
        (test, type) -> {
          type.isUnskippable |= unskippable.contains(test);
          if (leftOut.containsKey(test) && unskippable.contains(test)) {
            indivisible.add(type);
          } else if (!passed.contains(test) && !flaky.contains(test)) {
            leftOut.putIfAbsent(
                test,
                (lastByJvm.containsValue(test) && !aborted.contains(test))
                    ? new Reason("they were running when their JVM ended", FIX)
                    : new Reason("they skip themselves", PROVIDE));
          }
        });
    classOf.forEach(
        (test, type) -> {
          if (indivisible.contains(type)) {
            leftOut.putIfAbsent(
                test,
                new Reason(
                    "their runner cannot leave out another test that must run only once",
                    "Move that test to a class of its own."));
          }
        });
  }

  /** Returns the test of whether a class may set up other classes again. */
  private Predicate<String> maySetUp(List<TestLog.Line> lines) {
    Set<String> unsafe = new HashSet<>();
    for (TestLog.Kind kind :
        List.of(
            TestLog.Kind.SERVER,
            TestLog.Kind.HOST,
            TestLog.Kind.PROCESS,
            TestLog.Kind.FILE,
            TestLog.Kind.NATIVE,
            TestLog.Kind.FAILED)) {
      subjectsOf(lines, kind).stream()
          .filter(name -> !classOf.containsKey(name))
          .map(TestId::classOf)
          .forEach(unsafe::add);
    }
    List<String> patterns = Quotes.split(options.getOrDefault(Option.NOT_REPEATED, ""), ":");
    return name -> !unsafe.contains(name) && !TestPattern.anyMatches(patterns, name);
  }

  private static Set<String> subjectsOf(List<TestLog.Line> lines, TestLog.Kind kind) {
    return lines.stream()
        .filter(line -> line.kind() == kind)
        .map(TestLog.Line::subject)
        .collect(Collectors.toSet());
  }

  private void describe(TestLog.Line line) {
    String test = line.subject();
    TestClass type = leftOut.containsKey(test) ? null : classOf.get(test);
    if (line.kind() == TestLog.Kind.CODE) {
      mainCode.add(Path.of(line.value()));
    } else if (line.kind() == TestLog.Kind.HOLDER) {
      guesses.add(line.subject(), line.numbers());
    } else if (line.kind() == TestLog.Kind.SUBCLASS) {
      guesses.addSubclass(line.subject(), line.value());
    } else if (type != null && !matters(test)) {
      if (line.kind()
          == TestLog.Kind.PASSED) { // The set-up of a class is charged to its first test.
        type.longestSetUp = Math.max(type.longestSetUp, line.numbers().get(1));
        type.unrelated.merge(test, (long) line.numbers().get(0), Long::sum);
      }
    } else if (type != null) {
      switch (line.kind()) {
        case PASSED -> {
          long setUp = line.numbers().get(1);
          type.tests.merge(test, (long) line.numbers().get(0), Long::sum);
          type.setUpMillis += setUp;
          type.longestSetUp = Math.max(type.longestSetUp, setUp);
        }
        case ENTERED -> type.marks.addAll(line.numbers());
        case CONCURRENT ->
            type.concurrent.computeIfAbsent(test, key -> new HashSet<>()).addAll(line.numbers());
        case THREADED -> {
          if (!isDeep) { // Exploration alone also takes the tests whose threads run no main code.
            type.tests.putIfAbsent(test, (long) line.numbers().get(0));
            type.concurrent.computeIfAbsent(test, key -> new HashSet<>()).add(MethodMarks.of(test));
          }
        }
        case SHARING -> type.sharing.add(test);
        case OTHER_ENGINE -> type.ofOtherEngine.add(test);
        case WRITER -> type.writers.computeIfAbsent(test, key -> new TreeSet<>()).add(line.value());
        default -> {}
      }
    }
  }

  private void measureStarts(List<TestLog.Line> lines) {
    Map<String, Integer> longestByJvm = new HashMap<>();
    Map<String, Integer> firstTestByJvm = new HashMap<>();
    Set<TestClass> begun = new HashSet<>();
    for (TestLog.Line line : lines) {
      TestClass type = line.kind() == TestLog.Kind.PASSED ? classOf.get(line.subject()) : null;
      if (type != null) {
        int longest = longestByJvm.merge(line.jvm(), line.numbers().get(1), Math::max);
        type.coldSetUp = Math.max(type.coldSetUp, longest);
        if (begun.add(type)) {
          type.coldTest = firstTestByJvm.merge(line.jvm(), line.numbers().get(0), Math::max);
        }
      }
    }
  }

  /**
   * Returns a test itself, and for a class, a suite or a method that sets them up all their tests.
   */
  List<String> testsOf(String subject) {
    if (classOf.containsKey(subject)) {
      return List.of(subject);
    }
    String type = TestId.classOf(subject);
    return classOf.entrySet().stream()
        .filter(
            test ->
                test.getKey().startsWith(type + '#')
                    || test.getKey().startsWith(type + '$')
                    || test.getValue().name.equals(type))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the class through which a test was reached, or null if this run has no such test. */
  @Nullable TestClass classOf(String test) {
    return classOf.get(test);
  }

  RecordedJvm jvmOf(TestClass.Launch launch) {
    return Objects.requireNonNull(jvms.get(launch.id()));
  }

  /** Returns the time of the tests that may be repeated. */
  long millis() {
    return repeatable().stream().mapToLong(type -> 1 + type.millis()).sum();
  }

  /** Returns true if a test or a class has a line of this kind in the logs. */
  boolean hasLogged(TestLog.Kind kind) {
    return kinds.contains(kind);
  }

  Set<String> tests() {
    return classOf.keySet();
  }

  int countTests() {
    return classOf.size();
  }

  /** Returns the classes with a test that may be repeated. */
  List<TestClass> repeatable() {
    return classOf.values().stream().distinct().filter(type -> !type.tests.isEmpty()).toList();
  }

  /** Returns true if a pattern that excludes tests is unmatched in every one of the runs. */
  static boolean hasUnmatchedExclusion(List<OrdinaryRun> all, Tool tool) throws IOException {
    List<Run> runs = new ArrayList<>();
    for (OrdinaryRun each : all) {
      if (each.countTests() > 0) {
        runs.add(SessionFolder.at(each.suite.directory()).outcome().merged(tool));
      }
    }
    return Run.merge(runs, tool).notices().stream()
        .anyMatch(notice -> notice.kind() == Notice.Kind.UNMATCHED);
  }
}
