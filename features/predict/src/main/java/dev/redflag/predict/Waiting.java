package dev.redflag.predict;

import dev.redflag.runtime.mode.pause.ThreadMethods;
import org.jspecify.annotations.NullMarked;

/**
 * How steering holds a program thread back: in real time, unless a scheduler overrides the methods.
 * Callers have the detector's hooks off and own the monitor, and no happens-before edge results.
 */
@NullMarked
public class Waiting {
  /**
   * Waits on a monitor, and returns for how many nanoseconds. Returns -1 if the thread must go on.
   * An interrupt stays pending.
   */
  @SuppressWarnings("WaitNotInLoop") // The caller loops.
  public long await(Object monitor, long millis) {
    long start = System.nanoTime();
    try {
      monitor.wait(millis);
      return Math.max(0, System.nanoTime() - start);
    } catch (InterruptedException e) {
      ThreadMethods.interrupt(Thread.currentThread());
      return -1;
    }
  }

  /** Wakes the threads that wait on a monitor. */
  public void release(Object monitor) {
    monitor.notifyAll();
  }
}
