package dev.redflag.trace.predict;

import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.trace.event.Event;
import dev.redflag.trace.replay.Warning;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Each thread's last read and last write of one variable. */
@NullMarked
final class LastAccesses {
  // The fields of an entry. An access that did not occur has time 0, which every clock covers.
  private static final int THREAD = 0;
  private static final int READ = 1;
  private static final int WRITE = 3;
  private static final int SITE_AFTER_TIME = 1;
  private static final int ENTRY = 5;

  /** One entry per thread. One array keeps a variable within few cache lines. */
  private int[] entries = {};

  /** The clock of the last write. Only SHB sets it. */
  VectorClock lastWrite = VectorClock.EMPTY;

  /** Records an access, and returns its race with one that a clock does not cover, or null. */
  @Nullable Warning record(
      Event.Access access, int time, VectorClock ordered, boolean proved, int position) {
    Warning race = unordered(access, true, ordered, proved, position);
    if (race == null && access.write()) {
      race = unordered(access, false, ordered, proved, position);
    }
    int at = entryOf(access.thread()) + (access.write() ? WRITE : READ);
    entries[at] = time;
    entries[at + SITE_AFTER_TIME] = access.site();
    return race;
  }

  private int entryOf(int thread) {
    int entry = 0;
    while (entry < entries.length && entries[entry + THREAD] != thread) {
      entry += ENTRY;
    }
    if (entry == entries.length) {
      entries = Arrays.copyOf(entries, entry + ENTRY);
      entries[entry + THREAD] = thread;
    }
    return entry;
  }

  private @Nullable Warning unordered(
      Event.Access access, boolean write, VectorClock ordered, boolean proved, int position) {
    for (int entry = 0; entry < entries.length; entry += ENTRY) {
      int thread = entries[entry + THREAD];
      int at = entry + (write ? WRITE : READ);
      if (thread != access.thread() && entries[at] > ordered.get(thread)) {
        return new Warning(
            access.location(),
            access.thread(),
            access.write(),
            access.site(),
            thread,
            write,
            entries[at + SITE_AFTER_TIME],
            proved,
            0,
            null,
            position,
            null);
      }
    }
    return null;
  }
}
