package dev.redflag.runtime.race;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.site.ClassRecord;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Accesses that count as ordered before all later accesses of every thread. A mode that stops
 * tracking who acquires a clock adds that clock here, which loses races instead of inventing them.
 */
@NullMarked
public final class AssumedOrder {
  private static volatile VectorClock assumed = VectorClock.EMPTY;

  private AssumedOrder() {}

  /** Assumes from now on that every thread is ordered after the initializers of some classes. */
  public static synchronized void addInitializers(List<ClassRecord> classes) {
    for (ClassRecord initialized : classes) {
      VectorClock clock = initialized.initialization.clock;
      if (clock != null) {
        assumed = assumed.join(clock);
      }
    }
  }

  /** Returns whether the access of a shadow word is assumed to be ordered before the present. */
  static boolean covers(long word) {
    int clock = assumed.get(Epoch.thread(word));
    return clock != 0 && Epoch.clock(word) <= clock;
  }
}
