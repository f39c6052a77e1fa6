package dev.redflag.explore.runtime.model;

import dev.redflag.runtime.memory.Memory;
import org.jspecify.annotations.Nullable;

/**
 * The table of the living threads that the program or its tests have started. It is separate from
 * the detector's, because a thread stays under control after the detector has seen its end. Lookups
 * take no lock; all other methods need the {@link SchedulerLock}.
 */
public final class ProgramThreads {
  private static final long THREAD_ID = Memory.offset(Thread.class, "tid");

  /** Immutable, so that readers need no synchronization. */
  private record Node(ProgramThread thread, @Nullable Node next) {}

  private static final @Nullable Node[] BUCKETS = new Node[1 << 9];

  private ProgramThreads() {}

  /** Returns the model of a thread, if it has one. */
  public static @Nullable ProgramThread find(Thread thread) {
    for (Node node = BUCKETS[bucket(thread)]; node != null; node = node.next) {
      if (node.thread.thread == thread) {
        return node.thread;
      }
    }
    return null;
  }

  /** Returns the model of the current thread, if it has one. */
  public static @Nullable ProgramThread current() {
    return find(Thread.currentThread());
  }

  /** Returns the model of a thread, and creates it if necessary. */
  public static ProgramThread add(Thread thread) {
    ProgramThread known = find(thread);
    if (known != null) {
      return known;
    }
    ProgramThread added = new ProgramThread(thread);
    BUCKETS[bucket(thread)] = new Node(added, BUCKETS[bucket(thread)]);
    return added;
  }

  public static void remove(ProgramThread ended) {
    int bucket = bucket(ended.thread);
    Node others = null;
    for (Node node = BUCKETS[bucket]; node != null; node = node.next) {
      others = node.thread == ended ? others : new Node(node.thread, others);
    }
    BUCKETS[bucket] = others;
  }

  private static int bucket(Thread thread) {
    return (int) Memory.U.getLong(thread, THREAD_ID) & (BUCKETS.length - 1);
  }
}
