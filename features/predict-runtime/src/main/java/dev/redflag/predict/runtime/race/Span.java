package dev.redflag.predict.runtime.race;

import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.memory.Memory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive events of one thread, between which it takes no lock and releases nothing.
 *
 * <p>An access that is repeated within a span is recorded once. That is sound because every
 * estimate errs toward more order: an access is taken to be the first of its repetitions when it
 * must stay out of a schedule, and to depend on all that the span depends on. A read of it depends
 * on the whole span.
 */
@NullMarked
final class Span {
  final Timeline thread;
  final Section[] held;

  /** The thread's time in the order of hard edges. */
  final int hardTime;

  /** The index of the last event. It is valid once {@link #others} is set. */
  private int end;

  /** What the last event depends on; null while the span is open. */
  private @Nullable VectorClock others;

  Span(Timeline thread) {
    this.thread = thread;
    this.held = thread.held;
    this.hardTime = thread.hardOrder.stamp();
  }

  /** Ends the span at the thread's latest event. Only that thread may call this. */
  void close() {
    end = thread.index;
    Memory.U.storeFence();
    others = thread.others;
  }

  boolean isClosed() {
    return others != null;
  }

  /** Returns at least the events of other threads that the span depends on so far. */
  VectorClock dependencies() {
    VectorClock closed = others;
    return closed != null ? closed : thread.others;
  }

  /** Returns a set of events, extended by the span's events so far and all that they depend on. */
  VectorClock addTo(VectorClock events) {
    VectorClock closed = others;
    Memory.U.loadFence();
    if (closed != null) {
      return events.get(thread.id) >= end ? events : events.join(closed.with(thread.id, end));
    }
    int index = thread.index;
    Memory.U.loadFence(); // the clock must be no older than the index
    return events.join(thread.others.with(thread.id, index));
  }

  /** Returns whether the span holds a lock that a thread also holds. */
  boolean sharesLockWith(Timeline other) {
    for (Section section : other.held) {
      if (holds(section.lock)) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether the span holds every lock that a thread holds. */
  boolean holdsAllLocksOf(Timeline other) {
    for (Section section : other.held) {
      if (!holds(section.lock)) {
        return false;
      }
    }
    return true;
  }

  private boolean holds(LockHistory lock) {
    for (Section section : held) {
      if (section.lock == lock) {
        return true;
      }
    }
    return false;
  }
}
