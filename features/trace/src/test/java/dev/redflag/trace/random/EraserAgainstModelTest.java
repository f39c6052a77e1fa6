package dev.redflag.trace.random;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.detectors.DetectorCatalog;
import dev.redflag.runtime.sync.EdgeKind;
import dev.redflag.trace.event.Event;
import dev.redflag.trace.event.Location;
import dev.redflag.trace.event.Trace;
import dev.redflag.trace.replay.Replay;
import dev.redflag.trace.replay.Warning;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Eraser's words give the warnings of its paper's state machine, written with plain sets. */
class EraserAgainstModelTest {
  private static final int TRACES = Integer.getInteger("redflag.traces", 25_000) / 4;

  private record Hold(int thread, int lock, EdgeKind kind) {}

  private static final class Model {
    final List<Hold> holds = new ArrayList<>();
    final Map<Location, Integer> owners = new HashMap<>();
    final Map<Location, Set<Integer>> candidates = new HashMap<>();
    final Set<Location> modified = new HashSet<>();
    final Set<Location> warned = new HashSet<>();

    void step(Event event) {
      if (event instanceof Event.Acquire e) {
        holds.add(new Hold(e.thread(), e.sync(), e.kind()));
      } else if (event instanceof Event.Release e) {
        holds.remove(new Hold(e.thread(), e.sync(), e.kind()));
      } else if (event instanceof Event.Access e) {
        access(e.thread(), e.location(), e.write());
      } else if (event instanceof Event.CheckedRead e) {
        access(e.thread(), e.location(), false);
      }
    }

    void access(int thread, Location x, boolean write) {
      if (owners.computeIfAbsent(x, key -> thread) == thread && !candidates.containsKey(x)) {
        return;
      }
      Set<Integer> held = new HashSet<>();
      for (Hold hold : holds) {
        boolean counts =
            hold.kind() == EdgeKind.EXCLUSIVE_LOCK
                || (hold.kind() == EdgeKind.SHARED_LOCK && !write);
        if (hold.thread() == thread && counts) {
          held.add(hold.lock());
        }
      }
      candidates.computeIfAbsent(x, key -> held).retainAll(held);
      if (write) {
        modified.add(x);
      }
      if (modified.contains(x) && candidates.get(x).isEmpty()) {
        warned.add(x);
      }
    }
  }

  @Test
  void eachWarningIsTheModelsAndNamesAnAccessOfAnotherThread() {
    for (long seed = 0; seed < TRACES; seed++) {
      Trace trace = RandomTrace.of(seed);
      Model model = new Model();
      trace.events().forEach(model::step);

      List<Warning> warnings = Replay.run(DetectorCatalog.create("eraser", false), trace);

      assertThat(warnings.stream().map(Warning::location))
          .as("seed %d", seed)
          .containsExactlyInAnyOrderElementsOf(model.warned);
      for (Warning w : warnings) {
        assertThat(w.earlierThread()).as("seed %d", seed).isNotEqualTo(w.thread());
        assertThat(trace.events())
            .as("seed %d", seed)
            .anyMatch(e -> e.thread() == w.earlierThread() && e.site() == w.earlierSite());
      }
    }
  }
}
