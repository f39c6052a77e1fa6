package dev.redflag.detectors.multirace;

/**
 * The threads that touched a location since a barrier last cleaned it, and how often each had
 * arrived at a barrier by its last touch. Guarded by the location's lock.
 */
final class Touches {
  private MultiRaceThread thread;
  private int arrivals;

  /** The entries of further threads. Most locations have only one. */
  private Touches next;

  void add(MultiRaceThread toucher, int arrivalsThen) {
    Touches entry = this;
    while (entry.thread != toucher) {
      if (entry.thread == null) {
        entry.thread = toucher;
      } else if (entry.thread.hasEnded && entry.thread.arrivals == entry.arrivals) {
        return; // No barrier will ever follow that touch, so the others do not matter.
      } else if (entry.next == null) {
        entry.next = new Touches();
      } else {
        entry = entry.next;
      }
    }
    entry.arrivals = arrivalsThen;
  }

  boolean allBefore(BarrierMeeting meeting) {
    for (Touches entry = this; entry != null && entry.thread != null; entry = entry.next) {
      if (!meeting.isAfter(entry.thread, entry.arrivals)) {
        return false;
      }
    }
    return true;
  }

  /** Adds the entries of another list to this empty one. */
  void copyFrom(Touches other) {
    Touches entry = this;
    for (Touches from = other; from != null; from = from.next) {
      entry.thread = from.thread;
      entry.arrivals = from.arrivals;
      entry.next = from.next == null ? null : new Touches();
      entry = entry.next;
    }
  }

  void clear() {
    thread = null;
    next = null;
  }
}
