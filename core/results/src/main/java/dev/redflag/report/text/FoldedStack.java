package dev.redflag.report.text;

import dev.redflag.analysis.finding.Frames;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Splits a stack trace into the parts that a report shows and the parts that it folds. */
@NullMarked
public final class FoldedStack {
  /** Frames shown at the top even if they are a framework's: they say where the race is. */
  private static final int TOP = 3;

  /**
   * Consecutive frames.
   *
   * @param folded whether a report shows only their number
   */
  public record Part(List<String> frames, boolean folded) {}

  private FoldedStack() {}

  /** Returns the parts of the stack trace of an access, innermost first. */
  public static List<Part> of(List<String> stack) {
    List<Part> parts = new ArrayList<>();
    int shownFrom = 0;
    int at = 0;
    while (at < stack.size()) {
      int end = at;
      while (end < stack.size() && Frames.isFramework(stack.get(end))) {
        end++;
      }
      int from = at == 0 ? Math.min(TOP, end) : at;
      if (end - from > 1) {
        parts.add(new Part(stack.subList(shownFrom, from), false));
        parts.add(new Part(stack.subList(from, end), true));
        shownFrom = end;
      }
      at = end + 1;
    }
    if (shownFrom < stack.size()) {
      parts.add(new Part(stack.subList(shownFrom, stack.size()), false));
    }
    return parts;
  }

  /**
   * Returns the frames that say where a thread was started or a task submitted: those outside of
   * frameworks, or all if there are no others.
   */
  public static List<String> callers(List<String> stack) {
    List<String> callers = stack.stream().filter(frame -> !Frames.isFramework(frame)).toList();
    return callers.isEmpty() ? stack : callers;
  }
}
