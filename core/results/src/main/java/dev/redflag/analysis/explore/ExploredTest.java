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
    @Nullable String reason,
    @Nullable String outside,
    @Nullable String displayName) {

  /** The reason for a test for which the option {@code total} has left no time. */
  public static final String OUT_OF_TIME = "the total time was used up";

  /** The reason for a test that is not worth exploring. */
  public static final String NO_SECOND_THREAD = "it uses no second thread";

  /** The reason for a test that an option or an annotation leaves out. */
  public static final String EXCLUDED = "it is excluded from exploration";

  /**
   * The reason for a subject all of whose schedules were given up. If the cause is not the search's
   * time limit, it follows this text.
   */
  public static final String NONE_ENDED = "no schedule ended within its limits";

  /** The start of the reason for a test that only the test JVM can set up. */
  public static final String FAILED_IN_WORKER = "its class failed in a worker JVM";

  /** The start of the reason for a test whose worker has died. */
  public static final String JVM_ENDED = "its JVM ended with status ";

  /** Why a search stopped. If several searches are added up, the first kind counts. */
  public enum Stopped implements Keyed {
    FAILURE,
    TIME,
    SCHEDULES,
    NOTHING_NEW,
    NOT_EXPLORED
  }

  /** Returns the entry of a test that has run no schedule. */
  public static ExploredTest notExplored(String test, String reason) {
    return new ExploredTest(test, 0, 0, 0, 0, Stopped.NOT_EXPLORED, reason, null, null);
  }

  public boolean isExplored() {
    return stopped != Stopped.NOT_EXPLORED;
  }

  /** Returns true if the option {@code total} has prevented or ended the search. */
  public boolean isOutOfTime() {
    return OUT_OF_TIME.equals(reason);
  }

  /** Returns true if more time may help a test that was not explored for this reason. */
  public static boolean needsMoreTime(@Nullable String reason) {
    return OUT_OF_TIME.equals(reason) || NONE_ENDED.equals(reason);
  }

  /** Returns true if a worker could not set the test up, so that only the test JVM can. */
  public boolean hasFailedInWorker() {
    return reason != null && reason.startsWith(FAILED_IN_WORKER);
  }

  public boolean isProgram() {
    return test.indexOf('#') < 0;
  }

  /** Returns this entry with another end. */
  public ExploredTest stoppedBy(Stopped how, @Nullable String why) {
    return new ExploredTest(
        test, schedules, distinct, uncontrolled, millis, how, why, outside, displayName);
  }

  /** Returns this entry with the name that the test's framework shows. */
  public ExploredTest withDisplayName(@Nullable String name) {
    return new ExploredTest(
        test, schedules, distinct, uncontrolled, millis, stopped, reason, outside, name);
  }

  /** Returns the name of a test without what distinguishes its variants. */
  public static String methodOf(String test) {
    return test.replaceFirst("(?s)(#.[^\\[(]*)[\\[(].*", "$1");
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
