package dev.redflag.twins.shared;

import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the bookkeeping of twins and rehearsals with the hooks off, so that it orders no threads and
 * is no scheduling point.
 */
public final class Hidden {
  /** Work whose exceptions its caller handles. */
  public interface Step<T, E extends Exception> {
    @Nullable T run() throws E;
  }

  private Hidden() {}

  /** Runs a step with the hooks off. Its exceptions pass unchanged. */
  public static <T, E extends Exception> @Nullable T call(Step<T, E> step) throws E {
    return callWith(true, step);
  }

  /**
   * Runs a part of hidden work with the hooks on, so that the detector sees its synchronization.
   */
  public static <T, E extends Exception> @Nullable T reveal(Step<T, E> step) throws E {
    return callWith(false, step);
  }

  private static <T, E extends Exception> @Nullable T callWith(boolean inRuntime, Step<T, E> step)
      throws E {
    ThreadState t = Threads.current();
    boolean outer = t.inRuntime;
    t.inRuntime = inRuntime;
    try {
      return step.run();
    } finally {
      t.inRuntime = outer;
    }
  }

  /** Returns the result of a step, or the fallback if the step fails. Then the run cannot pass. */
  public static <T> T get(Supplier<T> step, T fallback) {
    ThreadState t = Threads.current();
    boolean outer = t.enterRuntime();
    try {
      return step.get();
    } catch (StackOverflowError e) {
      return fallback; // The program is about to get its own.
    } catch (RuntimeException | Error e) {
      Faults.caught(e);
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
