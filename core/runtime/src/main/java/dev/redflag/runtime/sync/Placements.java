package dev.redflag.runtime.sync;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The containers that hold one element, as a hash table. Each operation takes constant time on
 * average. Guarded by the lock of the element's entry.
 */
@NullMarked
public final class Placements {
  /*
   * Nothing reports that a container is gone, so the table sweeps itself after as many operations
   * as it has buckets. A sweep leaves at least one bucket per living container. The table thus
   * never has more than two pairs per bucket, and those operations pay for the sweep.
   */

  private static final int MIN_BUCKETS = 4;

  /** A container, and the element's pending placements in it. */
  public static final class Pair {
    /** The container's own entry, which stands for it and does not keep it alive. */
    public final SyncObject container;

    final SyncObject sync = new SyncObject();
    int pending;
    private int hash;
    private @Nullable Pair next;

    public Pair(SyncObject container) {
      this.container = container;
    }
  }

  private @Nullable Pair[] buckets = new Pair[MIN_BUCKETS];
  private int untilSweep = MIN_BUCKETS;
  private long steps;

  /** Returns the pair of a container, if it has one. */
  public @Nullable Pair find(SyncObject container) {
    sweepIfDue();
    Pair pair = buckets[System.identityHashCode(container) & (buckets.length - 1)];
    for (; pair != null && pair.container != container; pair = pair.next) {
      steps++;
    }
    return pair;
  }

  /** Adds the pair of a container that has none. */
  public void add(Pair pair) {
    sweepIfDue();
    pair.hash = System.identityHashCode(pair.container);
    int index = pair.hash & (buckets.length - 1);
    pair.next = buckets[index];
    buckets[index] = pair;
  }

  public void remove(Pair pair) {
    int index = pair.hash & (buckets.length - 1);
    if (buckets[index] == pair) {
      buckets[index] = pair.next;
    }
    for (Pair before = buckets[index]; before != null; before = before.next) {
      steps++;
      if (before.next == pair) {
        before.next = pair.next;
      }
    }
  }

  /** Returns how many pairs and buckets all operations have passed over. */
  public long steps() {
    return steps;
  }

  public int capacity() {
    return buckets.length;
  }

  private void sweepIfDue() {
    if (--untilSweep > 0) {
      return;
    }
    int living = 0;
    for (Pair first : buckets) {
      for (Pair pair = first; pair != null; pair = pair.next) {
        if (pair.container.refersTo(null)) {
          remove(pair);
        } else {
          living++;
        }
      }
    }
    steps += buckets.length + (long) living;
    int wanted = Math.max(MIN_BUCKETS, 2 * Integer.highestOneBit(living));
    if (wanted > buckets.length || wanted < buckets.length / 2) {
      resize(wanted);
    }
    untilSweep = buckets.length;
  }

  /** Makes no call, because a stack overflow halfway would lose pairs and their edges. */
  private void resize(int capacity) {
    @Nullable Pair[] resized = new Pair[capacity];
    for (Pair first : buckets) {
      for (Pair pair = first, next; pair != null; pair = next) {
        next = pair.next;
        pair.next = resized[pair.hash & (capacity - 1)];
        resized[pair.hash & (capacity - 1)] = pair;
      }
    }
    buckets = resized;
  }
}
