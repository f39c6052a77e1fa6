package dev.redflag.predict;

import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.thread.ThreadState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Notices that pinned virtual threads keep all carriers while another virtual thread needs one.
 * That is a deadlock if they all wait for virtual threads. A future or a latch has no owner, and a
 * platform thread may still end such a wait, so that deadlock is only possible, and is reported
 * later. Only the watchdog calls this class.
 */
@NullMarked
final class CarrierWatch {
  private static final int POLLS_UNTIL_PROVED = 4;
  private static final int POLLS_UNTIL_POSSIBLE = 50;

  /** The mounted threads of the last poll, each with a number that changes when it runs. */
  private Map<ThreadState, Long> mounted = Map.of();

  private int unchangedPolls;
  private boolean reported;

  /** Returns the record of a deadlock, once for each time that the carriers stand still. */
  @Nullable RaceRecord poll(List<ThreadState> threads) {
    Map<ThreadState, Long> now = new LinkedHashMap<>();
    ThreadState ready = null;
    for (ThreadState t : threads) {
      Thread carrier = VirtualThreads.carrierOf(t.thread);
      if (carrier != null) {
        now.put(t, progressOf(t, carrier));
      } else if (ready == null
          && VirtualThreads.parallelismOf(t.thread) > 0
          && t.thread.getState() == Thread.State.RUNNABLE) {
        ready = t;
      }
    }
    if (ready == null
        || now.size() < VirtualThreads.parallelismOf(ready.thread)
        || now.containsValue(-1L)
        || !now.equals(mounted)) {
      mounted = now;
      unchangedPolls = 0;
      reported = false;
      return null;
    }
    unchangedPolls++;
    if (reported
        || (unchangedPolls != POLLS_UNTIL_PROVED && unchangedPolls != POLLS_UNTIL_POSSIBLE)) {
      return null;
    }
    RaceRecord record =
        new PinnedThreads(threads, now.keySet())
            .recordOf(ready, unchangedPolls == POLLS_UNTIL_POSSIBLE);
    reported = record != null;
    return record;
  }

  /** Returns -1 for a thread that will go on by itself, or whose progress is not known. */
  private static long progressOf(ThreadState t, Thread carrier) {
    return switch (t.thread.getState()) {
      // The JVM wakes a thread at a monitor periodically, which takes processor time.
      case BLOCKED -> Integer.toUnsignedLong(t.locks.acquisitions());
      // A thread that waits for a class initializer counts as runnable.
      case WAITING, RUNNABLE -> VirtualThreads.cpuTimeOf(carrier);
      case NEW, TIMED_WAITING, TERMINATED -> -1;
    };
  }
}
