package dev.redflag.production.runtime.sampling;

import dev.redflag.runtime.mode.pause.ThreadMethods;
import dev.redflag.runtime.race.RaceRecord;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Pauses threads before their accesses, within a budget, and reports a race when another thread
 * reaches the same location. A subclass is the policy: it decides who pauses, and for how long.
 *
 * <p>A thread is registered under the lock, which it releases while it is paused. A thread that
 * finds it there takes both stacks, the values and the locks under the lock, reports the race
 * without the lock, and only then lets it go. So a program that ends at once cannot outrun the
 * report. No code of the program runs under the lock.
 */
@NullMarked
public abstract class PauseEngine extends SiteProbe {
  /** What came of a request to pause. */
  protected enum Outcome {
    PAUSED,
    /** Another thread has paused at the location, so this one should {@link #check} instead. */
    OCCUPIED,
    /** The budget does not allow a pause, or the run is over. */
    REFUSED
  }

  protected static final long NANOS_A_MILLI = 1_000_000;
  private static final WaitingAccess[] NOBODY = {};

  protected final Clock clock;
  protected final WaitingRoom lock;

  /** Guarded by the lock, as are the counters. The volatile fields are written under it. */
  protected final WaitingAccess.Some waiters = new WaitingAccess.Some();

  protected long pauses;
  protected long unaffordable;
  protected long interrupted;
  protected long reportingNanos;
  protected volatile WaitBudget budget = new WaitBudget(0, 0, 0, 0);

  private volatile WaitingAccess[] watched = NOBODY;
  private volatile int waiting;
  private volatile boolean active;

  protected PauseEngine(String detector, Clock clock, @Nullable HeldLocks locks) {
    this.clock = clock;
    this.lock = new WaitingRoom(detector, locks);
  }

  /** Returns true if a paused thread makes this pause pointless. Called under the lock. */
  protected abstract boolean isOccupied(WaitingAccess access);

  /** Blocks for a pause, under the lock, and returns true if the thread was interrupted. */
  protected abstract boolean await(WaitingAccess access, long start, long nanos);

  /** Returns true if a change of the location during a pause is a race. Called under the lock. */
  protected abstract boolean isRacingChange(WaitingAccess access);

  /**
   * Notes a race, under the lock and before it is reported.
   *
   * @param other the site of the other thread, or null if that thread was not seen
   */
  protected abstract void onRace(WaitingAccess paused, @Nullable ArmedSite other);

  /** Begins a run. Called under the lock. */
  protected final void start(WaitBudget newBudget) {
    budget = newBudget;
    pauses = 0;
    unaffordable = 0;
    interrupted = 0;
    reportingNanos = 0;
    active = true;
  }

  /** Ends the run and wakes the paused threads. Called under the lock. */
  protected final void stop() {
    active = false;
    lock.notifyAll();
  }

  /** Returns true between the start and the end of a run. */
  public final boolean isActive() {
    return active;
  }

  /** Returns the number of threads that are paused now. */
  public final int waiting() {
    return waiting;
  }

  /** Returns the time in which at least one thread was paused, in nanoseconds. */
  public final long waitedNanos() {
    return budget.waited(clock.nanos());
  }

  /** Returns the share of the run that was charged to the budget, where 1 is all of it. */
  public final double spentShare() {
    long lasted = Math.max(WaitBudget.LEAST_NANOS, budget.lasted(clock.nanos()));
    return (waitedNanos() + instrumentationNanos()) / (double) lasted;
  }

  /** Returns what was charged besides the pauses. */
  protected long instrumentationNanos() {
    return budget.charged();
  }

  /** Returns true if a thread is paused at a place. It takes no lock. */
  protected final boolean isPausedAt(Place place) {
    for (WaitingAccess access : watched) {
      if (access.place.is(place)) {
        return true;
      }
    }
    return false;
  }

  /** Returns false if no thread is paused at a location. It takes no lock. */
  protected final boolean mayBeWatched(Object base, int index) {
    for (WaitingAccess access : watched) {
      if (access.place.mayBe(base, index)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns true if the only thread that is paused at a place is about to make a call that may
   * write it.
   */
  protected final boolean isPossibleWritePaused(Place place) {
    int paused = 0;
    boolean mayWrite = false;
    for (WaitingAccess access : watched) {
      if (access.place.is(place)) {
        paused++;
        mayWrite = !access.caught && !access.outlasts && access.place.mayBeWritten(false);
      }
    }
    return paused == 1 && mayWrite;
  }

  /**
   * Pauses the current thread before its access.
   *
   * @param spin whether the thread must not block
   */
  protected final Outcome pause(WaitingAccess access, long nanos, boolean spin) {
    WaitBudget charged; // A new run may replace the budget during the pause.
    long start;
    synchronized (lock) {
      if (isOccupied(access)) {
        return Outcome.OCCUPIED;
      }
      charged = budget;
      start = clock.nanos();
      if (!active || !charged.affords(start)) {
        unaffordable++;
        return Outcome.REFUSED;
      }
      pauses++;
      charged.begin(start);
      waiters.add(access);
      publishWaiters();
    }
    while (spin && active && clock.nanos() - start < nanos) {
      Thread.onSpinWait();
    }
    boolean wasInterrupted = false;
    RaceRecord race = null;
    synchronized (lock) {
      try {
        if (!spin) {
          wasInterrupted = await(access, start, nanos);
          wasInterrupted |= lock.awaitReport(access);
        }
      } finally {
        waiters.remove(access);
        publishWaiters();
        long now = clock.nanos();
        long end = access.caught ? access.caughtAt : now;
        reportingNanos += now - end;
        charged.end(end);
        charged.overslept(end - start - nanos);
      }
      interrupted += wasInterrupted ? 1 : 0;
      if (!access.caught && isRacingChange(access)) {
        race = lock.changed(access);
        onRace(access, access.possibleWriter());
      }
    }
    if (race != null) {
      lock.tellChanged(race, access);
    }
    if (wasInterrupted) {
      ThreadMethods.interrupt(access.thread); // The interrupt was meant for the program.
    }
    return Outcome.PAUSED;
  }

  private void publishWaiters() {
    watched = waiters.count() == 0 ? NOBODY : waiters.toArray();
    waiting = waiters.count();
  }

  /**
   * Blocks, under the lock, until a deadline, a race or the end of the run. Returns true if an
   * interrupt came first.
   */
  protected final boolean awaitDeadline(WaitingAccess access, long deadline) {
    while (active && !access.caught) {
      long left = deadline - clock.nanos();
      if (left <= 0) {
        break;
      }
      if (lock.pause(Math.max(1, left / NANOS_A_MILLI))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Checks an access of the current thread against the threads that have paused since it arrived.
   */
  protected final void check(WaitingAccess access) {
    check(access.site, access.place, access.bits, access.value);
  }

  /**
   * Reports a race if an access of the current thread conflicts with that of a paused thread, and
   * returns true if it did.
   */
  protected final boolean check(ArmedSite site, Place place, long bits, @Nullable Object value) {
    WaitingAccess paused;
    RaceRecord race;
    synchronized (lock) {
      if (!active) {
        return false;
      }
      paused = waiters.at(place, Thread.currentThread(), site.write);
      if (paused == null) {
        lock.notePossibleWrite(waiters, site, place);
        return false;
      }
      paused.caughtAt = clock.nanos();
      race = lock.caught(paused, site, place, bits, value);
      onRace(paused, site);
    }
    lock.tell(race, site, paused);
    return true;
  }
}
