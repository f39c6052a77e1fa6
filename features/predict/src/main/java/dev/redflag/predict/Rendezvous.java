package dev.redflag.predict;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Holds threads back at the points of a plan until all parties are there. As in RaceChaser, two
 * threads that stand before accesses to one location are not ordered. Here either may wait, and the
 * plan says which goes first.
 *
 * <p>Every wait is limited, and so is their sum. The first waits at a point are long. Later ones
 * are short, because the point is then probably in a loop. Under the scheduler, the waits take
 * virtual time, so a thread is held at least until no other can run.
 */
@NullMarked
final class Rendezvous {
  private static final int LONG_WAITS = 2;
  private static final int SHORT_WAIT_DIVISOR = 20;
  private static final int BUDGET_IN_WAITS = 6;

  /** How long the first party runs on alone, so that the effects of its access can follow. */
  private static final long HEAD_START_MILLIS = 100;

  /** Guards the mutable fields. */
  private final Object room = new Object();

  private final SteeringPlan plan;
  private final Path directory;
  private final long waitMillis;
  private final Waiting holds;
  private final List<Thread> met = new ArrayList<>();
  private final List<Party> waiting = new ArrayList<>();
  private final int[] waits = new int[Integer.SIZE];
  private long budgetMillis;
  private volatile boolean over;

  /** The thread that goes first, until it has made its access. */
  private volatile @Nullable Thread leader;

  private static final class Party {
    final Thread thread = Thread.currentThread();
    final @Nullable Object target;
    final @Nullable Long key;
    final int parties;
    boolean met;

    Party(@Nullable Object target, @Nullable Long key, int parties) {
      this.target = target;
      this.key = key;
      this.parties = parties;
    }

    @SuppressWarnings("ReferenceEquality") // the location is an identity
    boolean isAt(Party other) {
      return target == other.target && (key == null || other.key == null || key.equals(other.key));
    }
  }

  /** Creates a rendezvous whose longest wait takes {@code waitMillis}. */
  Rendezvous(SteeringPlan plan, Path directory, long waitMillis, Waiting holds) {
    this.plan = plan;
    this.waitMillis = waitMillis;
    this.directory = directory;
    this.holds = holds;
    this.budgetMillis = (long) BUDGET_IN_WAITS * waitMillis;
  }

  void arrive(@Nullable Object target, @Nullable Object key, int parties) {
    if (!over) {
      Long hash = (plan.comparesKeys() && key != null) ? KeyHash.of(key) : null;
      synchronized (room) {
        meet(new Party(target, hash, parties));
      }
    }
  }

  private void meet(Party me) {
    if (over) {
      return;
    }
    if (!(plan.forcesDeadlock() ? tryCompleteCycle(me) : tryCompletePair(me))) {
      boolean redundant =
          waiting.stream().anyMatch(other -> other.parties == me.parties && other.isAt(me));
      if (redundant && !plan.forcesDeadlock()) {
        return; // this thread is more useful on its way to the other point
      }
      boolean early = waits[Integer.numberOfTrailingZeros(me.parties)]++ < LONG_WAITS;
      waiting.add(me);
      budgetMillis -=
          waitUntil(() -> me.met, Math.max(1, waitMillis / (early ? 1 : SHORT_WAIT_DIVISOR)));
      waiting.remove(me);
      over |= budgetMillis <= 0;
    }
    if (me.met && !plan.forcesDeadlock() && leader != me.thread) {
      waitUntil(() -> leader == null, waitMillis);
      waitUntil(() -> false, HEAD_START_MILLIS);
    }
  }

  private boolean tryCompletePair(Party me) {
    int first = 1 << plan.first();
    int second = 1 << (1 - plan.first());
    for (Party other : waiting) {
      boolean iLead = (me.parties & first) != 0 && (other.parties & second) != 0;
      boolean otherLeads = (other.parties & first) != 0 && (me.parties & second) != 0;
      if (other.isAt(me) && (iLead || otherLeads)) {
        leader = (iLead && (!otherLeads || plan.first() == 0)) ? me.thread : other.thread;
        over = true;
        release(List.of(me, other));
        return true;
      }
    }
    return false;
  }

  /** The threads may hold unrelated locks, so steering goes on after they have met. */
  private boolean tryCompleteCycle(Party me) {
    List<Party> present = new ArrayList<>(waiting.stream().filter(party -> !party.met).toList());
    present.add(me);
    int parties = present.stream().mapToInt(party -> party.parties).reduce(0, (a, b) -> a | b);
    if (present.size() < plan.points().size() || Integer.bitCount(parties) < plan.points().size()) {
      return false;
    }
    release(present);
    return true;
  }

  private void release(List<Party> parties) {
    for (Party party : parties) {
      party.met = true;
      met.add(party.thread);
    }
    holds.release(room);
    try {
      SteeringPlan.recordMeeting(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits, and returns for how many milliseconds. An interrupt ends the wait. */
  private long waitUntil(BooleanSupplier done, long millis) {
    long waited = 0;
    while (!done.getAsBoolean() && waited < millis) {
      long nanos = holds.await(room, millis - waited);
      if (nanos < 0) {
        break;
      }
      waited += Math.max(1, TimeUnit.NANOSECONDS.toMillis(nanos));
    }
    return Math.max(1, waited);
  }

  /** Returns the threads that have met. */
  List<Thread> met() {
    synchronized (room) {
      return List.copyOf(met);
    }
  }

  void pass() {
    if (leader == Thread.currentThread()) {
      synchronized (room) {
        leader = null;
        holds.release(room);
      }
    }
  }
}
