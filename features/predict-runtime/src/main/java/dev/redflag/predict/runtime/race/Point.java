package dev.redflag.predict.runtime.race;

import dev.redflag.runtime.clock.VectorClock;
import org.jspecify.annotations.NullMarked;

/**
 * An event of a thread, with the events that must run before it.
 *
 * @param thread the thread's id
 * @param index the event's position in its thread, from 1
 * @param others the events of other threads that it depends on
 */
@NullMarked
public record Point(int thread, int index, VectorClock others) {
  /** Returns the events that must have run for this one to be next in its thread. */
  VectorClock before() {
    return others.with(thread, index - 1);
  }

  /** Returns whether a set of events contains this one. */
  public boolean isIn(VectorClock events) {
    return index <= events.get(thread);
  }
}
