package dev.redflag.explore.story;

import dev.redflag.explore.runtime.memory.Access;
import dev.redflag.explore.runtime.schedule.StaleRead;
import dev.redflag.explore.runtime.schedule.StaleRead.Message;
import dev.redflag.report.text.FailureText;
import dev.redflag.runtime.handle.AccessModes;
import dev.redflag.runtime.mode.replay.Operation;
import dev.redflag.text.Plural;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts stale reads into words, and names the smallest change that prevents them. */
final class StaleText {
  private StaleText() {}

  /** Returns what a story shows as the result of a stale read. */
  static String valueOf(StaleRead stale, ThreadNames names) {
    return (stale.value() == null ? "" : stale.value() + ", ")
        + "a stale value; "
        + names.quoted(stale.missed().thread())
        + " wrote "
        + (stale.missedValue() == null ? "a newer one" : stale.missedValue())
        + at(stale.missed())
        + (stale.choice().lasts() ? ". The loop keeps the stale value" : "");
  }

  /** Returns the sentences that a failure with these reads gets. */
  static List<String> notesOf(List<StaleRead> reads) {
    if (reads.isEmpty()) {
      return List.of();
    }
    boolean lasts = reads.stream().anyMatch(read -> read.choice().lasts());
    String need =
        "This needs "
            + Plural.of(reads.size(), "stale read")
            + ", which the Java memory model allows."
            + (lasts ? " A loop that does not synchronize may never see the write." : "");
    return Stream.concat(
            Stream.of(need), reads.stream().map(read -> "Fix: " + fixOf(read) + ".").distinct())
        .toList();
  }

  /**
   * If the thread has seen a later write of the same writer, that one should publish the missed
   * write. Otherwise the variable itself needs a stronger mode.
   */
  private static String fixOf(StaleRead stale) {
    Message cause = stale.cause();
    List<String> changes =
        cause == null
            ? List.of(
                changeOf(stale.missed(), Access.VOLATILE, "setVolatile"),
                changeOf(stale.read(), Access.VOLATILE, "getVolatile"))
            : List.of(
                changeOf(cause.write(), AccessModes.RELEASE, "setRelease"),
                changeOf(cause.read(), AccessModes.ACQUIRE, "getAcquire"));
    return changes.stream()
        .filter(change -> !change.isEmpty())
        .distinct()
        .collect(Collectors.joining(", and "));
  }

  /**
   * Returns what gives an access a stronger mode, or nothing if it has that mode.
   *
   * @param method the method of {@code VarHandle} with that mode
   */
  private static String changeOf(Access access, int mode, String method) {
    String subject = access.point().subject;
    if (access.has(mode)) {
      return "";
    } else if (subject.endsWith("[]")) {
      return "access the element" + at(access) + " through an atomic array or VarHandle." + method;
    } else if (access.point().operation != Operation.CALL) {
      return "declare " + Story.withoutPackage(subject) + " volatile";
    } else if (access.has(AccessModes.READ) && access.has(AccessModes.WRITE)) {
      return "use the volatile form of " + subject + at(access);
    }
    return "replace "
        + subject
        + at(access)
        + " with "
        + (subject.startsWith("Atomic") ? method.replace("Volatile", "") : "VarHandle." + method);
  }

  private static String at(Access access) {
    return FailureText.at(access.point().location);
  }
}
