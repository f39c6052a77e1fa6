package dev.redflag.report.text;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Printable;
import dev.redflag.analysis.finding.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Renders any result for the console. Every method returns complete lines. */
@NullMarked
public final class ResultText {
  private ResultText() {}

  /** Returns a result in full. */
  public static String of(Result result) {
    // A finding's block also folds its stack traces, and shows its threads and locks.
    return result instanceof Finding finding ? FindingText.of(finding) : of(Description.of(result));
  }

  /** Returns each result in full, followed by an empty line. */
  public static String blocks(List<? extends Result> results) {
    return results.stream().map(result -> of(result) + "\n").collect(Collectors.joining());
  }

  static String of(Description description) {
    return of(description.heading(), description);
  }

  static String of(String heading, Description description) {
    Result result = description.result();
    List<String> lines = new ArrayList<>(description.facts());
    List<Result.Step> steps = result.interleaving();
    boolean hasStacks = steps.isEmpty() && !result.lanes().isEmpty();
    if (hasStacks) {
      for (Result.Lane lane : result.lanes()) {
        lines.add(lane.name() + ":");
        lane.stack().forEach(frame -> lines.add("    at " + frame));
      }
    } else {
      lines.add("");
      addSteps(steps, result.family() == Result.Family.FAILURE, lines);
    }
    description.body().forEach(paragraph -> lines.addAll(paragraph.lines()));
    return join(List.of(heading)) + join(lines).indent(hasStacks ? 2 : 0);
  }

  private static void addSteps(List<Result.Step> steps, boolean ofThreads, List<String> lines) {
    Result.Step previous = null;
    for (Result.Step step : steps) {
      if (previous == null || step.critical() || !step.thread().equals(previous.thread())) {
        String lane = ofThreads ? "Thread \"" + step.thread() + "\"" : step.thread();
        lines.add(lane + (step.critical() ? "  <-- " + FailureText.CRITICAL : ""));
      } else if (step.number() > previous.number() + 1) {
        lines.add("       ...");
      }
      String number = Integer.toString(step.number());
      String folded = step.librarySteps() < 2 ? "" : " (" + step.librarySteps() + " library steps)";
      lines.add(
          " ".repeat(Math.max(1, 5 - number.length()))
              + number
              + ". "
              + FailureText.stepOf(step.location(), step.action(), step.value())
              + folded);
      previous = step;
    }
    if (!steps.isEmpty()) {
      lines.add("");
    }
  }

  static String join(List<String> lines) {
    return lines.stream().map(line -> Printable.of(line) + "\n").collect(Collectors.joining());
  }
}
