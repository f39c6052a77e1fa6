package dev.redflag.predict.runtime.race;

import dev.redflag.runtime.clock.VectorClock;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The events of one thread. A clock stands for a set of events: it contains those whose index is at
 * most their thread's entry. Reads and hard edges add to a thread's clock, and locks do not.
 *
 * <p>Owned by its thread, unless a field says otherwise.
 */
@NullMarked
public final class Timeline {
  final int id;
  final String name;
  final HardOrder hardOrder;

  /** The index of the latest event. */
  int index;

  /** What the latest event depends on. The thread's own entry may be out of date. */
  VectorClock others = VectorClock.EMPTY;

  /** The latest clocks that were joined. Most edges are received many times per change. */
  private VectorClock lastJoined = VectorClock.EMPTY;

  private VectorClock earlierJoined = VectorClock.EMPTY;

  /** The open sections. The array is replaced, never changed. */
  Section[] held = Section.NONE;

  /** The open span; null if the thread has made no access since the last one ended. */
  @Nullable Span span;

  /** The writes that raced with the thread's reads, which may have seen them. Thread-safe. */
  final Edge racingWrites = new Edge();

  /** The index of the latest acquire. */
  int lastAcquire;

  /** The index at which the thread last published its past to unobserved code. */
  int lastUnobserved = -1;

  /** The sections in the window, in the order of their acquires. Guarded by the window's lock. */
  final List<Section> sections = new ArrayList<>();

  /** The clock of the latest acquire. Guarded by the window's lock. */
  @Nullable Point latestAcquire;

  public Timeline(HardOrder hardOrder, String name) {
    this.id = hardOrder.id();
    this.name = name;
    this.hardOrder = hardOrder;
  }

  /** Returns the events up to the latest one, with all that they depend on. */
  VectorClock past() {
    return others.with(id, index);
  }

  Span openSpan() {
    Span open = span;
    if (open == null) {
      open = new Span(this);
      span = open;
    }
    return open;
  }

  @SuppressWarnings("ReferenceEquality") // only saves a call
  void dependOn(VectorClock events) {
    if (events != VectorClock.EMPTY && events != others && !hasJoined(events)) {
      others = others.join(events);
      noteJoined(events);
    }
  }

  @SuppressWarnings("ReferenceEquality") // only saves a join
  private boolean hasJoined(VectorClock events) {
    return events == lastJoined || events == earlierJoined;
  }

  /** Notes a set of events on which the thread depends already. */
  void noteJoined(VectorClock events) {
    earlierJoined = lastJoined;
    lastJoined = events;
  }

  /** Returns the position in {@link #sections} of the last one acquired up to an index, or -1. */
  int lastSectionAt(int upTo) {
    int low = 0;
    int high = sections.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (sections.get(middle).acquired <= upTo) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low - 1;
  }
}
