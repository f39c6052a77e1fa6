package dev.redflag.agent.lifecycle;

import org.jspecify.annotations.NullMarked;

/** Runs work that may block, such as writing to a pipe, without blocking the caller for ever. */
@NullMarked
final class BoundedWork {
  private static final long NANOS_PER_MILLI = 1_000_000;

  private BoundedWork() {}

  /**
   * Runs the work in a daemon thread and waits for it. If the JVM cannot start another thread, the
   * work runs in the calling thread.
   *
   * @return false if the work had not finished within the time limit
   */
  static boolean run(Runnable work, long millis) {
    Thread worker;
    try {
      worker = new Thread(null, work, "Redflag report", 0, false);
      worker.setDaemon(true);
      worker.start();
    } catch (RuntimeException | Error e) {
      work.run();
      return true;
    }
    long start = System.nanoTime();
    boolean interrupted = false;
    long left = millis;
    while (left > 0 && worker.isAlive()) {
      try {
        worker.join(left);
      } catch (InterruptedException e) {
        interrupted = true;
      }
      left = millis - (System.nanoTime() - start) / NANOS_PER_MILLI;
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return !worker.isAlive();
  }
}
