package dev.redflag.report.text;

import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.Failure;
import dev.redflag.analysis.explore.Failure.Step;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.analysis.finding.Printable;
import dev.redflag.analysis.run.Run;
import dev.redflag.text.Plural;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The text of failed schedules, and the summary of exploration. */
@NullMarked
public final class FailureText {
  /** The words that mark a critical step. */
  public static final String CRITICAL = "the failure depends on this switch";

  private FailureText() {}

  /**
   * Returns the lines about a run's exploration. A test's failure gets one line, because the test
   * framework has already shown it.
   */
  public static String ofRun(Run run) {
    Exploration exploration = run.exploration();
    if (exploration == null) {
      return "";
    }
    StringBuilder out = new StringBuilder();
    for (Failure failure : exploration.failures()) {
      String brief = "Redflag: failure " + failure.id() + " in " + failure.test();
      if (failure.fails() && failure.test() != null) {
        out.append(join(List.of(brief, replay(failure))));
      } else if (!failure.suppressed()) {
        out.append(of(failure)).append('\n');
      }
    }
    String tests = ofTests(exploration.tests());
    return out
        + (tests.isEmpty() ? "" : "Redflag: " + tests + "\n")
        + "Redflag: "
        + summary(exploration)
        + "\n";
  }

  /** Returns the sentence that says how many tests were explored, or nothing for a program. */
  public static String ofTests(List<ExploredTest> tests) {
    long exhausted =
        tests.stream().filter(test -> test.stopped() == ExploredTest.Stopped.NOTHING_NEW).count();
    if (tests.stream().allMatch(ExploredTest::isProgram)) {
      return exhausted == 0 ? "" : "the search stopped early, because it found no new schedules.";
    }
    return "explored "
        + tests.stream().filter(ExploredTest::isExplored).count()
        + " of "
        + tests.size()
        + " tests"
        + (exhausted == 0 ? "." : "; " + exhausted + " stopped early, with no new schedules.");
  }

  /** Returns the sentence that says how much was explored. */
  public static String summary(Exploration exploration) {
    int failed = exploration.openFailures().size();
    long suppressed = exploration.failures().stream().filter(Failure::suppressed).count();
    long suspected = exploration.failures().size() - failed - suppressed;
    return "explored "
        + Plural.of(exploration.schedules(), "schedule")
        + " ("
        + exploration.distinct()
        + " distinct"
        + (exploration.uncontrolled() == 0
            ? ""
            : ", " + exploration.uncontrolled() + " uncontrolled")
        + ") with seed "
        + exploration.seed()
        + "; "
        + (failed == 0 ? "no failure" : Plural.of(failed, "failure"))
        + (suspected == 0 ? "" : ", " + suspected + " suspected")
        + (suppressed == 0 ? "." : ", " + suppressed + " suppressed.");
  }

  /** Returns the message of a test that fails under a schedule. */
  public static String ofTest(Failure failure) {
    return Printable.of("Under one schedule, " + failure.message()) + "\n" + of(failure);
  }

  /** Returns the steps, the failure and the way to replay it. */
  public static String of(Failure failure) {
    List<String> lines = new ArrayList<>();
    lines.add(failure.suspected() ? "NOTE: SUSPECTED FAILURE" : "WARNING: FAILED SCHEDULE");
    if (failure.test() != null) {
      lines.add("Test: " + failure.test());
    }
    lines.add("");
    addSteps(failure.steps(), lines);
    lines.add((failure.steps().isEmpty() ? "At once, " : "Then ") + failure.message());
    if (failure.kind() == Failure.Kind.EXIT && !failure.location().isEmpty()) {
      lines.add("    at " + failure.location());
    }
    failure
        .details()
        .forEach(line -> lines.add(failure.kind() == Failure.Kind.HANG ? "  " + line : line));
    lines.addAll(failure.notes());
    if (!failure.output().isEmpty()) {
      lines.addAll(List.of("", "The last output in this schedule:"));
      failure.output().forEach(line -> lines.add("    " + line.replace("\t", "  ")));
    }
    lines.addAll(List.of("", "Failure " + failure.id() + ", " + failure.kind().key() + "."));
    lines.add(replay(failure));
    return join(lines);
  }

  private static void addSteps(List<Step> steps, List<String> lines) {
    Step previous = null;
    for (Step step : steps) {
      if (previous == null || step.critical() || !step.thread().equals(previous.thread())) {
        lines.add(
            "Thread \"" + step.thread() + "\"" + (step.critical() ? "  <-- " + CRITICAL : ""));
      } else if (step.number() > previous.number() + 1) {
        lines.add("       ...");
      }
      String number = Integer.toString(step.number());
      String place = step.location().isEmpty() ? "" : placeOf(step.location()) + " ";
      String folded = step.librarySteps() < 2 ? "" : " (" + step.librarySteps() + " library steps)";
      lines.add(
          " ".repeat(Math.max(1, 5 - number.length()))
              + number
              + ". "
              + place
              + step.action()
              + folded);
      previous = step;
    }
    if (!steps.isEmpty()) {
      lines.add("");
    }
  }

  /** Shortens a stack frame to its class without the package, its method and its line. */
  public static String placeOf(String location) {
    String type = Frames.className(location);
    String method = Frames.method(location).substring(type.lastIndexOf('.') + 1);
    int colon = location.lastIndexOf(':');
    String line = colon < 0 ? "" : location.substring(colon, location.length() - 1);
    return method.replaceFirst("\\.lambda\\$(\\w+)\\$[\\w$]*$", ".$1") + line;
  }

  /** Returns the sentence that says how to replay a failure. */
  public static String replay(Failure failure) {
    String file = failure.schedule();
    if (file == null) {
      return "No schedule file was written.";
    }
    String path = file.contains(" ") ? '"' + file + '"' : file;
    String command =
        failure.test() == null
            ? "redflag explore --replay " + path + " -- COMMAND"
            : "-Dredflag.replay=" + path + " (in Gradle: -Predflag.replay)";
    return (failure.replayable() ? "Replay: " : "Replay (it may not reproduce): ") + command;
  }

  private static String join(List<String> lines) {
    StringBuilder out = new StringBuilder();
    lines.forEach(line -> out.append(Printable.of(line)).append('\n'));
    return out.toString();
  }
}
