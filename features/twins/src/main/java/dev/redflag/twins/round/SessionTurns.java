package dev.redflag.twins.round;

import dev.redflag.agent.context.CallStack;
import dev.redflag.runtime.thread.Prefixes;
import org.jspecify.annotations.Nullable;

/**
 * Lets one twin run at a time while both use one transaction, whose session is not thread-safe.
 * They switch at meetings. Callers have the hooks off, so a switch is no happens-before edge.
 */
final class SessionTurns {
  private static final Prefixes PERSISTENCE =
      Prefixes.of(
          "org.hibernate.",
          "org.eclipse.persistence.",
          "org.apache.ibatis.",
          "org.jooq.",
          "org.springframework.jdbc.");

  /** A twin that waits for so many milliseconds may need the other one, and loses its turn. */
  private static final int IDLE_MILLIS = 100;

  /** A twin that spins or waits for input is runnable, but may need the other one too. */
  private static final int MAX_MILLIS = 15_000;

  private @Nullable Thread holder;

  /**
   * Returns true unless the current code runs inside a persistence framework or a class
   * initializer.
   */
  static boolean maySwitch() {
    return !CallStack.contains(
        frame -> PERSISTENCE.match(frame.getClassName()) || CallStack.isInitializer(frame));
  }

  synchronized void take() {
    int idle = 0;
    try {
      for (int waited = 0; holder != null && idle < IDLE_MILLIS && waited < MAX_MILLIS; waited++) {
        idle = holder.getState() == Thread.State.RUNNABLE ? 0 : idle + 1;
        wait(1);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    holder = Thread.currentThread();
  }

  synchronized void give() {
    if (Thread.currentThread().equals(holder)) {
      holder = null;
      notifyAll();
    }
  }
}
