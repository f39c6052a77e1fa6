package dev.redflag.invisible;

/** Orders two threads in a way that the agent neither instruments nor sees. */
public final class InTurn {
  private static volatile boolean done;

  private InTurn() {}

  public static void reset() {
    done = false;
  }

  public static void finish() {
    done = true;
  }

  /** Waits until the first thread has finished, or is held back by {@code redflag confirm}. */
  public static void await(Thread first) {
    while (!done && first.getState() != Thread.State.TIMED_WAITING) {
      Thread.yield();
    }
  }
}
