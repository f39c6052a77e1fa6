package dev.redflag.analysis.explore;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A schedule under which a program or a test failed.
 *
 * @param id the same in every run, also after lines have moved
 * @param test the test, or null for a program
 * @param message what went wrong, in one line
 * @param location the stack frame in the program that is closest to the failure; may be empty
 * @param details the stack trace, or one sentence for each thread of a hang
 * @param schedule the path of the schedule file, unless it could not be written
 * @param replayable whether a replay in the same JVM reproduced the failure exactly
 * @param steps the steps that lead to the failure, without the unimportant ones
 * @param output the last lines that a program printed in this schedule
 * @param suppression the id of the suppression that covers the failure, or {@code baseline}
 */
public record Failure(
    String id,
    Kind kind,
    @Nullable String test,
    String message,
    String location,
    List<String> details,
    @Nullable String schedule,
    boolean replayable,
    List<Step> steps,
    List<String> output,
    @Nullable String suppression) {

  /** How a schedule failed. */
  public enum Kind {
    /** A thread did not catch an exception, or the test failed. */
    EXCEPTION,
    /** The program exited with a status other than 0. */
    EXIT,
    /** No thread could continue. */
    HANG;

    /** Returns the name of this kind in files. */
    public String key() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * One step of a schedule.
   *
   * @param number its position among all steps, from 1
   * @param action what the thread does, as a phrase that follows its name
   * @param location a stack frame; may be empty
   */
  public record Step(int number, String thread, String action, String location) {}

  public Failure {
    details = List.copyOf(details);
    steps = List.copyOf(steps);
    output = List.copyOf(output);
  }

  public boolean suppressed() {
    return suppression != null;
  }

  /** Returns this failure with another suppression. */
  public Failure withSuppression(@Nullable String other) {
    return new Failure(
        id, kind, test, message, location, details, schedule, replayable, steps, output, other);
  }
}
