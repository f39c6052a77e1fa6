package dev.redflag.report.text;

import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.Failure;
import dev.redflag.analysis.explore.Failure.Step;
import dev.redflag.analysis.finding.Printable;
import dev.redflag.analysis.run.Run;
import dev.redflag.text.Plural;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The text of failed schedules, and the summary of exploration. */
@NullMarked
public final class FailureText {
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
    for (Failure failure : exploration.openFailures()) {
      String brief = "Redflag: failure " + failure.id() + " in " + failure.test();
      out.append(
          failure.test() == null ? of(failure) + "\n" : join(List.of(brief, replay(failure))));
    }
    return out + "Redflag: " + summary(exploration) + "\n";
  }

  /** Returns the sentence that says how much was explored. */
  public static String summary(Exploration exploration) {
    int failed = exploration.openFailures().size();
    int suppressed = exploration.failures().size() - failed;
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
        + (suppressed == 0 ? "." : ", " + suppressed + " suppressed.");
  }

  /** Returns the message of a test that fails under a schedule. */
  public static String ofTest(Failure failure) {
    return Printable.of("Under one schedule, " + failure.message()) + "\n" + of(failure);
  }

  /** Returns the steps, the failure and the way to replay it. */
  public static String of(Failure failure) {
    List<String> lines = new ArrayList<>(List.of("WARNING: FAILED SCHEDULE"));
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
    if (!failure.output().isEmpty()) {
      lines.addAll(List.of("", "The program's last output in this schedule:"));
      failure.output().forEach(line -> lines.add("    " + line.replace("\t", "  ")));
    }
    lines.addAll(List.of("", "Failure " + failure.id() + ", " + failure.kind().key() + "."));
    lines.add(replay(failure));
    return join(lines);
  }

  private static void addSteps(List<Step> steps, List<String> lines) {
    Step previous = new Step(0, "", "", "");
    for (Step step : steps) {
      int skipped = step.number() - previous.number() - 1;
      if (skipped > 0) {
        lines.add("  ... " + Plural.of(skipped, "step"));
      }
      if (skipped > 0 || !step.thread().equals(previous.thread())) {
        lines.add("Thread \"" + step.thread() + "\"");
      }
      String number = Integer.toString(step.number());
      String at = step.location().isEmpty() ? "" : " at " + step.location();
      lines.add(" ".repeat(Math.max(1, 5 - number.length())) + number + ". " + step.action() + at);
      previous = step;
    }
    if (!steps.isEmpty()) {
      lines.add("");
    }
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
