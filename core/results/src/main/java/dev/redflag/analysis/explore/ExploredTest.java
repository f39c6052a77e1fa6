package dev.redflag.analysis.explore;

import dev.redflag.text.Keyed;
import org.jspecify.annotations.Nullable;

/**
 * How far one test, or the program, was explored.
 *
 * @param test the test as {@code Class#method}, or the main class
 * @param millis the time of the search, without that of starting JVMs and confirming a failure
 * @param reason why the test was not explored, or why the search ended early
 * @param outside what happened outside the scheduler's control
 * @param displayName the name that the test's framework shows, if it says more than the method's
 */
public record ExploredTest(
    String test,
    long schedules,
    long distinct,
    long uncontrolled,
    long millis,
    Stopped stopped,
    @Nullable Reason reason,
    @Nullable String outside,
    @Nullable String displayName) {

  /** Why a search stopped. If several searches are added up, the first kind counts. */
  public enum Stopped implements Keyed {
    FAILURE,
    TIME,
    SCHEDULES,
    NOTHING_NEW,
    NOT_EXPLORED
  }

  /** Returns the entry of a test that has run no schedule. */
  public static ExploredTest notExplored(String test, Reason reason) {
    return new ExploredTest(test, 0, 0, 0, 0, Stopped.NOT_EXPLORED, reason, null, null);
  }

  public boolean isExplored() {
    return stopped != Stopped.NOT_EXPLORED;
  }

  public boolean has(Reason.Cause cause) {
    return reason != null && reason.cause() == cause;
  }

  /** Returns true if the option {@code total} has prevented or ended the search. */
  public boolean isOutOfTime() {
    return has(Reason.Cause.OUT_OF_TIME);
  }

  /** Returns true if this test was not explored, and more time may change that. */
  public boolean needsMoreTime() {
    return !isExplored() && reason != null && reason.needsMoreTime();
  }

  /** Returns true if a worker could not set the test up, so that only the test JVM can. */
  public boolean hasFailedInWorker() {
    return has(Reason.Cause.FAILED_IN_WORKER);
  }

  public boolean isProgram() {
    return test.indexOf('#') < 0;
  }

  /** Returns this entry with another end. */
  public ExploredTest stoppedBy(Stopped how, @Nullable Reason why) {
    return new ExploredTest(
        test, schedules, distinct, uncontrolled, millis, how, why, outside, displayName);
  }

  /** Returns this entry with the name that the test's framework shows. */
  public ExploredTest withDisplayName(@Nullable String name) {
    return new ExploredTest(
        test, schedules, distinct, uncontrolled, millis, stopped, reason, outside, name);
  }

  /** Adds the counts of a later search, whose end becomes that of the sum. */
  public ExploredTest followedBy(ExploredTest later) {
    return new ExploredTest(
        test,
        schedules + later.schedules,
        distinct + later.distinct,
        uncontrolled + later.uncontrolled,
        millis + later.millis,
        later.stopped,
        later.reason,
        outside == null ? later.outside : outside,
        displayName);
  }

  /** Adds the counts of a search in another JVM. */
  ExploredTest beside(ExploredTest other) {
    return stopped.compareTo(other.stopped) < 0 ? other.followedBy(this) : followedBy(other);
  }
}
