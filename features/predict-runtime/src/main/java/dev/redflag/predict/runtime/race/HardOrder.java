package dev.redflag.predict.runtime.race;

import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.memory.Memory;
import org.jspecify.annotations.NullMarked;

/**
 * One thread's view of happens-before without the edges of locks: the order that no schedule can
 * change. Owned by its thread.
 *
 * <p>A thread enters the clocks only when it takes a {@link #stamp}, and ticks only after it has
 * taken one. Threads that take none merely pass clocks on, which usually costs one comparison.
 */
@NullMarked
public final class HardOrder {
  private final Ids ids;

  /** Marks the clocks that were this thread's own, which it therefore need not join. Never 0. */
  private final int maker;

  private int id = -1;
  private int time = 1;
  private boolean stamped;
  private VectorClock clock = VectorClock.EMPTY;

  /** The latest clock that was joined. A volatile field is mostly read many times per write. */
  private VectorClock lastLearned = VectorClock.EMPTY;

  /** Hands out the thread ids of one run. */
  public static final class Ids {
    private static final long NEXT = Memory.offset(Ids.class, "next");
    private static final long MAKERS = Memory.offset(Ids.class, "makers");

    @SuppressWarnings("unused") // through NEXT
    private volatile int next;

    @SuppressWarnings("unused") // through MAKERS
    private volatile int makers;

    int takeMaker() {
      return (Memory.U.getAndAddInt(this, MAKERS, 1) << 1) | 1;
    }

    int take() {
      return Memory.U.getAndAddInt(this, NEXT, 1);
    }
  }

  public HardOrder(Ids ids) {
    this.ids = ids;
    this.maker = ids.takeMaker();
  }

  /** Returns the thread's id in the clocks. */
  public int id() {
    if (id < 0) {
      id = ids.take();
    }
    return id;
  }

  /** Returns the time of an event that the thread performs now. */
  public int stamp() {
    stamped = true;
    return time;
  }

  /** Returns what the thread knows of the others. */
  public VectorClock clock() {
    return clock;
  }

  /** Returns false if a release would publish nothing. */
  @SuppressWarnings("ReferenceEquality")
  public boolean hasNews() {
    return stamped || clock != VectorClock.EMPTY;
  }

  /** Publishes the thread's past. */
  public void release(Edge edge) {
    if (stamped) {
      clock = clock.with(id(), time, maker);
      time += time < Integer.MAX_VALUE ? 1 : 0;
      stamped = false;
    }
    edge.publish(clock, maker);
  }

  /** Publishes the thread's past, and what it does until its next release. */
  public void releaseAhead(Edge edge) {
    edge.publish(clock.with(id(), stamp()));
  }

  /** Learns what was published. */
  public void acquire(Edge edge) {
    VectorClock published = edge.clock();
    if (!hasSeen(published)) {
      clock = clock.join(published, maker);
      lastLearned = published;
    }
  }

  /** Returns true if acquiring an edge is known, without a join, to change nothing. */
  public boolean hasSeen(Edge edge) {
    return hasSeen(edge.clock());
  }

  @SuppressWarnings("ReferenceEquality") // only saves a join
  private boolean hasSeen(VectorClock published) {
    return published == clock || published == lastLearned || published.maker() == maker;
  }

  /** Returns true if a release would leave the thread and the edge unchanged. */
  @SuppressWarnings("ReferenceEquality") // only saves a join
  public boolean hasPublished(Edge edge) {
    return !stamped && edge.clock() == clock;
  }
}
