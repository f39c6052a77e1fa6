package dev.redflag.agent.lifecycle;

import dev.redflag.agent.output.StandardError;
import dev.redflag.text.Plural;
import java.redflag.JvmHook;
import java.util.ArrayList;
import java.util.List;
import jdk.internal.access.SharedSecrets;

/**
 * Runs our last work in the JVM's shutdown sequence, after the program's own shutdown hooks, which
 * may race too, and for a limited time, so that it cannot keep the JVM alive.
 */
public final class JvmEnd {
  /** Slots of the sequence, last first; the JDK itself uses 0 to 2. */
  private static final int LAST_SLOT = 9;

  private static final int FIRST_SLOT = 3;

  /** The system property that sets the time limit, in seconds. */
  private static final String LIMIT_PROPERTY = "redflag.shutdownTimeout";

  private static final int LIMIT_SECONDS = 20;
  private static final long MESSAGE_MILLIS = 1_000;

  /** Guarded by itself. */
  private static final List<Runnable> CHECKS = new ArrayList<>();

  private JvmEnd() {}

  /** Registers a check that may add notices to the final report. */
  public static void beforeReport(Runnable check) {
    synchronized (CHECKS) {
      CHECKS.add(check);
    }
  }

  /** Returns true once the JVM runs its shutdown hooks. */
  public static boolean hasBegun() {
    try {
      Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
      return false;
    } catch (IllegalStateException e) {
      return true;
    }
  }

  private static void runBounded(Runnable work) {
    int seconds = Math.max(1, Integer.getInteger(LIMIT_PROPERTY, LIMIT_SECONDS));
    Runnable all =
        () -> {
          List<Runnable> checks;
          synchronized (CHECKS) {
            checks = List.copyOf(CHECKS);
            CHECKS.clear();
          }
          for (Runnable check : checks) {
            new Guarded(check).run();
          }
          work.run();
        };
    if (!BoundedWork.run(new Guarded(all), seconds * 1_000L)) {
      String message =
          "the final report did not finish within "
              + Plural.of(seconds, "second")
              + " and may be incomplete. To wait longer, set -D"
              + LIMIT_PROPERTY
              + "=SECONDS.";
      // Standard error may be what the report is blocked on.
      BoundedWork.run(new Guarded(() -> StandardError.say(message)), MESSAGE_MILLIS);
    }
  }

  /**
   * Registers the work. If the JVM has no such sequence, it runs as a shutdown hook. It also runs
   * before {@link Runtime#halt}, which skips the sequence.
   *
   * @param onAbort runs first if the JVM halts with a status other than 0
   */
  public static void register(Runnable report, Runnable onAbort) {
    Runnable work = new Guarded(() -> runBounded(report));
    JvmHook.beforeHalt(
        status -> {
          if (status != 0) {
            new Guarded(onAbort).run();
          }
          work.run();
        });
    for (int slot = LAST_SLOT; slot >= FIRST_SLOT; slot--) {
      try {
        SharedSecrets.getJavaLangAccess().registerShutdownHook(slot, false, work);
        return;
      } catch (InternalError taken) {
        continue;
      } catch (LinkageError absent) {
        break;
      }
    }
    Runtime.getRuntime().addShutdownHook(new Thread(work, "redflag-end"));
  }
}
