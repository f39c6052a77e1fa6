package dev.redflag.predict.runtime.deadlock;

import dev.redflag.predict.runtime.race.Point;
import dev.redflag.predict.runtime.race.Predictor;
import dev.redflag.predict.runtime.race.SiteTable;
import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.race.DeadlockRecords;
import dev.redflag.runtime.race.EvidenceRecord.Claim;
import dev.redflag.runtime.race.EvidenceRecord.Role;
import dev.redflag.runtime.race.EvidenceRecord.StepRecord;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.thread.CallChain;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Work;
import dev.redflag.runtime.work.Attribution;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Dependencies of which each wants a lock that the next one holds. The first is the newest. */
@NullMarked
final class Cycle {
  private final Dependency[] dependencies;
  private final Hold[] blocking;

  /** The chosen occurrence of each dependency. Of the first, only the latest is considered. */
  private final int[] chosen;

  private boolean proved;
  private @Nullable Work otherWork;

  Cycle(List<Dependency> path) {
    dependencies = path.toArray(new Dependency[0]);
    blocking = new Hold[dependencies.length];
    for (int i = 0; i < blocking.length; i++) {
      Hold hold =
          dependencies[i].blocking(
              dependencies[(i + blocking.length - 1) % blocking.length].wanted);
      if (hold == null) {
        throw new IllegalArgumentException("not a cycle");
      }
      blocking[i] = hold;
    }
    chosen = new int[dependencies.length];
    chosen[0] = dependencies[0].occurrences.size() - 1;
  }

  /** Returns a number that is equal for cycles through the same code, whatever their length. */
  long signature(boolean perInstance) {
    long[] parts = new long[dependencies.length];
    for (int i = 0; i < parts.length; i++) {
      Dependency d = dependencies[i];
      parts[i] =
          ((long) Dependency.siteHash(blocking[i]) << Integer.SIZE) + Dependency.siteHash(d.wanted);
      parts[i] += perInstance ? 1_000_003L * System.identityHashCode(d) : 0;
    }
    Arrays.sort(parts);
    long signature = 0;
    for (int i = 0; i < parts.length; i++) {
      if (i == 0 || parts[i] != parts[i - 1]) {
        signature = (signature * 0x9E3779B97F4A7C15L) + parts[i];
      }
    }
    return signature;
  }

  private Occurrence occurrence(int i) {
    return dependencies[i].occurrences.get(chosen[i]);
  }

  private boolean tryAdvance(int i) {
    return ++chosen[i] < dependencies[i].occurrences.size();
  }

  /**
   * Chooses occurrences that no fork, join or other hard edge orders. Returns false if none exist.
   */
  boolean chooseUnordered() {
    for (int early = firstOrdered(); early >= 0; early = firstOrdered()) {
      if (!tryAdvance(early)) {
        return false;
      }
    }
    otherWork = occurrence(chosen.length - 1).work();
    return true;
  }

  /** Returns a dependency whose chosen occurrence precedes another chosen one, or -1. */
  private int firstOrdered() {
    for (int i = 0; i < chosen.length; i++) {
      for (int k = 0; k < chosen.length; k++) {
        if (i != k
            && occurrence(i).time() <= occurrence(k).known().get(dependencies[i].thread.id())) {
          return i;
        }
      }
    }
    return -1;
  }

  /** Searches the chosen and the later occurrences for a schedule that ends in the deadlock. */
  void searchWitness(Predictor predictor) {
    Point[] requests = new Point[chosen.length];
    while (!proved) {
      for (int i = 0; i < requests.length; i++) {
        Point point = occurrence(i).point();
        if (point == null) {
          return;
        }
        requests[i] = point;
      }
      VectorClock schedule = predictor.scheduleBefore(requests);
      if (schedule == null) {
        return;
      }
      int passed = 0;
      while (passed < requests.length && !requests[passed].isIn(schedule)) {
        passed++;
      }
      proved = passed == requests.length;
      if (!proved && !tryAdvance(passed)) {
        return;
      }
    }
  }

  boolean isProved() {
    return proved;
  }

  /** Returns the record of the cycle. It must be called by the thread of the first dependency. */
  RaceRecord toRecord(ThreadState t, SiteTable sites) {
    StepRecord[] steps = new StepRecord[2 * dependencies.length];
    String[] witness = new String[proved ? dependencies.length + 1 : 0];
    for (int i = 0; i < dependencies.length; i++) {
      Dependency d = dependencies[i];
      String held = name(blocking[i]);
      StackTraceElement[] stack = stackOf(d, i == 0 && t.thread != null, sites);
      steps[2 * i] =
          new StepRecord(
              Role.HOLDS,
              d.threadName,
              held,
              DeadlockRecords.stackOfHold(stack, sites.site(blocking[i].site()), held));
      steps[(2 * i) + 1] = new StepRecord(Role.WANTS, d.threadName, name(d.wanted), stack);
      if (proved) {
        witness[i] =
            "Thread \""
                + d.threadName
                + "\" takes "
                + held
                + sites.at(blocking[i].site())
                + " and pauses before its request"
                + sites.at(d.wanted.site())
                + ".";
      }
    }
    if (proved) {
      witness[dependencies.length] = "Each thread now requests a lock that another one holds.";
    }
    return DeadlockRecords.of(
        proved ? Claim.PREDICTED_DEADLOCK : Claim.POSSIBLE_DEADLOCK,
        steps,
        witness,
        Attribution.of(t, otherWork));
  }

  private static String name(Hold hold) {
    return hold.lock().sync.name();
  }

  private static StackTraceElement[] stackOf(
      Dependency dependency, boolean current, SiteTable sites) {
    CallChain chain = current ? new CallChain() : dependency.stack;
    StackTraceElement[] stack = chain == null ? new StackTraceElement[0] : chain.frames();
    Site site = sites.site(dependency.wanted.site());
    return site == null ? stack : DeadlockRecords.stackOfHold(stack, site, "");
  }
}
