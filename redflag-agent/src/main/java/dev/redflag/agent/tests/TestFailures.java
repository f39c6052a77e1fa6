package dev.redflag.agent.tests;

import dev.redflag.agent.options.Options;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingContext.SharedObject;
import dev.redflag.analysis.finding.Findings;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.analysis.finding.RaceGroup;
import dev.redflag.report.text.FindingText;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.Work;
import dev.redflag.text.Plural;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the findings of running tests, and creates their failures. Safe for several threads. */
public final class TestFailures {
  /** Groups that a failure shows in full. The report has all of them. */
  private static final int SHOWN = 3;

  private record Race(RaceRecord record, Finding finding) {}

  private final Map<TestCase, List<Race>> ofRunning = new HashMap<>();
  private volatile boolean enabled;

  /**
   * Creates an empty collection.
   *
   * @param enabled whether tests fail from the start
   */
  public TestFailures(boolean enabled) {
    this.enabled = enabled;
  }

  /** Creates an empty collection for a JVM with these options. */
  public TestFailures(Options options) {
    this(options.reporting().failTests());
  }

  void enable() {
    enabled = true;
  }

  synchronized void start(TestCase test) {
    ofRunning.put(test, new ArrayList<>());
  }

  /** Adds a finding that fails the run to each of its tests that is still running. */
  public synchronized void add(RaceRecord record, Finding finding) {
    for (TestCase test : record.attribution().tests()) {
      List<Race> races = ofRunning.get(test);
      if (races != null) {
        races.add(new Race(record, finding));
      }
    }
  }

  /** Returns the error that a finished test must fail with, or null if it caused no race. */
  @Nullable AssertionError finish(TestCase test) {
    List<Race> races;
    synchronized (this) {
      races = ofRunning.remove(test);
    }
    if (!enabled || races == null || races.isEmpty()) {
      return null;
    }
    List<RaceGroup> groups =
        RaceGroup.of(Findings.merge(races.stream().map(Race::finding).toList()));
    AssertionError error = new AssertionError((Object) message(groups));
    String lead = groups.get(0).lead().id();
    races.stream()
        .filter(race -> race.finding().id().equals(lead))
        .findFirst()
        .ifPresent(race -> error.setStackTrace(traceOf(race.record(), test)));
    return error;
  }

  private static String message(List<RaceGroup> groups) {
    StringBuilder out = new StringBuilder();
    Finding first = groups.get(0).lead();
    out.append(first.kind().title()).append(" on ");
    SharedObject object = first.context().object();
    out.append(object == null ? first.variable() : object.type() + " in " + object.place());
    if (groups.size() > 1) {
      out.append(" and ").append(Plural.of(groups.size() - 1, "more variable"));
    }
    for (RaceGroup group : groups.subList(0, Math.min(groups.size(), SHOWN))) {
      out.append('\n').append(FindingText.withoutRules(group));
    }
    return out.toString();
  }

  /**
   * Returns the frames of the access, followed by that of the test method. IDEs and build tools
   * take the failure's location and the test's name from them.
   */
  private static StackTraceElement[] traceOf(RaceRecord record, TestCase test) {
    String[] name = test.name().split("#", 2);
    List<StackTraceElement> trace = new ArrayList<>();
    for (StackTraceElement frame : record.current().stack()) {
      if (!Frames.isFramework(frame.getClassName()) && !frame.getClassName().equals(name[0])) {
        trace.add(frame);
      }
    }
    String method = name.length == 2 ? name[1] : "<class>";
    Work work = record.attribution().current();
    Throwable submission = work == null ? null : work.submission();
    trace.add(
        Stream.of(
                record.current().stack(),
                submission == null ? new StackTraceElement[0] : submission.getStackTrace(),
                record.current().threadCreation(),
                record.earlier().stack())
            .flatMap(Arrays::stream)
            .filter(
                frame ->
                    frame.getClassName().equals(name[0]) && frame.getMethodName().equals(method))
            .findFirst()
            .orElse(new StackTraceElement(name[0], method, null, -1)));
    return trace.toArray(new StackTraceElement[0]);
  }
}
