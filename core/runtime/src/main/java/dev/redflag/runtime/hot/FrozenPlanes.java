package dev.redflag.runtime.hot;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.memory.ShortLock;
import dev.redflag.runtime.shadow.ShadowRoom;
import dev.redflag.runtime.thread.ThreadState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The planes in which threads record their {@link FrozenReads}. A plane outlasts its thread, and
 * passes to a thread that is ordered after it, whose reads may then replace the old ones. A thread
 * without a plane uses the exact rules.
 */
final class FrozenPlanes {
  /** The frozen reads after which a thread gets a plane. Short-lived threads never do. */
  private static final int DELAY = 4 * (HotSites.LIMITS.period() - 1);

  private static final int MIN_LENGTH = 256;

  /** The planes take at most 16 MB, and 1/32 of the heap. */
  private static final long MAX_ENTRIES =
      Math.min(16 << 20, Runtime.getRuntime().maxMemory() / 32) / Long.BYTES;

  /** A write of a frozen location examines all planes. */
  private static final int MAX_PLANES = 512;

  /** Guards everything but a thread's stores to its own plane. */
  static final ShortLock LOCK = new ShortLock();

  private static final List<Plane> PLANES = new ArrayList<>();

  private static long totalEntries;

  private static final class Plane {
    long[] entries = {};

    /** Null after the thread has ended. */
    @Nullable ThreadState reader;

    /** The last epoch of the ended thread that had this plane. */
    long lastEpoch;
  }

  private FrozenPlanes() {}

  /** Tries to make the thread's plane long enough for a ticket. */
  static boolean tryExtend(ThreadState t, int ticket) {
    if (t.frozenReads.length == 0 && t.hot.readsWithoutPlane++ < DELAY) {
      return false;
    }
    t.hot.readsWithoutPlane = -DELAY * DELAY; // A refusal is not worth the lock soon again.
    LOCK.lock();
    try {
      return !ShadowRoom.isShort() && extend(t, ticket);
    } finally {
      LOCK.held = 0;
    }
  }

  private static boolean extend(ThreadState t, int ticket) {
    Plane plane = planeFor(t);
    if (plane == null) {
      return false;
    }
    int length = Math.max(MIN_LENGTH, Integer.highestOneBit(ticket) << 1);
    int added = length - plane.entries.length;
    if (added > 0 && totalEntries + added <= MAX_ENTRIES) {
      plane.entries = Arrays.copyOf(plane.entries, length);
      totalEntries += added;
    }
    t.frozenReads = plane.entries;
    return ticket < plane.entries.length;
  }

  @SuppressWarnings("ReferenceEquality")
  private static @Nullable Plane planeFor(ThreadState t) {
    Plane free = null;
    for (Plane plane : PLANES) {
      if (plane.reader == t) {
        return plane;
      } else if (plane.reader == null && t.knows(plane.lastEpoch)) {
        free = plane;
      }
    }
    if (free == null && PLANES.size() < MAX_PLANES) {
      free = new Plane();
      PLANES.add(free);
    }
    if (free != null) {
      free.reader = t;
    }
    return free;
  }

  /** Frees the plane of a thread that ends, and keeps its entries. */
  @SuppressWarnings("ReferenceEquality")
  static void giveBack(ThreadState t) {
    if (t.frozenReads == ThreadState.EMPTY) {
      return;
    }
    t.frozenReads = ThreadState.EMPTY;
    LOCK.lock();
    try {
      for (Plane plane : PLANES) {
        if (plane.reader == t) {
          plane.reader = null;
          plane.lastEpoch = t.epoch;
        }
      }
    } finally {
      LOCK.held = 0;
    }
  }

  /** Removes all reads of a ticket. The caller holds the lock. */
  static void clear(int ticket) {
    for (Plane plane : PLANES) {
      if (ticket < plane.entries.length) {
        plane.entries[ticket] = Epoch.NONE;
      }
    }
  }

  /** Returns each plane's entry for a ticket. */
  static long[] entries(int ticket) {
    LOCK.lock();
    try {
      long[] reads = new long[PLANES.size()];
      for (int i = 0; i < reads.length; i++) {
        long[] entries = PLANES.get(i).entries;
        if (ticket < entries.length) {
          reads[i] = Memory.U.getLongVolatile(entries, Memory.LONGS + (long) ticket * Long.BYTES);
        }
      }
      return reads;
    } finally {
      LOCK.held = 0;
    }
  }
}
