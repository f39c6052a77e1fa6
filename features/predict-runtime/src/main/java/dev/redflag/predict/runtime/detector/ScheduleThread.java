package dev.redflag.predict.runtime.detector;

import dev.redflag.predict.runtime.deadlock.LockingThread;
import dev.redflag.predict.runtime.race.HardOrder;
import dev.redflag.predict.runtime.race.Timeline;
import dev.redflag.predict.runtime.race.TransitionCache;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the schedule analyses keep of one thread. Owned by that thread. */
@NullMarked
public final class ScheduleThread {
  final HardOrder hardOrder;
  final LockingThread locks;

  /** Null without prediction. */
  final @Nullable Timeline timeline;

  private final @Nullable TransitionCache transitions;

  /** The site of the lock call that is under way, or 0. */
  int lockSite;

  /** Whether that call gives up if the lock is taken. */
  boolean tries;

  /** Whether the thread is inside a call of a logger. */
  boolean logs;

  ScheduleThread(HardOrder hardOrder, @Nullable Timeline timeline) {
    this.hardOrder = hardOrder;
    this.locks = new LockingThread(hardOrder);
    this.timeline = timeline;
    this.transitions = timeline == null ? null : new TransitionCache();
  }

  /** Returns the timeline of a thread in a run with prediction. */
  Timeline timeline() {
    if (timeline == null) {
      throw new IllegalStateException("prediction is off");
    }
    return timeline;
  }

  /** Returns the cache of a thread in a run with prediction. */
  TransitionCache transitions() {
    if (transitions == null) {
      throw new IllegalStateException("prediction is off");
    }
    return transitions;
  }

  /** Returns where a blocked thread took a lock that it holds, or 0. */
  public static int siteOf(ThreadState t, SyncObject lock) {
    return t.detectorState instanceof ScheduleThread thread
        ? thread.locks.siteOf(lock)
        : t.locks.siteOf(lock);
  }
}
