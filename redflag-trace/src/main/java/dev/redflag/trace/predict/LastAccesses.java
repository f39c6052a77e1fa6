package dev.redflag.trace.predict;

import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.trace.event.Event;
import dev.redflag.trace.replay.Warning;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Each thread's last read and last write of one variable. */
@NullMarked
final class LastAccesses {
  private record Access(int time, int site) {}

  private final Map<Integer, Access> reads = new HashMap<>(2);
  private final Map<Integer, Access> writes = new HashMap<>(2);

  /** Records an access, and returns its race with one that a clock does not cover, or null. */
  @Nullable Warning record(
      Event.Access access, int time, VectorClock ordered, boolean proved, int position) {
    Warning race = unordered(access, true, ordered, proved, position);
    if (race == null && access.write()) {
      race = unordered(access, false, ordered, proved, position);
    }
    (access.write() ? writes : reads).put(access.thread(), new Access(time, access.site()));
    return race;
  }

  private @Nullable Warning unordered(
      Event.Access access, boolean write, VectorClock ordered, boolean proved, int position) {
    for (Map.Entry<Integer, Access> last : (write ? writes : reads).entrySet()) {
      int thread = last.getKey();
      if (thread != access.thread() && last.getValue().time() > ordered.get(thread)) {
        return new Warning(
            access.location(),
            access.thread(),
            access.write(),
            access.site(),
            thread,
            write,
            last.getValue().site(),
            proved,
            0,
            null,
            position);
      }
    }
    return null;
  }
}
