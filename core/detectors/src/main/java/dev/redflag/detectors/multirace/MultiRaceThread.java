package dev.redflag.detectors.multirace;

import dev.redflag.detectors.state.Transitions;
import dev.redflag.runtime.thread.ThreadState;

/**
 * What MultiRace keeps of a thread. Written by that thread; others read {@link #hasEnded} and
 * {@link #arrivals} only.
 */
final class MultiRaceThread {
  /** Barriers passed last that are still looked at for what they clean. */
  private static final int PASSED = 8;

  /** How often the thread has arrived at a barrier. */
  int arrivals;

  /** Set after the last change of {@link #arrivals}. */
  volatile boolean hasEnded;

  /** The meeting that it has arrived at and not passed yet, or null. */
  BarrierMeeting at;

  /** The last meetings passed, a ring. */
  private final BarrierMeeting[] passed = new BarrierMeeting[PASSED];

  private int passedCount;

  /** How accesses by this thread are checked; null if the global mode applies. */
  Mode mode;

  /** The epoch of the last suspended access: in it every access is checked. */
  long suspendedEpoch;

  /** Sides of the objects that this thread checks otherwise, and how; null where there are none. */
  ObjectModes objectModes;

  /** The class that an allocation site is about to construct, or null. */
  String announcedClass;

  /** The text that names that site in a setting. */
  String announcedSite;

  /** The selectors that match that site. */
  int announcedSelectors;

  /** How often both {@link Seats} of an object were taken when the thread needed one. */
  int seatConflicts;

  /** Replaced when the thread ends, because the states of locations keep this object alive. */
  Transitions transitions = new Transitions();

  static MultiRaceThread of(ThreadState t) {
    MultiRaceThread mark = (MultiRaceThread) t.detectorState;
    if (mark == null) {
      mark = new MultiRaceThread();
      t.detectorState = mark;
    }
    return mark;
  }

  void passed(BarrierMeeting meeting) {
    passed[passedCount++ % PASSED] = meeting;
  }

  /**
   * Whether everybody who touched a location did so before a barrier that this thread passed too.
   */
  boolean cleans(LastAccesses location) {
    for (int i = Math.min(passedCount, PASSED); i > 0; i--) {
      if (location.wasTouchedOnlyBefore(passed[(passedCount - i) % PASSED])) {
        return true;
      }
    }
    return false;
  }
}
