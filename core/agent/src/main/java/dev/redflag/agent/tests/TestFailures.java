package dev.redflag.agent.tests;

import dev.redflag.agent.options.Options;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingContext.Owner;
import dev.redflag.analysis.finding.FindingContext.SharedObject;
import dev.redflag.analysis.finding.Findings;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.analysis.finding.RaceGroup;
import dev.redflag.analysis.run.Notice;
import dev.redflag.report.session.PrintedMarks;
import dev.redflag.report.session.PrintedRaces;
import dev.redflag.report.session.TestJvmMark;
import dev.redflag.report.text.FindingText;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.thread.OwnPackages;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.Work;
import dev.redflag.text.Plural;
import dev.redflag.text.Secrets;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the findings of running tests, and creates their failures. Safe for several threads. */
public final class TestFailures {
  /** Groups that a failure shows in full. The report has all of them. */
  private static final int SHOWN = 3;

  /** The record is null if another JVM has found the race. */
  private record Race(@Nullable RaceRecord record, Finding finding) {}

  private final Map<TestCase, List<Race>> ofRunning = new HashMap<>();

  private volatile boolean enabled;

  private final Options options;
  private final BiConsumer<Notice.Kind, String> notices;
  private final PrintedRaces printed;
  private final UnmatchedTests unmatched;
  private TestExtension extension = TestExtension.NONE;
  private TestObserver observer = TestObserver.NONE;
  private boolean started;
  private boolean marked;

  /**
   * Creates an empty collection for a JVM with these options, and the receivers of its notices and
   * warnings.
   */
  public TestFailures(
      Options options, BiConsumer<Notice.Kind, String> notices, Consumer<String> warnings) {
    this.options = options;
    this.notices = notices;
    this.unmatched = new UnmatchedTests(options, warnings);
    this.enabled = options.reporting().failTests();
    this.printed = new PrintedRaces(options.reporting().layout().shared());
  }

  /** Sets the extension of all tests. Call this before the instrumentation starts. */
  public void extend(TestExtension only) {
    extension = only;
  }

  public TestExtension extension() {
    return extension;
  }

  /** Adds an observer of all tests. Call this before the instrumentation starts. */
  @SuppressWarnings("ReferenceEquality")
  public void observe(TestObserver added) {
    observer = observer == TestObserver.NONE ? added : new TestObservers(observer, added);
  }

  public TestObserver observer() {
    return observer;
  }

  /** Forgets the running tests, because the agent itself is about to end the JVM. */
  public synchronized void abandonRunningTests() {
    ofRunning.clear();
  }

  public TestControls controls() {
    return new TestControls(
        options.reporting().disabledTests(),
        notices,
        extension,
        observer,
        !options.twins().all() && !options.twins().rows());
  }

  public void enable() {
    enabled = !options.reporting().spareTests();
  }

  synchronized void start(TestCase test) {
    ofRunning.put(test, new ArrayList<>());
    unmatched.onStart(test.name());
    if (!started) {
      started = true;
      markTestJvm();
    }
  }

  private void markTestJvm() {
    try {
      if (options.launch() != null && TestJvmMark.leave(options.launch())) {
        marked = true;
      }
    } catch (IOException e) {
      // The launch is over and its directory is gone, so nobody reads this JVM's result.
    }
  }

  /**
   * Makes the run incomplete if a test JVM ends during a test, as it does on a build tool's signal.
   * Also reports the patterns that matched no test.
   */
  public synchronized void noteUnfinishedTest() {
    for (String sentence : unmatched.sentences()) {
      notices.accept(Notice.Kind.UNMATCHED, sentence);
    }
    ofRunning.keySet().stream()
        .filter(test -> marked && test.isRunningTest())
        .findFirst()
        .ifPresent(
            test ->
                notices.accept(
                    Notice.Kind.INCOMPLETE,
                    "a test JVM ended while "
                        + test.name()
                        + " was running, so the remaining tests were not checked."));
  }

  /** Adds a finding that fails the run to each of its tests that is still running. */
  public synchronized void add(RaceRecord record, Finding finding) {
    for (TestCase test : record.attribution().tests()) {
      List<Race> races = ofRunning.get(test.whole());
      if (races != null) {
        races.add(new Race(record, finding));
      }
    }
  }

  /**
   * Returns the error that a finished test must fail with, or null if it caused no race.
   *
   * @param imported those of its races that another JVM has found
   */
  @Nullable AssertionError finish(TestCase test, List<Finding> imported) {
    List<Race> races;

    synchronized (this) {
      races = ofRunning.remove(test);
    }

    if (races != null) {
      for (Finding finding : imported) {
        races.add(new Race(null, finding));
      }
    }
    if (!enabled || races == null || races.isEmpty()) {
      return null;
    }
    List<RaceGroup> groups =
        RaceGroup.of(Findings.merge(races.stream().map(Race::finding).toList()));
    // The build tool stores the message in its own reports.
    AssertionError error = new RaceFailure(Secrets.ofThisJvm().hideIn(message(groups)));
    String lead = groups.get(0).lead().id();
    races.stream()
        .filter(race -> race.finding().id().equals(lead))
        .findFirst()
        .ifPresent(
            race -> {
              StackTraceElement[] trace =
                  race.record() == null ? traceOf(test.name()) : traceOf(race.record(), test);
              boolean full = error.toString().contains("\n");
              error.setStackTrace(
                  Arrays.copyOfRange(trace, full ? 0 : trace.length - 1, trace.length));
            });
    return error;
  }

  private String message(List<RaceGroup> groups) {
    StringBuilder out = new StringBuilder();
    Finding first = groups.get(0).lead();
    out.append(first.kind().title()).append(" on ");
    SharedObject object = first.context().object();
    String name = object == null ? first.variable() : object.type() + " in " + object.place();
    Owner owner = groups.get(0).owner();
    name = owner == null ? name : owner.description();
    out.append(Objects.requireNonNullElse(first.context().sharedField(), name));
    if (groups.size() > 1) {
      out.append(" and ").append(Plural.of(groups.size() - 1, "more variable"));
    }
    List<RaceGroup> fresh = new ArrayList<>();
    for (RaceGroup group : groups) {
      if (fresh.size() < SHOWN && printed.tryClaim(group)) {
        fresh.add(group);
      }
    }
    if (fresh.isEmpty()) {
      out.append(
          "; an earlier failure shows it in full (finding "
              + printed.printedIdOf(groups.get(0))
              + ")");
    }
    for (RaceGroup group : fresh) {
      out.append('\n').append(FindingText.withoutRules(group));
      notePrinted(group.lead());
    }
    return out.toString();
  }

  /** Lets the summary of the launch cite a finding that has been printed in full. */
  public void notePrinted(Finding finding) {
    if (options.launch() != null) {
      PrintedMarks.leave(options.launch(), finding);
    }
  }

  /** Returns a stack trace that only names a test. */
  public static StackTraceElement[] traceOf(String test) {
    String[] name = test.split("#", 2);
    String method = name.length == 2 ? name[1].replaceFirst("\\[.*", "") : "<class>";
    return new StackTraceElement[] {new StackTraceElement(name[0], method, null, -1)};
  }

  /**
   * Returns the frames of the access, followed by that of the test method. IDEs and build tools
   * take the failure's location and the test's name from them.
   */
  private static StackTraceElement[] traceOf(RaceRecord record, TestCase test) {
    String[] name = test.name().split("#", 2);
    List<StackTraceElement> trace = new ArrayList<>();
    for (StackTraceElement frame : record.current().stack()) {
      if (!Frames.isFramework(frame.getClassName())
          && !OwnPackages.contains(frame.getClassName())
          && !frame.getClassName().equals(name[0])) {
        trace.add(frame);
      }
    }
    String method = name.length == 2 ? name[1] : "<class>";
    Work work = record.attribution().current();
    Throwable submission = work == null ? null : work.submission();
    List<StackTraceElement> frames =
        Stream.of(
                record.current().stack(),
                submission == null ? new StackTraceElement[0] : submission.getStackTrace(),
                record.current().threadCreation(),
                record.earlier().stack())
            .flatMap(Arrays::stream)
            .toList();
    trace.add(frameOf(name[0], method, frames));
    return trace.toArray(new StackTraceElement[0]);
  }

  /**
   * Returns the frame of a test. The code of a test of Spock or Kotest is in a method or a closure
   * with another name, which then gives the line.
   */
  static StackTraceElement frameOf(String type, String method, List<StackTraceElement> frames) {
    StackTraceElement nearest = new StackTraceElement(type, method, null, -1);
    for (StackTraceElement frame : frames) {
      if (frame.getClassName().equals(type) && frame.getMethodName().equals(method)) {
        return frame;
      } else if (nearest.getLineNumber() < 0
          && (frame.getClassName() + '$').startsWith(type + '$')) {
        nearest = new StackTraceElement(type, method, frame.getFileName(), frame.getLineNumber());
      }
    }
    return nearest;
  }
}
