package dev.redflag.twins.roots;

import java.util.Set;

/** Decides whether an application can have a race that twins have found. */
final class DecisionTable {
  /*
   * Twins overlap everything that a test does, and an application does not. A race is real if main
   * code shares its object and both operations can overlap. The rows that drop a race each refute
   * one of these conditions. The rows that suspect it apply if a condition rests on a choice of the
   * test. The first row that applies decides.
   */

  /** What is known about a race. */
  enum Fact {
    /** Only one twin has influenced the two threads. */
    ONE_TWIN,
    /** A thread that the project runs itself, and that outlasts the test method, made an access. */
    BACKGROUND_THREAD,
    /** No root leads to the object. */
    NO_ROOT,
    /** Test code made an access without main code. */
    ACCESS_BY_TEST,
    /** A library made an access, for main code or for the test. Its stack trace is missing. */
    UNKNOWN_CALLER,
    /** The test directly calls an object that a shared instance holds. */
    PART_CALLED_BY_TEST,
    /** An access is in a lifecycle callback, or both are in one task that never overlaps itself. */
    NEVER_OVERLAPS,
    /** A container would hold one lock at both accesses. */
    CONTAINER_LOCK,
    /** The test called a plain setter, which made an access. */
    PLAIN_SETTER,
    /** The path passes a field that the test has changed as a setting. */
    BEHIND_SETTING,
    /** The path passes an object that the test supplied. */
    SUPPLIED_BY_TEST,
    /** The test called a method that may run only once, or that declares a lock of its callers. */
    MAY_NOT_OVERLAP,
    /** An access is in a method that may be start-up code. */
    MAYBE_START_UP,
    /** The race is on a formatter, a digest or a counter, which is never a setting. */
    WORKING_STATE,
    /** The variable was protected before the change, so its accesses were meant to overlap. */
    WAS_GUARDED
  }

  private DecisionTable() {}

  static Ruling decide(Set<Fact> facts) {
    Ruling ruling = betweenTwins(facts);
    if (ruling != Ruling.SHARED && facts.contains(Fact.ONE_TWIN)) {
      return Ruling.ORDINARY;
    }
    boolean mayBeOrdinary =
        ruling.outcome == Ruling.Outcome.DROPPED && facts.contains(Fact.BACKGROUND_THREAD);
    return mayBeOrdinary ? Ruling.BACKGROUND : ruling;
  }

  private static Ruling betweenTwins(Set<Fact> facts) {
    boolean mayBeSetting = !facts.contains(Fact.WAS_GUARDED);
    if (facts.contains(Fact.NO_ROOT)) {
      return Ruling.NO_PATH;
    } else if (facts.contains(Fact.ACCESS_BY_TEST)) {
      return Ruling.OUTSIDE_MAIN;
    } else if (facts.contains(Fact.PLAIN_SETTER) && mayBeSetting) {
      return Ruling.SETTING;
    } else if (facts.contains(Fact.NEVER_OVERLAPS)) {
      return Ruling.CALLBACK;
    } else if (facts.contains(Fact.CONTAINER_LOCK)) {
      return Ruling.CONTAINER_LOCK;
    } else if (facts.contains(Fact.PART_CALLED_BY_TEST)) {
      return Ruling.FIXTURE;
    } else if (facts.contains(Fact.SUPPLIED_BY_TEST)) {
      return Ruling.SUPPLIED;
    } else if (facts.contains(Fact.BEHIND_SETTING)) {
      return Ruling.SETTING;
    } else if (mayBeSetting
        && (facts.contains(Fact.MAY_NOT_OVERLAP)
            || (facts.contains(Fact.MAYBE_START_UP) && !facts.contains(Fact.WORKING_STATE)))) {
      return Ruling.START_UP;
    }
    return facts.contains(Fact.UNKNOWN_CALLER) ? Ruling.UNKNOWN_CALLER : Ruling.SHARED;
  }
}
