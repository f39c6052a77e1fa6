package dev.redflag.detectors.goldilocks;

import dev.redflag.runtime.memory.Memory;
import java.lang.ref.WeakReference;

/**
 * The synchronization events of a run, as far back as a permit still stands.
 *
 * <p>Goals: an event costs one small object; a permit is brought up to date only when its location
 * is accessed; the list does not grow without bound for locations that nobody accesses again.
 *
 * <p>Representation: a linked list that permits point into, so that what no permit needs is
 * garbage. It is cut into segments. Where there are too many, the permits that stand in the oldest
 * are moved on to the next one (the partially eager evaluation of the Goldilocks paper).
 *
 * <p>Locks: those of the list, a segment, a permit and a location are never held together.
 */
final class EventList {
  private static final int SEGMENT_EVENTS = 1 << 12;

  /** Bytes that an event is taken to cost, with the permit that may come with it. */
  private static final int EVENT_BYTES = 64;

  /**
   * As many as take a quarter of the heap: to move permits on costs far more than to keep events.
   */
  private static final int SEGMENTS =
      (int)
          Math.min(
              1 << 14, Runtime.getRuntime().maxMemory() / 4 / EVENT_BYTES / SEGMENT_EVENTS + 1);

  private static final long LOCK = Memory.offset(EventList.class, "lock");

  private final int segmentEvents;
  private final int maxSegments;

  @SuppressWarnings("unused") // through LOCK
  private volatile int lock;

  private Segment oldest = new Segment(0);

  /** Written under the lock, after the event that begins it. */
  private volatile Segment newest = oldest;

  /** The last event; permits of the present stand here. Written under the lock. */
  private volatile SyncEvent tail = new SyncEvent(null, null, 0);

  EventList() {
    this(SEGMENT_EVENTS, SEGMENTS);
  }

  /** A list that keeps at most so many segments of so many events. */
  EventList(int segmentEvents, int maxSegments) {
    this.segmentEvents = segmentEvents;
    this.maxSegments = maxSegments;
  }

  /** The permit of the accesses that a thread makes now. */
  Permit permitOf(GoldilocksThread thread) {
    Permit permit = thread.permit;
    if (permit == null) {
      Segment notLater = newest;
      permit = new Permit(thread, tail);
      register(notLater, new WeakReference<>(permit));
      thread.permit = permit;
    }
    return permit;
  }

  /** Appends the event that gives a thread what an object has. */
  void acquire(Object from, GoldilocksThread to) {
    append(from, to.mark);
  }

  /** Appends the event that gives an object, or a new thread, what a thread has. */
  Release release(GoldilocksThread from, Object to) {
    from.permit = null;
    return new Release(from.mark, to, append(from.mark, to));
  }

  /** Appends the event that takes another one back. */
  void retract(Release release) {
    append(release, null);
  }

  private long append(Object from, Object to) {
    Segment full = null;
    SyncEvent event;
    lock();
    try {
      event = new SyncEvent(from, to, tail.number + 1);
      tail.next = event;
      tail = event;
      if (event.number - newest.first >= segmentEvents) {
        newest.next = new Segment(event.number);
        newest = newest.next;
        if (event.number - oldest.first >= (long) maxSegments * segmentEvents) {
          full = oldest;
          oldest = oldest.next;
        }
      }
    } finally {
      unlock();
    }
    if (full != null) {
      moveOn(full);
    }
    return event.number;
  }

  private void register(Segment from, WeakReference<?> member) {
    Segment s = from;
    while (!s.add(member)) {
      s = next(s);
    }
  }

  private Segment next(Segment s) {
    lock();
    try {
      return s.next;
    } finally {
      unlock();
    }
  }

  /** Moves all permits out of a segment, into the next one. */
  private void moveOn(Segment full) {
    Segment after = next(full);
    for (WeakReference<?> member : full.take()) {
      Permit permit = (Permit) member.get();
      if (permit != null && permit.isUsed()) {
        permit.moveTo(after);
        register(after, member);
      } else if (permit != null && permit.owner.last == permit) {
        permit.owner.last = null;
      }
    }
  }

  private void lock() {
    Memory.lock(this, LOCK);
  }

  private void unlock() {
    Memory.unlock(this, LOCK);
  }
}
