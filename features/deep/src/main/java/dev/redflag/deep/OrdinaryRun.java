package dev.redflag.deep;

import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.OptionReader;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.tests.TestId;
import dev.redflag.agent.tests.UnmatchedTests;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Tool;
import dev.redflag.deep.agent.TestLog;
import dev.redflag.deep.agent.TestPlan;
import dev.redflag.report.session.SessionFolder;
import dev.redflag.text.TestPattern;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What the logs of a suite's ordinary run say about its tests. */
final class OrdinaryRun {
  final TestSuite suite;
  final Map<Option, String> options;

  /** The directories and jars from which the tests have loaded main code. */
  final Set<Path> mainCode = new LinkedHashSet<>();

  private final Map<String, TestClass> classes = new TreeMap<>();
  private final Set<String> tests = new TreeSet<>();

  /** Reads the logs, and adds the tests that must not be repeated to the omissions. */
  OrdinaryRun(TestSuite suite, Omissions omissions) throws IOException, OptionException {
    this.suite = suite;
    this.options = OptionReader.readSession(suite.directory());
    List<TestLog.Line> lines = TestLog.readAll(suite.directory());
    Set<String> leftOut = new HashSet<>();
    for (TestLog.Line line : lines) {
      switch (line.kind()) {
        case PASSED, FAILED, ABORTED -> tests.add(line.subject());
        case CODE -> mainCode.add(Path.of(line.value()));
        default -> {}
      }
    }
    for (TestLog.Line line : lines) {
      switch (line.kind()) {
        case FAILED, ABORTED, HOST, PROCESS -> {
          List<String> concerned = testsOf(line.subject());
          leftOut.addAll(concerned);
          omissions.addNotRepeated(line, concerned);
        }
        default -> {}
      }
    }
    List<String> patterns = Options.of(options).twins().notRepeated();
    for (String test : tests) {
      TestClass type = classes.computeIfAbsent(TestId.classOf(test), TestClass::new);
      if (Stream.of(test, type.name, type.name.split("\\$", 2)[0])
          .anyMatch(name -> TestPattern.anyMatches(patterns, name))) {
        omissions.addExcluded(test);
      } else if (!leftOut.contains(test)) {
        type.tests.add(test);
      }
    }
    lines.forEach(this::describe);
  }

  private void describe(TestLog.Line line) {
    TestClass type = classes.get(TestId.classOf(line.subject()));
    if (type != null && line.kind() == TestLog.Kind.ENTERED) {
      Stream.of(line.value().split(" ", -1)).map(Integer::valueOf).forEach(type.marks::add);
    } else if (type != null && type.tests.contains(line.subject())) {
      type.isConcurrent |= line.kind() == TestLog.Kind.CONCURRENT;
      type.millis += line.kind() == TestLog.Kind.PASSED ? Long.parseLong(line.value()) : 0;
    }
  }

  /** Returns a test itself, and for a class or its set-up all tests of that class. */
  List<String> testsOf(String subject) {
    String type = TestId.classOf(subject);
    return tests.contains(subject)
        ? List.of(subject)
        : tests.stream()
            .filter(test -> test.startsWith(type + '#') || test.startsWith(type + '$'))
            .toList();
  }

  /** Returns true if a pattern that excludes tests is unmatched in every one of the runs. */
  static boolean hasUnmatchedExclusion(List<OrdinaryRun> all, Tool tool) throws IOException {
    List<Run> runs = new ArrayList<>();
    for (OrdinaryRun each : all) {
      if (each.hasTests()) {
        runs.add(SessionFolder.at(each.suite.directory()).outcome().merged(tool));
      }
    }
    return Run.merge(runs, tool).notices().stream().anyMatch(UnmatchedTests::namesPattern);
  }

  boolean has(String test) {
    return tests.contains(TestPlan.keyOf(test));
  }

  boolean hasTests() {
    return !tests.isEmpty();
  }

  /** Returns the classes with a test that may be repeated. */
  List<TestClass> repeatable() {
    return classes.values().stream().filter(type -> !type.tests.isEmpty()).toList();
  }

  /** Returns the known classes that neither have nor enclose one of some tests. */
  Set<String> classesWithout(Set<String> planned) {
    Set<String> idle = new TreeSet<>(classes.keySet());
    for (String test : planned) {
      String type = TestId.classOf(test);
      for (int end = type.length(); end > 0; end = type.lastIndexOf('$', end - 1)) {
        idle.remove(type.substring(0, end));
      }
    }
    return idle;
  }
}
