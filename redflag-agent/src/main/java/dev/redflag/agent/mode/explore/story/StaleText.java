package dev.redflag.agent.mode.explore.story;

import dev.redflag.report.text.FailureText;
import dev.redflag.runtime.handle.AccessModes;
import dev.redflag.runtime.mode.explore.memory.Access;
import dev.redflag.runtime.mode.explore.model.Operation;
import dev.redflag.runtime.mode.explore.schedule.StaleRead;
import dev.redflag.runtime.mode.explore.schedule.StaleRead.Message;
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
        + at(stale.missed());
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
    if (cause != null) {
      return strengthen(
          cause.write(),
          AccessModes.RELEASE,
          "release",
          cause.read(),
          AccessModes.ACQUIRE,
          "acquire");
    }
    return strengthen(
        stale.missed(), Access.VOLATILE, "volatile", stale.read(), Access.VOLATILE, "volatile");
  }

  private static String strengthen(
      Access write, int writeBit, String writeMode, Access read, int readBit, String readMode) {
    return Stream.of(
            write.has(writeBit) ? "" : changeOf(write, writeMode),
            read.has(readBit) ? "" : changeOf(read, readMode))
        .filter(change -> !change.isEmpty())
        .distinct()
        .collect(Collectors.joining(", and "));
  }

  private static String changeOf(Access access, String mode) {
    String subject = access.point().subject;
    if (access.point().operation == Operation.CALL) {
      return "replace "
          + subject
          + at(access)
          + " with "
          + (mode.equals("acquire") ? "an " : "a ")
          + mode
          + (access.has(AccessModes.WRITE) ? " write" : " read");
    } else if (subject.endsWith("[]")) {
      return "replace the " + subject + " with an atomic array";
    }
    return "declare "
        + subject.substring(subject.lastIndexOf('.', subject.lastIndexOf('.') - 1) + 1)
        + " volatile";
  }

  private static String at(Access access) {
    return FailureText.at(access.point().location);
  }
}
