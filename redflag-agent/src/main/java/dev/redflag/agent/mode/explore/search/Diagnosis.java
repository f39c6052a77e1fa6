package dev.redflag.agent.mode.explore.search;

import dev.redflag.analysis.explore.Failure.Kind;
import dev.redflag.analysis.finding.FindingId;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.analysis.finding.NormalizedNames;
import dev.redflag.runtime.mode.explore.schedule.Ending;
import dev.redflag.runtime.mode.explore.schedule.Ending.Blocked;
import dev.redflag.runtime.mode.explore.schedule.Outcome;
import dev.redflag.text.Plural;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What went wrong in a failed schedule.
 *
 * @param id depends on the subject and the kind of failure, but not on lines or threads
 * @param threadId the thread that threw or exited; empty for a hang
 */
record Diagnosis(
    String id, Kind kind, String threadId, String message, String location, List<String> details) {

  private static final int MAX_FRAMES = 12;
  private static final int MAX_CAUSES = 4;
  private static final int MAX_THREADS = 12;
  private static final int MAX_MESSAGE = 300;

  /** Describes a schedule that has failed. */
  static Diagnosis of(String subject, Outcome outcome) {
    ThreadNames names = new ThreadNames(outcome.threads());
    if (outcome.ending() instanceof Ending.Thrown thrown) {
      return ofException(subject, thrown, names);
    } else if (outcome.ending() instanceof Ending.Exited exit) {
      return new Diagnosis(
          FindingId.hash(subject, "exit", Integer.toString(exit.status())),
          Kind.EXIT,
          exit.threadId(),
          names.quoted(exit.threadId()) + " exits with status " + exit.status(),
          exit.point().location,
          List.of());
    }
    return ofHang(subject, ((Ending.Hang) outcome.ending()).threads(), names);
  }

  private static Diagnosis ofException(String subject, Ending.Thrown thrown, ThreadNames names) {
    List<String> details = new ArrayList<>();
    String location = "";
    Throwable error = thrown.error();
    for (int depth = 0; error != null && depth < MAX_CAUSES; depth++, error = error.getCause()) {
      if (depth > 0) {
        details.add("Caused by: " + summary(error));
      }
      List<String> frames = framesOf(error);
      frames.stream().limit(MAX_FRAMES).forEach(frame -> details.add("    at " + frame));
      for (String frame : frames) {
        location = (location.isEmpty() && !Frames.isFramework(frame)) ? frame : location;
      }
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

  private static String summary(Throwable error) {
    String text = error.toString().strip().replaceAll("\\s*\\R\\s*", " ");
    return text.length() > MAX_MESSAGE ? text.substring(0, MAX_MESSAGE) + "..." : text;
  }

  /** Returns the frames down to the last one of the program, without those of test frameworks. */
  private static List<String> framesOf(Throwable error) {
    List<String> frames = new ArrayList<>();
    int kept = 0;
    for (StackTraceElement e : error.getStackTrace()) {
      String line = e.getLineNumber() < 0 ? "" : ":" + e.getLineNumber();
      String file = e.getFileName() == null ? "Unknown Source" : e.getFileName();
      String frame = e.getClassName() + '.' + e.getMethodName() + '(' + file + line + ')';
      if (frame.startsWith("dev.redflag.agent.")) {
        break;
      } else if (!Frames.isTool(frame)
          && !frame.startsWith("dev.redflag.runtime.")
          && !frame.startsWith("jdk.internal.")) {
        frames.add(frame);
        kept = Frames.isJdk(frame) ? kept : frames.size();
      }
    }
    return kept == 0 ? frames : frames.subList(0, kept);
  }

  private static Diagnosis ofHang(String subject, List<Blocked> threads, ThreadNames names) {
    List<String> details = new ArrayList<>();
    String location = "";
    for (Blocked thread : threads) {
      String at = thread.point().location;
      location = (location.isEmpty() || !(thread.awaited() instanceof Thread)) ? at : location;
      if (details.size() < 2 * MAX_THREADS) {
        details.add(names.quoted(thread.threadId()) + " " + waitsFor(thread, names));
        details.add("    at " + (at.isEmpty() ? "a location in the JDK" : at));
      }
    }
    if (threads.size() > MAX_THREADS) {
      details.add("and " + Plural.of(threads.size() - MAX_THREADS, "more thread"));
    }
    String message = "no thread can continue, and " + Plural.of(threads.size(), "thread");
    return new Diagnosis(
        FindingId.hash(subject, "hang", ""),
        Kind.HANG,
        "",
        message + (threads.size() == 1 ? " is blocked" : " are blocked"),
        location,
        details);
  }

  private static String waitsFor(Blocked thread, ThreadNames names) {
    Object awaited = thread.awaited();
    Thread owner = thread.owner();
    if (thread.kind() == Blocked.Kind.WAIT) {
      return awaited instanceof Thread joined
          ? "waits for the end of " + names.quoted(joined)
          : "waits to be notified on " + typeOf(awaited);
    }
    String what = thread.kind() == Blocked.Kind.MONITOR ? "the monitor of " : "";
    if (owner == null) {
      return awaited == null ? "is parked" : "waits for " + what + typeOf(awaited);
    }
    return "waits for "
        + what
        + typeOf(awaited)
        + ", which "
        + names.quoted(owner)
        + (thread.ownerEnded() ? " did not release before it ended" : " holds");
  }

  private static String typeOf(@Nullable Object object) {
    if (object instanceof Class<?> type) {
      return "the class " + type.getName();
    }
    String name = object == null ? "null" : object.getClass().getName();
    if (name.startsWith("java.util.concurrent.")) {
      name = name.endsWith("$ConditionObject") ? ".Condition" : name.replaceAll("\\$.*", "");
      name = name.substring(name.lastIndexOf('.') + 1);
    }
    return "a " + name;
  }
}
