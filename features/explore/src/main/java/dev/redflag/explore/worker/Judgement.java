package dev.redflag.explore.worker;

import java.util.Collections;
import java.util.List;
import java.util.Set;

/** What becomes of a failed schedule. The first row of the table that applies decides. */
enum Judgement {
  /** A new JVM searches again, because this one's state may be the cause. */
  RESTART,
  /** The test is not explored, because it needs something that only the test JVM has. */
  NEEDS_TEST_JVM,
  /** The failure counts if the test's ordinary run fails too. */
  ASK_TEST_JVM,
  /** A new JVM must replay the schedule, and the table is then consulted again. */
  CONFIRM,
  FAILS,
  /** The subject is not explored, because it fails whenever it runs twice. */
  NOT_REPEATABLE,
  SUSPECTED;

  /** What is known about a failure. */
  enum Fact {
    /** The subject is a test, and no schedule has shown that it can pass in that worker. */
    NEVER_PASSED,
    /** The schedules have run in the test JVM, and no other JVM can run the test. */
    IN_PLACE,
    /** The test has passed in the test JVM. */
    PASSED_ORDINARILY,
    /** The cause may be other tests, aborted schedules, or the class loader of a schedule. */
    CONTAMINATED,
    /** The limits allow another search. */
    MAY_RESTART,
    /** In that JVM, the failure came and went with its schedule. */
    FOLLOWS_SCHEDULE,
    /** Only the subject's first run in that JVM has passed. */
    PASSED_ONLY_ONCE,
    /** A new JVM was asked to replay the schedule. */
    REPLAYED,
    /** That JVM failed in the same way, and the subject can pass in a new JVM. */
    CONFIRMED
  }

  private record Row(Set<Fact> present, Set<Fact> absent, Judgement judgement) {}

  private static final List<Row> TABLE =
      List.of(
          new Row(Set.of(Fact.IN_PLACE, Fact.NEVER_PASSED), Set.of(), FAILS),
          new Row(Set.of(Fact.IN_PLACE, Fact.FOLLOWS_SCHEDULE), Set.of(), FAILS),
          new Row(
              Set.of(Fact.NEVER_PASSED, Fact.CONTAMINATED, Fact.MAY_RESTART), Set.of(), RESTART),
          new Row(Set.of(Fact.NEVER_PASSED, Fact.PASSED_ORDINARILY), Set.of(), NEEDS_TEST_JVM),
          new Row(Set.of(Fact.NEVER_PASSED), Set.of(), ASK_TEST_JVM),
          new Row(Set.of(), Set.of(Fact.REPLAYED, Fact.IN_PLACE), CONFIRM),
          new Row(Set.of(Fact.CONFIRMED), Set.of(), FAILS),
          new Row(Set.of(Fact.FOLLOWS_SCHEDULE), Set.of(Fact.CONTAMINATED), FAILS),
          new Row(Set.of(Fact.CONTAMINATED, Fact.MAY_RESTART), Set.of(), RESTART),
          new Row(Set.of(Fact.PASSED_ONLY_ONCE), Set.of(), NOT_REPEATABLE));

  static Judgement of(Set<Fact> facts) {
    return TABLE.stream()
        .filter(
            row -> facts.containsAll(row.present()) && Collections.disjoint(facts, row.absent()))
        .map(Row::judgement)
        .findFirst()
        .orElse(SUSPECTED);
  }
}
