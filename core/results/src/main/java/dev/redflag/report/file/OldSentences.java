package dev.redflag.report.file;

import dev.redflag.analysis.explore.Reason.Cause;
import dev.redflag.analysis.finding.Evidence;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Recovers the facts that files of releases before 0.13.0 state only in a sentence. No other class
 * takes a decision from the wording of a message.
 */
@NullMarked
public final class OldSentences {
  private static final String NONE_ENDED = "no schedule ended within its limits";
  private static final String FIX = "Fix: ";

  private OldSentences() {}

  public static Cause causeOf(String reason) {
    return switch (reason) {
      case "the total time was used up" -> Cause.OUT_OF_TIME;
      case "it uses no second thread" -> Cause.NO_SECOND_THREAD;
      case "it is excluded from exploration" -> Cause.EXCLUDED;
      case NONE_ENDED -> Cause.NONE_ENDED_IN_TIME;
      default -> {
        if (reason.startsWith(NONE_ENDED)) {
          yield Cause.NONE_ENDED;
        } else if (reason.startsWith("its class failed in a worker JVM")) {
          yield Cause.FAILED_IN_WORKER;
        }
        yield reason.startsWith("its JVM ended with status ") ? Cause.WORKER_DIED : Cause.OTHER;
      }
    };
  }

  /** Returns what the note of a finding's evidence says has happened. */
  public static Evidence.Status statusOf(@Nullable String note) {
    if (note != null && note.startsWith("Confirmed: in a steered run, ")) {
      return Evidence.Status.CONFIRMED;
    }
    return (note != null && note.startsWith("The deadlock occurred: "))
        ? Evidence.Status.OCCURRED
        : Evidence.Status.NONE;
  }

  public static @Nullable String fixIn(List<String> notes) {
    return notes.stream()
        .filter(note -> note.startsWith(FIX) && note.endsWith("."))
        .map(note -> note.substring(FIX.length(), note.length() - 1))
        .findFirst()
        .orElse(null);
  }

  /** Returns true for the doubt with which release 0.11.0 marked an inexact earlier access. */
  public static boolean isOfHotSite(@Nullable String doubt) {
    return doubt != null && doubt.startsWith("The earlier line ran so often that Redflag ");
  }
}
