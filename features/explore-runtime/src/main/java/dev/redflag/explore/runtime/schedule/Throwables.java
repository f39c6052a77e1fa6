package dev.redflag.explore.runtime.schedule;

import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/**
 * Remembers at which step the latest exceptions were created. A test reports its exception only
 * after its tear-down, whose steps do not explain the failure. Only the thread that has the turn
 * uses it.
 */
final class Throwables {
  private static final int CAPACITY = 256;

  private final @Nullable WeakReference<?>[] errors = new WeakReference<?>[CAPACITY];
  private final int[] steps = new int[CAPACITY];
  private int next;

  void add(Throwable error, int step) {
    errors[next] = new WeakReference<>(error);
    steps[next] = step;
    next = (next + 1) % CAPACITY;
  }

  /** Returns the number of steps before an exception was created, or the largest number. */
  @SuppressWarnings("ReferenceEquality") // A subclass of Throwable may override equals.
  int stepsBefore(Throwable error) {
    for (int i = 0; i < CAPACITY; i++) {
      WeakReference<?> known = errors[i];
      if (known != null && known.get() == error) {
        return steps[i];
      }
    }
    return Integer.MAX_VALUE;
  }
}
