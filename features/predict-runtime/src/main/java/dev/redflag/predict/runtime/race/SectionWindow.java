package dev.redflag.predict.runtime.race;

import dev.redflag.runtime.clock.VectorClock;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The recent critical sections, and the closure of a set of events under their order.
 *
 * <p>A set of events can be run in the observed order if it contains all that its events depend on,
 * and if of any two sections of one lock that it starts, it also ends the earlier one. Adding
 * events never makes such a schedule wrong, it only hides races. Every limit here is resolved in
 * that direction: sections that leave the window become part of {@link #floor}, which every
 * schedule starts with.
 */
@NullMarked
final class SectionWindow extends SpinLock {
  private static final int MAX_ROUNDS = 1_000;
  private static final int MAX_SUCCESSORS = 256;
  private static final int MIN_THREADS = 512;

  private final int capacity;

  /** The finished sections, in the order of their releases. */
  private final List<Section> finished = new ArrayList<>();

  /** The threads that have sections in the window. */
  private final List<Timeline> threads = new ArrayList<>();

  private int maxThreads = MIN_THREADS;
  private VectorClock floor = VectorClock.EMPTY;

  long droppedSections;
  long abandonedSearches;

  SectionWindow(int capacity) {
    this.capacity = capacity;
  }

  void open(Section section) {
    Timeline owner = section.owner;
    if (owner.sections.isEmpty()) {
      threads.add(owner);
    }
    owner.sections.add(section);
    owner.latestAcquire = new Point(owner.id, section.acquired, owner.others);
    if (!section.shared) {
      if (section.lock.last != null) {
        section.lock.last.next = section;
      }
      section.lock.last = section;
    }
  }

  void finish(Section section, int index, VectorClock releaseClock) {
    section.released = index;
    section.releaseClock = releaseClock;
    finished.add(section);
    if (finished.size() > capacity || threads.size() > maxThreads) {
      dropOlderHalf();
    }
  }

  private void dropOlderHalf() {
    List<Section> old = finished.subList(0, (finished.size() + 1) / 2);
    for (Section section : old) {
      if (section.releaseClock != null) {
        floor = floor.join(section.releaseClock);
      }
      section.next = null;
    }
    droppedSections += old.size();
    old.clear();
    int kept = 0;
    for (int i = 0; i < threads.size(); i++) {
      Timeline thread = threads.get(i);
      trim(thread);
      if (!thread.sections.isEmpty()) {
        threads.set(kept++, thread);
      }
    }
    threads.subList(kept, threads.size()).clear();
    maxThreads = Math.max(MIN_THREADS, 2 * kept);
  }

  /** Keeps the last section below the floor only if it knows a section that is open there. */
  private void trim(Timeline thread) {
    int upTo = floor.get(thread.id);
    int last = thread.lastSectionAt(upTo);
    if (last < 0) {
      return;
    }
    boolean needed = false;
    for (Section section : thread.sections.get(last).held) {
      needed |= section.released > upTo;
    }
    List<Section> old = thread.sections.subList(0, needed ? last : last + 1);
    for (Section section : old) {
      section.held = Section.NONE;
    }
    old.clear();
  }

  /** Returns the events up to the latest acquire of every thread. */
  VectorClock allAcquires() {
    VectorClock events = floor;
    for (Timeline thread : threads) {
      Point acquire = thread.latestAcquire;
      if (acquire != null) {
        events = events.join(acquire.others().with(thread.id, acquire.index()));
      }
    }
    return events;
  }

  /**
   * Returns the smallest set of events after which all the given ones are next in their threads. If
   * the result contains one of them, there is no such set. Returns null if the search gave up.
   */
  @Nullable VectorClock scheduleBefore(Point[] points) {
    VectorClock events = floor;
    for (Point point : points) {
      events = events.join(point.before());
    }
    for (int round = 0; round < MAX_ROUNDS; round++) {
      if (containsAny(events, points)) {
        return events;
      }
      boolean grown = false;
      for (Timeline thread : threads) {
        int upTo = events.get(thread.id);
        int last = thread.lastSectionAt(upTo);
        for (Section section : last < 0 ? Section.NONE : thread.sections.get(last).held) {
          if (section.released > upTo && successorIn(section, events) != null) {
            if (section.releaseClock == null) {
              return null; // another thread has released the lock on the owner's behalf
            }
            events = events.join(section.releaseClock);
            grown = true;
          }
        }
      }
      if (!grown) {
        return events;
      }
    }
    abandonedSearches++;
    return null;
  }

  static boolean containsAny(VectorClock events, Point[] points) {
    for (Point point : points) {
      if (point.isIn(events)) {
        return true;
      }
    }
    return false;
  }

  /** Returns a later section of the same lock that the events start, or may start. */
  @Nullable Section successorIn(Section section, VectorClock events) {
    int steps = 0;
    for (Section later = section.next; later != null; later = later.next) {
      if (later.acquired <= events.get(later.owner.id)) {
        return later;
      }
      if (++steps == MAX_SUCCESSORS) {
        abandonedSearches++;
        return later;
      }
    }
    return null;
  }
}
