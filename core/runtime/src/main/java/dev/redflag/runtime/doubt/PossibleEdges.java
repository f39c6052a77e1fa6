package dev.redflag.runtime.doubt;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.sync.SyncTable;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.work.TestThreads;
import org.jspecify.annotations.Nullable;

/**
 * Edges that unmodelled JDK calls may have created. They never enter a thread's clock, so they hide
 * no race; they only explain one.
 *
 * <p>A possible edge needs both of its ends: a call that may release, and a later call that may
 * acquire on the same channel. It lies between two accesses if the earlier access happens before
 * the release and the acquire happens before the current access. Calls in unrelated threads, calls
 * on other channels and calls without a counterpart therefore cast no doubt.
 */
public final class PossibleEdges {
  /** The number of most recent edges that are remembered; a power of two. */
  private static final int CAPACITY = 1 << 10;

  /** The clock of each entry is the join of all possible releases on its channel. */
  private static final SyncTable CHANNELS = new SyncTable();

  /** A ring, guarded by the monitor of this class. */
  private static final @Nullable Edge[] EDGES = new Edge[CAPACITY];

  private static int next;

  /**
   * One possible edge.
   *
   * @param released what the releasing threads had done and knew
   * @param acquiredAt the epoch of the acquiring thread
   * @param call the acquiring call, as a noun phrase
   */
  private record Edge(VectorClock released, long acquiredAt, String call) {}

  private PossibleEdges() {}

  /** Records that the current thread may publish its past through a channel. */
  public static void release(ThreadState t, Object channel) {
    TestThreads.onSignal(t);
    VectorClock released = t.releaseClock();
    SyncObject sync = CHANNELS.get(channel);
    sync.lock();
    try {
      VectorClock before = sync.clock;
      sync.clock = before == null ? released : released.join(before);
    } finally {
      sync.unlock();
    }
  }

  /**
   * Records that the current thread may have seen what was published through a channel.
   *
   * @param call a noun phrase for reports, such as "a call of Selector.select"
   */
  public static void acquire(ThreadState t, Object channel, String call) {
    SyncObject sync = CHANNELS.find(channel);
    VectorClock released = sync == null ? null : sync.clock;
    if (released != null && !released.atMost(t.clock)) {
      t.epochUsed = true; // the thread's next release then publishes this epoch
      add(t, new Edge(released, t.epoch, call));
    }
  }

  private static synchronized void add(ThreadState t, Edge edge) {
    Edge last = EDGES[(next - 1) & (CAPACITY - 1)];
    if (last == null || last.released != edge.released || !t.knows(last.acquiredAt)) {
      EDGES[next++ & (CAPACITY - 1)] = edge;
    }
  }

  /** Returns a call that may order an earlier access before the thread's present, or null. */
  public static synchronized @Nullable String between(long earlier, ThreadState t) {
    for (int age = 1; age <= CAPACITY; age++) {
      Edge edge = EDGES[(next - age) & (CAPACITY - 1)];
      if (edge == null) {
        break;
      }
      if (t.knows(edge.acquiredAt)
          && Epoch.clock(earlier) <= edge.released.get(Epoch.thread(earlier))) {
        return edge.call;
      }
    }
    return null;
  }
}
