package dev.redflag.explore;

import dev.redflag.explore.runtime.hook.Holds;
import dev.redflag.predict.Waiting;

/** Holds steered threads back in virtual time while they run under the scheduler. */
final class ScheduledWaiting extends Waiting {
  @Override
  public long await(Object monitor, long millis) {
    return Holds.await(monitor, millis);
  }

  @Override
  public void release(Object monitor) {
    Holds.release(monitor);
  }
}
