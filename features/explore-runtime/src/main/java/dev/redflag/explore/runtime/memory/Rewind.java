package dev.redflag.explore.runtime.memory;

import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.Nullable;

/**
 * Puts an older write back into memory for one read, and with it the clock that the detector has
 * for the variable. The program's own instruction then returns the stale value and acquires its
 * clock, with its usual conversions and exceptions. No controlled thread runs meanwhile.
 */
public final class Rewind implements Runnable {
  private final Variable variable;
  private final Write older;
  private final @Nullable Object present;
  private final @Nullable SyncObject releases;
  private final @Nullable VectorClock presentClock;

  private Rewind(Variable variable, Write older, @Nullable SyncObject releases) {
    this.variable = variable;
    this.older = older;
    this.present = variable.load();
    this.releases = releases;
    this.presentClock = releases == null ? null : releases.clock;
  }

  /** Rewinds a variable, unless the older value has been collected. */
  public static @Nullable Rewind to(Write older, Variable variable, ThreadState t) {
    Object value = older.value();
    if (older.isCollected()) {
      return null;
    }
    Rewind rewind = new Rewind(variable, older, variable.releases(t));
    rewind.set(value, older.released);
    return rewind;
  }

  /** Restores the present value, unless a thread outside control has written another. */
  @Override
  public void run() {
    if (older.holds(variable.load())) {
      set(present, presentClock);
    }
  }

  private void set(@Nullable Object value, @Nullable VectorClock clock) {
    variable.store(value);
    if (releases != null) {
      releases.publish(clock);
    }
  }
}
