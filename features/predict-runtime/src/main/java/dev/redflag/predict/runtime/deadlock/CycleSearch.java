package dev.redflag.predict.runtime.deadlock;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * A depth-first search for the cycles through one dependency. Guarded by the graph's lock.
 *
 * <p>Cycles can be exponentially many, so the search earns a fixed number of steps per call. Cycles
 * of two threads need no steps, and are always found.
 */
@NullMarked
final class CycleSearch {
  private static final int MAX_THREADS = 32;
  private static final int STEPS_PER_CALL = 32;
  private static final int MAX_STEPS = 200_000;

  private final List<Dependency> path = new ArrayList<>();
  private int steps = MAX_STEPS;
  private boolean cut;

  /** How many searches ran out of steps or depth. */
  long incomplete;

  List<Cycle> through(Dependency first) {
    List<Cycle> found = new ArrayList<>(0);
    steps = Math.min(MAX_STEPS, steps + STEPS_PER_CALL);
    cut = false;
    path.clear();
    path.add(first);
    extend(first, found);
    path.clear();
    incomplete += cut ? 1 : 0;
    return found;
  }

  private void extend(Dependency last, List<Cycle> found) {
    Map<LockNode, List<Dependency>> requests = last.wanted.lock().requests;
    if (requests == null) {
      return;
    }
    Dependency first = path.get(0);
    for (Hold hold : first.held) {
      List<Dependency> closing = requests.get(hold.lock());
      for (int i = 0; closing != null && i < closing.size(); i++) {
        Dependency next = closing.get(i);
        if (hold.excludes(next.wanted) && canFollow(last, next)) {
          path.add(next);
          found.add(new Cycle(path));
          path.remove(path.size() - 1);
        }
      }
    }
    for (List<Dependency> group : requests.values()) {
      for (Dependency next : group) {
        if (steps == 0 || path.size() == MAX_THREADS - 1) {
          cut = true;
          return;
        }
        steps--;
        if (next.wanted.lock().requests != null
            && first.blocking(next.wanted) == null
            && canFollow(last, next)) {
          path.add(next);
          extend(next, found);
          path.remove(path.size() - 1);
        }
      }
    }
  }

  private boolean canFollow(Dependency last, Dependency next) {
    for (Dependency earlier : path) {
      if (!earlier.canOverlap(next)) {
        return false;
      }
    }
    return next.blocking(last.wanted) != null;
  }
}
