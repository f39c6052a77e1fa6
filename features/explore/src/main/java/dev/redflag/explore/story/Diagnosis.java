package dev.redflag.explore.story;

import dev.redflag.analysis.finding.Failure.Kind;
import dev.redflag.analysis.finding.FindingId;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.analysis.finding.NormalizedNames;
import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.explore.runtime.schedule.Ending;
import dev.redflag.explore.runtime.schedule.Outcome;
import dev.redflag.explore.runtime.schedule.Trace;
import dev.redflag.runtime.thread.OwnPackages;
import dev.redflag.text.Throwables;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What went wrong in a failed schedule.
 *
 * @param id depends on the subject and the kind of failure, but not on lines or threads
 * @param threadId the thread that threw or exited; empty for a hang
 */
public record Diagnosis(
    String id, Kind kind, String threadId, String message, String location, List<String> details) {

  private static final int MAX_FRAMES = 3;
  private static final int MAX_CAUSES = 4;

  private static final int MAX_MESSAGE = 300;

  /** Describes a schedule that has failed, without reading the program's code. */
  public static Diagnosis of(String subject, Outcome outcome) {
    return of(subject, outcome, HangLocks.UNNAMED);
  }

  static Diagnosis of(String subject, Outcome outcome, HangLocks locks) {
    ThreadNames names = new ThreadNames(outcome.threads());
    if (outcome.ending() instanceof Ending.Thrown thrown) {
      return ofException(subject, thrown, hangBehind(outcome), names, locks);
    } else if (outcome.ending() instanceof Ending.Exited exit) {
      return new Diagnosis(
          FindingId.hash(subject, "exit", Integer.toString(exit.status())),
          Kind.EXIT,
          exit.threadId(),
          names.quoted(exit.threadId()) + " exits with status " + exit.status(),
          exit.point().location,
          List.of());
    }
    return HangText.diagnose(subject, (Ending.Hang) outcome.ending(), names, locks);
  }

  /** Returns true if another schedule has failed in the same way, at the same line. */
  public boolean isLike(Diagnosis other) {
    return id.equals(other.id) && (kind == Kind.HANG || location.equals(other.location));
  }

  /**
   * Returns the threads that hang in a failed schedule, if any do. That includes those that were
   * blocked when the failing thread last stopped waiting, because of a timeout.
   */
  static Ending.@Nullable Hang hangBehind(Outcome outcome) {
    Trace.Timeout timeout = outcome.trace().timeout();
    List<Decision> steps = outcome.trace().steps();
    if (outcome.ending() instanceof Ending.Hang hang) {
      return hang;
    } else if (timeout == null
        || timeout.step() >= steps.size()
        || !(outcome.ending() instanceof Ending.Thrown thrown)
        || !thrown.threadId().equals(timeout.thread())) {
      return null;
    }
    long waits =
        steps.subList(timeout.step(), steps.size()).stream().filter(Decision::resumes).count();
    List<Ending.Stuck> others =
        timeout.blocked().threads().stream()
            .filter(thread -> !thread.step().thread().equals(timeout.thread()))
            .toList();
    return (waits > 1 || others.isEmpty()) ? null : new Ending.Hang(Ending.Cause.BLOCKED, others);
  }

  /** Returns the exception that has ended a schedule, if one has, followed by its first causes. */
  static List<Throwable> causesOf(Ending ending) {
    return ending instanceof Ending.Thrown thrown
        ? Throwables.chainOf(thrown.error()).stream().limit(MAX_CAUSES).toList()
        : List.of();
  }

  private static Diagnosis ofException(
      String subject,
      Ending.Thrown thrown,
      Ending.@Nullable Hang blocked,
      ThreadNames names,
      HangLocks locks) {
    List<String> details = new ArrayList<>();
    String location = "";
    List<Throwable> causes = causesOf(thrown);
    for (int depth = 0; depth < causes.size(); depth++) {
      Throwable error = causes.get(depth);
      if (depth > 0) {
        details.add("Caused by: " + summary(error));
      }
      List<String> frames = framesOf(List.of(error.getStackTrace()));
      shownOf(frames).forEach(frame -> details.add("    at " + frame));
      for (String frame : frames) {
        location = (location.isEmpty() && !Frames.isFramework(frame)) ? frame : location;
      }
    }
    if (blocked != null) {
      details.add("When its last wait timed out, no other thread could continue:");
      HangText.linesOf(blocked, names, locks).forEach(line -> details.add("  " + line));
    }
    String method = Frames.method(location);
    String place =
        NormalizedNames.className(Frames.className(location))
            + NormalizedNames.method(method.substring(method.lastIndexOf('.') + 1));
    return new Diagnosis(
        FindingId.hash(subject, thrown.error().getClass().getName(), place),
        Kind.EXCEPTION,
        thrown.threadId(),
        names.quoted(thrown.threadId()) + " throws " + summary(thrown.error()),
        location,
        details);
  }

  /** Returns the frame that threw, and the innermost ones of the project. */
  private static List<String> shownOf(List<String> frames) {
    boolean anyOfProject = frames.stream().anyMatch(ProjectCode::containsFrame);
    return IntStream.range(0, frames.size())
        .filter(i -> i == 0 || !anyOfProject || ProjectCode.containsFrame(frames.get(i)))
        .limit(anyOfProject ? MAX_FRAMES : 2 * MAX_FRAMES)
        .mapToObj(frames::get)
        .toList();
  }

  private static String summary(Throwable error) {
    String text = error.toString().strip().replaceAll("\\s*\\R\\s*", " ");
    return text.length() > MAX_MESSAGE ? text.substring(0, MAX_MESSAGE) + "..." : text;
  }

  /** Returns the frames down to the last one of the program, without those of test frameworks. */
  static List<String> framesOf(List<StackTraceElement> stack) {
    List<String> frames = new ArrayList<>();
    int kept = 0;
    for (StackTraceElement e : stack) {
      String line = e.getLineNumber() < 0 ? "" : ":" + e.getLineNumber();
      String file = e.getFileName() == null ? "Unknown Source" : e.getFileName();
      String frame = e.getClassName() + '.' + e.getMethodName() + '(' + file + line + ')';
      if (OwnPackages.isAgent(frame)) {
        break;
      } else if (!Frames.isTool(frame)
          && !OwnPackages.isRuntime(frame)
          && !frame.contains(".redflag$")
          && !frame.startsWith("jdk.internal.")) {
        frames.add(frame);
        kept = Frames.isJdk(frame) ? kept : frames.size();
      }
    }
    return kept == 0 ? frames : frames.subList(0, kept);
  }
}
