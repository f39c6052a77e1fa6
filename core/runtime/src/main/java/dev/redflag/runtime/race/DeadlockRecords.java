package dev.redflag.runtime.race;

import dev.redflag.runtime.race.EvidenceRecord.Claim;
import dev.redflag.runtime.race.EvidenceRecord.StepRecord;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import dev.redflag.runtime.race.RaceRecord.LocationKind;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.work.Attribution;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Builds the records of deadlocks, which travel to the reports like those of races. */
@NullMarked
public final class DeadlockRecords {
  /** What a virtual thread wants if pinned threads keep all carriers. Session files contain it. */
  public static final String CARRIER = "a free carrier";

  private static final StackTraceElement[] UNKNOWN = {};

  private DeadlockRecords() {}

  /**
   * Returns the record of a cycle. Its two accesses are the requests of the first and last thread.
   *
   * @param steps for each thread of the cycle, the lock that it holds and the lock that it wants
   */
  public static RaceRecord of(
      Claim claim, StepRecord[] steps, String[] witness, Attribution attribution) {
    return of(new EvidenceRecord(claim, witness, steps, null), attribution);
  }

  /** Returns the record of a cycle with a fix for its cause. */
  public static RaceRecord withFix(RaceRecord cycle, String fix) {
    EvidenceRecord seen = cycle.evidence();
    return of(
        new EvidenceRecord(seen.claim(), seen.witness(), seen.steps(), fix), cycle.attribution());
  }

  private static RaceRecord of(EvidenceRecord evidence, Attribution attribution) {
    StepRecord[] steps = evidence.steps();
    return new RaceRecord(
        "deadlocks",
        LocationKind.OBJECT,
        "locks",
        -1,
        false,
        0,
        null,
        false,
        request(steps, 0),
        request(steps, steps.length - 2),
        null,
        0,
        attribution,
        evidence,
        null);
  }

  private static AccessRecord request(StepRecord[] steps, int holds) {
    StepRecord wants = steps[holds + 1];
    return new AccessRecord(
        true,
        null,
        wants.thread(),
        UNKNOWN,
        wants.stack(),
        true,
        new String[] {steps[holds].subject()},
        null);
  }

  /**
   * Reconstructs the stack trace at which a lock was taken from a later one of the same thread.
   *
   * @param site where the lock was taken; null for a monitor of a synchronized JDK class
   * @param lock the lock's name
   */
  public static StackTraceElement[] stackOfHold(
      StackTraceElement[] later, @Nullable Site site, String lock) {
    if (site != null) {
      return Stacks.from(later, site.frame());
    }
    for (int i = later.length - 1; i >= 0; i--) {
      String className = later[i].getClassName();
      if (lock.startsWith(className.concat("@"))
          || className.startsWith("java.util.Collections$Synchronized")) {
        return Arrays.copyOfRange(later, i, later.length);
      }
    }
    return UNKNOWN;
  }
}
