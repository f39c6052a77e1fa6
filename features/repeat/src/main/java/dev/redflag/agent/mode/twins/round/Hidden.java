package dev.redflag.agent.mode.twins.round;

import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.util.function.Supplier;

/**
 * Runs the bookkeeping of twins with the hooks off, so that it orders no threads and is no
 * scheduling point.
 */
public final class Hidden {
  private Hidden() {}

  /** Returns the result of a step, or the fallback if the step fails. Then the run cannot pass. */
  public static <T> T get(Supplier<T> step, T fallback) {
    ThreadState t = Threads.current();
    boolean outer = t.enterRuntime();
    try {
      return step.get();
    } catch (StackOverflowError e) {
      return fallback; // The program is about to get its own.
    } catch (RuntimeException | Error e) {
      Faults.caught("the twins of a test", e);
      return fallback;
    } finally {
      t.inRuntime = outer;
    }
  }

  /** Runs a step. If it fails, the run cannot pass. */
  public static void run(Runnable step) {
    get(
        () -> {
          step.run();
          return true;
        },
        false);
  }
}
