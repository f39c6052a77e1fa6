package dev.redflag.production.runtime.sampling;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.Races;

/**
 * The lock under which threads wait before their accesses and are caught there: a thread that is
 * caught stays where it is until the race was told of. It is a class of its own, so that it can be
 * told from the locks of the program.
 */
public final class WaitingRoom {
  /** How long a thread that was caught waits for the report, in milliseconds. */
  private static final long REPORT_MILLIS = 5_000;

  /** How many calls are recorded during one wait. Each costs two stack traces. */
  private static final int POSSIBLE_RACES = 16;

  private static final long NANOS_A_MILLI = 1_000_000;

  private final String detector;
  private final HeldLocks locks;

  /** Recognizes the conflicts that are no races; null if all are. */
  private volatile ConflictExcuse excuse;

  /** Guarded by this. */
  private long excused;

  /**
   * Made once a detector.
   *
   * @param detector its name
   * @param locks tells which locks threads hold; null where nobody knows
   */
  public WaitingRoom(String detector, HeldLocks locks) {
    this.detector = detector;
    this.locks = locks;
  }

  /** Waits, under this lock; returns whether an interrupt came, which ends it. */
  public boolean pause(long millis) {
    try {
      wait(millis);
      return false;
    } catch (InterruptedException e) {
      return true;
    }
  }

  /**
   * Whether other threads may make progress while one waits, as far as the JVM knows: not where all
   * of them wait, for its locks or for good.
   */
  public boolean othersRun(Thread waiting) {
    return locks != null
        && !Memory.isVirtual(waiting)
        && locks.otherRuns(Memory.U.getLong(waiting, RedHanded.THREAD_ID));
  }

  /**
   * Whoever has caught this thread tells of it first. Called under this lock by the one who waited.
   *
   * @return whether an interrupt came
   */
  public boolean awaitReport(WaitingAccess w) {
    boolean wasInterrupted = false;
    long patience = System.nanoTime() + REPORT_MILLIS * NANOS_A_MILLI;
    while (w.caught && !w.told && System.nanoTime() < patience) {
      wasInterrupted |= pause(REPORT_MILLIS);
    }
    return wasInterrupted;
  }

  /**
   * Catches a thread that waits. Called under this lock by who came to the same location; to be
   * followed by {@link #tell}.
   *
   * @param w the thread that waits
   * @param site where the current thread is
   * @param place what it is about to access
   * @param bits what it is about to write, as of {@link SiteProbe}
   * @param value as of {@link SiteProbe}
   */
  public RaceRecord caught(WaitingAccess w, ArmedSite site, Place place, long bits, Object value) {
    w.caught = true;
    try {
      return RedHanded.record(detector, locks, w, site, place, bits, value);
    } catch (Throwable error) {
      letGo(w);
      throw error;
    }
  }

  /**
   * Notes a call that may change the JDK object before which another thread waits. It races with
   * that thread if the object does change. Called under this lock.
   */
  public void notePossibleWrite(WaitingAccess.Some waiters, ArmedSite site, Place place) {
    if (!place.mayBeWritten(false)) {
      return;
    }
    WaitingAccess w = waiters.unchangedAt(place, Thread.currentThread());
    if (w != null && w.possibleRaces++ < POSSIBLE_RACES) {
      w.possibleRace = RedHanded.record(detector, locks, w, site, place, 0, null);
      w.possibleWriter = site;
      w.beforePossibleWrite = place.snapshot();
    }
  }

  /**
   * Returns true if a call that {@link #notePossibleWrite} saw has changed the object. Called under
   * this lock.
   */
  public boolean wasChangedByCall(WaitingAccess w) {
    return !w.caught && w.hasChangedSinceCall();
  }

  /**
   * Returns the race of a thread whose location changed while it waited. Called under this lock.
   */
  public RaceRecord changed(WaitingAccess w) {
    if (w.hasChangedSinceCall()) {
      return w.possibleRace;
    }
    w.possibleWriter = null;
    return RedHanded.changed(detector, locks, w);
  }

  /** Reports the result of {@link #changed}, without this lock. */
  public void tellChanged(RaceRecord made, WaitingAccess w) {
    report(made, w.site.number, w.possibleWriter == null ? 0 : w.possibleWriter.number);
  }

  /** Tells of a race, without this lock, and lets the thread go that was caught. */
  public void tell(RaceRecord made, ArmedSite site, WaitingAccess w) {
    try {
      report(made, site.number, w.site.number);
    } finally {
      synchronized (this) {
        letGo(w);
      }
    }
  }

  /** Leaves some conflicts unreported. The excuse is called without this lock. */
  public synchronized void excuse(ConflictExcuse conflicts) {
    excuse = conflicts;
    excused = 0;
  }

  public synchronized long excused() {
    return excused;
  }

  private void report(RaceRecord made, int site, int otherSite) {
    if (excuse == null || !excuse.excuses(made)) {
      Races.caught(made, site, otherSite);
    } else {
      synchronized (this) {
        excused++;
      }
    }
  }

  private void letGo(WaitingAccess w) {
    w.told = true;
    notifyAll();
  }
}
