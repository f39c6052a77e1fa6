package dev.redflag.runtime.race;

import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.work.Attribution;
import java.util.Arrays;
import java.util.List;

/**
 * Two accesses that raced, as recorded when the second was made.
 *
 * @param detector name of the detector
 * @param kind what the location is
 * @param variable {@code declaring.Class.field}, or the type of the array or object
 * @param index index of the array element; -1 where there is none
 * @param proved whether happens-before proves the race
 * @param level how far it falls behind the detector's most accurate records, zero
 * @param accuracy that level in words; null where the detector has one level only
 * @param caught whether both threads were at their accesses at the same time
 * @param current the access that found the race
 * @param earlier the access that it races with
 * @param doubt a sentence that says why the two accesses may be ordered after all, by something
 *     that Redflag does not model exactly; null if there is no such cause
 * @param object identity hash of the array or object; 0 if it is not known
 * @param attribution the tests that caused the race
 * @param evidence what supports a prediction, deadlock or check-then-act; null for an observed race
 * @param sharedPath how the product shares the location; null unless the race is between twins
 */
public record RaceRecord(
    String detector,
    LocationKind kind,
    String variable,
    int index,
    boolean proved,
    int level,
    String accuracy,
    boolean caught,
    AccessRecord current,
    AccessRecord earlier,
    String doubt,
    int object,
    Attribution attribution,
    EvidenceRecord evidence,
    SharedPath sharedPath) {

  /**
   * Returns this record for a race between the twins of a test. The path and the doubt may be null.
   */
  public RaceRecord betweenTwins(TestCase test, SharedPath path, String newDoubt) {
    Attribution ofTest =
        new Attribution(attribution.current(), attribution.earlier(), List.of(test));
    return with(newDoubt, ofTest, path);
  }

  /** Returns this race as one that is only suspected. */
  public RaceRecord withDoubt(String newDoubt) {
    return with(newDoubt, attribution, sharedPath);
  }

  private RaceRecord with(String newDoubt, Attribution attribution, SharedPath sharedPath) {
    return new RaceRecord(
        detector,
        kind,
        variable,
        index,
        proved,
        level,
        accuracy,
        caught,
        current,
        earlier,
        newDoubt,
        object,
        attribution,
        evidence,
        sharedPath);
  }

  /** A record without a doubt, an object or tests. */
  public RaceRecord(
      String detector,
      LocationKind kind,
      String variable,
      int index,
      boolean proved,
      int level,
      String accuracy,
      boolean caught,
      AccessRecord current,
      AccessRecord earlier) {
    this(
        detector,
        kind,
        variable,
        index,
        proved,
        level,
        accuracy,
        caught,
        current,
        earlier,
        null,
        0,
        Attribution.NONE,
        null,
        null);
  }

  /** What a location is. */
  public enum LocationKind {
    FIELD,
    STATIC,
    ARRAY,
    OBJECT
  }

  /**
   * One access of a race.
   *
   * @param write whether it writes
   * @param site where it is
   * @param thread name of its thread
   * @param threadCreation where that thread was started; empty where that was not seen
   * @param stack its call chain, innermost first; where {@code wholeStack} is false that of a later
   *     access of the thread at the same site, or just the site's frame
   * @param wholeStack whether the call chain is its own: an earlier access may be out of the
   *     history
   * @param locks the locks held, outermost first; null where they are not known any more
   * @param operation for a call on a JDK object the method called, else null
   * @param synchronization of the current access, by what its thread last learned of others; of the
   *     earlier one, by what it was last published; a phrase that follows the thread's name, or
   *     null
   * @param value what it wrote or was about to write, or what a read found or was about to find;
   *     null where that is not known
   * @param replaced what a write found there; null where that is not known
   */
  public record AccessRecord(
      boolean write,
      Site site,
      String thread,
      StackTraceElement[] threadCreation,
      StackTraceElement[] stack,
      boolean wholeStack,
      String[] locks,
      String operation,
      String synchronization,
      String value,
      String replaced) {
    /** The name of a thread of which nothing is known but that it wrote a value. */
    public static final String UNSEEN = "a thread that was not seen";

    /** Returns this access with only its own frame. */
    public AccessRecord withoutCallers() {
      return new AccessRecord(
          write,
          site,
          thread,
          threadCreation,
          Arrays.copyOf(stack, 1),
          false,
          locks,
          operation,
          synchronization,
          value,
          replaced);
    }

    AccessRecord withValue(String newValue, String newReplaced) {
      return new AccessRecord(
          write,
          site,
          thread,
          threadCreation,
          stack,
          wholeStack,
          locks,
          operation,
          synchronization,
          newValue,
          newReplaced);
    }

    /** An access of whose thread's synchronization nothing is known. */
    public AccessRecord(
        boolean write,
        Site site,
        String thread,
        StackTraceElement[] threadCreation,
        StackTraceElement[] stack,
        boolean wholeStack,
        String[] locks,
        String operation) {
      this(
          write,
          site,
          thread,
          threadCreation,
          stack,
          wholeStack,
          locks,
          operation,
          null,
          null,
          null);
    }
  }
}
