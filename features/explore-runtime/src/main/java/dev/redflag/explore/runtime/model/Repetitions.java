package dev.redflag.explore.runtime.model;

import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/** Counts how often one thread repeats an operation on the same object without blocking. */
public final class Repetitions {
  private static final int CAPACITY = 32;

  /** The most steps after which any thread counts as repeating itself. */
  private static final int LONGEST_RUN = 5_000;

  /** Allocated on first use, because most threads of a JVM are never controlled. */
  private @Nullable Point[] points = new Point[0];

  private @Nullable WeakReference<?>[] targets = new WeakReference<?>[0];
  private int[] counts = new int[0];
  private int size;
  private int oldest;
  private int run;
  private boolean spinning;

  /**
   * Counts an operation. Entries are replaced in the order of their arrival, so the result depends
   * only on this thread's steps.
   *
   * @return true if the count has reached the limit, and the thread should let others run
   */
  public boolean count(Point point, @Nullable Object target, int weight, int limit) {
    int slot = slotOf(point, target);
    counts[slot] += weight;
    if (counts[slot] < limit && ++run < LONGEST_RUN) {
      return false;
    }
    spinning |= counts[slot] >= limit;
    counts[slot] = 0;
    run = 0;
    return true;
  }

  /** Returns true if the thread has reached the limit, and has not reached a new point since. */
  public boolean isSpinning() {
    return spinning;
  }

  /** Forgets all operations. */
  public void clear() {
    for (int i = 0; i < size; i++) {
      targets[i] = null;
    }
    size = 0;
    oldest = 0;
    run = 0;
    spinning = false;
  }

  @SuppressWarnings("ReferenceEquality")
  private int slotOf(Point point, @Nullable Object target) {
    for (int i = 0; i < size; i++) {
      if (points[i] == point) {
        WeakReference<?> known = targets[i];
        if (known == null ? target != null : (target == null || known.get() != target)) {
          targets[i] = weak(target);
          counts[i] = 0;
        }
        return i;
      }
    }
    if (points.length == 0) {
      points = new Point[CAPACITY];
      targets = new WeakReference<?>[CAPACITY];
      counts = new int[CAPACITY];
    }
    int slot = size < CAPACITY ? size++ : oldest++ % CAPACITY;
    points[slot] = point;
    targets[slot] = weak(target);
    counts[slot] = 0;
    spinning = false;
    return slot;
  }

  private static @Nullable WeakReference<?> weak(@Nullable Object target) {
    return target == null ? null : new WeakReference<>(target);
  }
}
