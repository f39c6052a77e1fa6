package dev.redflag.production.runtime.sampling;

import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.Values;

/**
 * A thread that waits before its access, to be caught there. What can change is guarded by the lock
 * of who lets it wait.
 */
public final class WaitingAccess {
  /** The thread. */
  public final Thread thread;

  /** Where it waits. */
  public final ArmedSite site;

  /** What it is about to access. */
  public final Place place;

  /** Of a write, what will be written; as of {@link SiteProbe}. */
  final long bits;

  final Object value;

  /**
   * What the location held when the wait began, as a report shows it; null if that is not shown.
   */
  final String found;

  /** The race with a call that may be changing the JDK object, and that call's site; else null. */
  RaceRecord possibleRace;

  ArmedSite possibleWriter;

  /** The content of the location when that call arrived. */
  Object beforePossibleWrite;

  /** How often {@link #possibleRace} was set. */
  int possibleRaces;

  /** The content of the location when the wait began. */
  private final Object snapshot;

  /** The next one of a list. */
  private WaitingAccess next;

  /** Whether another thread has come to the same location: it must see this one here. */
  public boolean caught;

  /** Whether it waits only to see what the call of another paused thread changes. */
  public boolean outlasts;

  /** When, by the clock of who let this one wait. */
  public long caughtAt;

  /** Whether that thread has told of it. */
  public boolean told;

  /**
   * @param bits of a write of a primitive value, the value
   * @param value of a write of a reference, the value
   */
  public WaitingAccess(Thread thread, ArmedSite site, Place place, long bits, Object value) {
    this.thread = thread;
    this.site = site;
    this.place = place;
    this.bits = bits;
    this.value = value;
    this.snapshot = place.snapshot();
    this.found = Values.leftOut() ? null : place.content();
  }

  /** Returns true if the JDK object has changed since a call arrived that may write it. */
  boolean hasChangedSinceCall() {
    return possibleRace != null && place.changed(beforePossibleWrite, place.snapshot());
  }

  /** Returns the site of the call that may be changing the JDK object, or null. */
  public ArmedSite possibleWriter() {
    return possibleWriter;
  }

  /** Returns true if the location has changed since the thread arrived before its access. */
  public boolean hasChanged() {
    return place.changed(snapshot, place.snapshot());
  }

  /** Those that wait now. Guarded by the lock of who has it. */
  public static final class Some {
    private WaitingAccess first;
    private int count;

    /** Adds one. */
    public void add(WaitingAccess w) {
      w.next = first;
      first = w;
      count++;
    }

    /** Takes one out that is among them. */
    public void remove(WaitingAccess w) {
      count--;
      if (first == w) {
        first = w.next;
        return;
      }
      WaitingAccess x = first;
      while (x.next != w) {
        x = x.next;
      }
      x.next = w.next;
    }

    /** How many there are. */
    public int count() {
      return count;
    }

    /** All of them. */
    public WaitingAccess[] toArray() {
      WaitingAccess[] all = new WaitingAccess[count];
      int i = 0;
      for (WaitingAccess w = first; w != null; w = w.next) {
        all[i++] = w;
      }
      return all;
    }

    /** Whether one waits before an access to a place, and was not caught yet. */
    public boolean isAt(Place place) {
      for (WaitingAccess w = first; w != null; w = w.next) {
        if (!w.caught && w.place.is(place)) {
          return true;
        }
      }
      return false;
    }

    /**
     * Returns another thread that waits at a place which no call is known to have changed, or null.
     */
    WaitingAccess unchangedAt(Place place, Thread thread) {
      for (WaitingAccess w = first; w != null; w = w.next) {
        if (w.thread != thread && !w.caught && w.place.is(place) && !w.hasChangedSinceCall()) {
          return w;
        }
      }
      return null;
    }

    /** One that races with an access of a thread, and was not caught yet, or null. */
    public WaitingAccess at(Place place, Thread thread, boolean write) {
      for (WaitingAccess w = first; w != null; w = w.next) {
        boolean races =
            w.thread != thread && (place.isWritten(write) || w.place.isWritten(w.site.write));
        if (races && !w.caught && w.place.is(place)) {
          return w;
        }
      }
      return null;
    }
  }
}
