package dev.redflag.detectors.racetrack;

import dev.redflag.runtime.sync.SyncObject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Bounds the memory of the clocks that ended threads leave for their joiners.
 *
 * <p>A clock has an entry for each thread that its owner knew of, and lives as long as the program
 * keeps the {@code Thread}. Threads that run one after another would thus need quadratic memory.
 * Beyond a budget, the oldest large clocks are cut down to their most recent entries. As with every
 * dropped entry of a {@link ClockMap}, a late joiner may then get a false positive.
 */
@NullMarked
final class EndedClocks {
  /** Clocks of at most this many entries are never cut. */
  private static final int SMALL = 32;

  /** Entries in all large clocks together; each takes 16 to 32 bytes. */
  private static final long BUDGET = Math.min(1 << 19, Runtime.getRuntime().maxMemory() >> 9);

  private record Ended(SyncObject object, RaceTrackSync sync, int id, int entries) {}

  /** Oldest first. Guarded by this object's monitor, as is {@link #entries}. */
  private final List<Ended> large = new ArrayList<>();

  private long entries;

  /**
   * Registers the clock that a thread has just published at its end.
   *
   * @return the number of entries dropped from older clocks that can still be joined
   */
  synchronized int add(SyncObject object, int id) {
    RaceTrackSync sync = RaceTrackSync.of(object, false);
    int size = sync.clock.size();
    if (size <= SMALL) {
      return 0;
    }
    int dropped = 0;
    while (!large.isEmpty() && entries + size > BUDGET) {
      dropped += cut(large.remove(0));
    }
    large.add(new Ended(object, sync, id, size));
    entries += size;
    return dropped;
  }

  private int cut(Ended oldest) {
    entries -= oldest.entries;
    RaceTrackSync sync = oldest.sync;
    ClockMap recent = sync.clock.recent(SMALL, oldest.id);
    sync.clock = recent; // nobody releases on it after the thread's end
    return oldest.object.get() == null ? 0 : oldest.entries - recent.size();
  }
}
