package dev.redflag.predict.runtime.race;

import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.memory.Memory;
import org.jspecify.annotations.NullMarked;

/** The clock that the releases of one synchronization object have published. Thread-safe. */
@NullMarked
public class Edge {
  private static final long CLOCK = Memory.offset(Edge.class, "clock");

  private volatile VectorClock clock = VectorClock.EMPTY;

  VectorClock clock() {
    return clock;
  }

  /** Adds the current clock of a thread, which covers all clocks of the same maker. */
  @SuppressWarnings("ReferenceEquality")
  void publish(VectorClock released, int maker) {
    VectorClock before = clock;
    boolean replaces = before == VectorClock.EMPTY || before.maker() == maker;
    if (before == released
        || (replaces && Memory.U.compareAndSetReference(this, CLOCK, before, released))) {
      return;
    }
    publish(released);
  }

  @SuppressWarnings("ReferenceEquality") // a join that adds nothing returns its receiver
  void publish(VectorClock released) {
    VectorClock before;
    VectorClock after;
    do {
      before = clock;
      after = before.join(released);
    } while (after != before && !Memory.U.compareAndSetReference(this, CLOCK, before, after));
  }
}
