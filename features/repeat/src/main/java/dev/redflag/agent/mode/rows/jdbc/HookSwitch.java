package dev.redflag.agent.mode.rows.jdbc;

import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Turns the hooks of the current thread off or on for one piece of work. */
final class HookSwitch {
  private HookSwitch() {}

  /** Runs work whose locks add no happens-before edge, and whose JDBC calls are not intercepted. */
  static @Nullable Object withoutHooks(DriverCall work) throws SQLException {
    return run(true, work);
  }

  /** Runs work whose synchronization the detector sees. */
  static @Nullable Object withHooks(DriverCall work) throws SQLException {
    return run(false, work);
  }

  private static @Nullable Object run(boolean inRuntime, DriverCall work) throws SQLException {
    ThreadState t = Threads.current();
    boolean outer = t.inRuntime;
    t.inRuntime = inRuntime;
    try {
      return work.run();
    } finally {
      t.inRuntime = outer;
    }
  }
}
