package dev.redflag.explore.runtime.model;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The monitors that one thread holds, and the regions in which it must not be preempted, innermost
 * last. Only that thread writes. The scheduler reads while the thread is stopped, and gets an
 * estimate if the thread is outside its control.
 */
public final class HeldMonitors {
  private @Nullable Object[] monitors = new Object[4];
  private int depth;

  /** The depth of the outermost region without preemption, or 0 outside such a region. */
  private int pinnedAt;

  /**
   * Records the entry into a monitor or a region.
   *
   * @param pins whether the thread keeps running until it leaves again or blocks
   */
  public void push(@Nullable Object monitor, boolean pins) {
    if (depth == monitors.length) {
      monitors = Arrays.copyOf(monitors, depth * 2);
    }
    monitors[depth++] = monitor;
    if (pins && pinnedAt == 0) {
      pinnedAt = depth;
    }
  }

  /** Records the exit from the innermost monitor or region, if its entry was recorded. */
  public void pop() {
    if (depth > 0) {
      if (pinnedAt == depth) {
        pinnedAt = 0;
      }
      monitors[--depth] = null;
    }
  }

  /** Returns true if the thread holds any monitor. */
  public boolean hasMonitor() {
    for (Object monitor : monitors) {
      if (monitor != null) {
        return true;
      }
    }
    return false;
  }

  public boolean isEmpty() {
    return depth == 0;
  }

  /** Returns true inside a class initializer or a synchronized method of the JDK. */
  public boolean isPinned() {
    return pinnedAt > 0;
  }

  @SuppressWarnings("ReferenceEquality")
  public boolean contains(Object monitor) {
    @Nullable Object[] held = monitors;
    for (int i = Math.min(depth, held.length) - 1; i >= 0; i--) {
      if (held[i] == monitor) {
        return true;
      }
    }
    return false;
  }
}
