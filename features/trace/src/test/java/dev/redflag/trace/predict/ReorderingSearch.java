package dev.redflag.trace.predict;

import dev.redflag.trace.event.Event;
import dev.redflag.trace.event.Names;
import dev.redflag.trace.event.Trace;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Visits every sync-preserving reordering of a small trace. It shares no code with the predictor.
 */
final class ReorderingSearch {
  private final List<Event> events;
  private final List<List<Integer>> threads = new ArrayList<>();
  private final Map<Integer, Integer> forks = new HashMap<>();
  private final Map<Integer, Integer> observedWrites = new HashMap<>();
  private final Set<List<Object>> visited = new HashSet<>();

  /** The positions of the later accesses of all races. */
  final Set<Integer> racyEvents = new TreeSet<>();

  /** For each race, the position of its later access and the site of its earlier one. */
  final Set<List<Integer>> races = new HashSet<>();

  /** For each deadlock, the sites at which its threads took a lock and request the next. */
  final Set<Set<String>> deadlocks = new HashSet<>();

  private final Names names;

  ReorderingSearch(Trace trace) {
    events = trace.events();
    names = trace.names();
    IntStream.range(0, names.threads()).forEach(thread -> threads.add(new ArrayList<>()));
    Map<Integer, Integer> writes = new HashMap<>();
    for (int i = 0; i < events.size(); i++) {
      threads.get(events.get(i).thread()).add(i);
      if (events.get(i) instanceof Event.Fork fork) {
        forks.put(fork.child(), i);
      } else if (events.get(i) instanceof Event.Access access && access.write()) {
        writes.put(access.object(), i);
      } else if (events.get(i) instanceof Event.Access access) {
        observedWrites.put(i, writes.getOrDefault(access.object(), -1));
      }
    }
    visit(new BitSet(), Map.of(), Map.of());
  }

  /**
   * Explores a state.
   *
   * @param writes the last write of each variable
   * @param held the acquire of each lock that is held
   */
  private void visit(BitSet done, Map<Integer, Integer> writes, Map<Integer, Integer> held) {
    if (!visited.add(List.of(done, writes))) {
      return;
    }
    Map<Integer, Integer> next = new HashMap<>();
    for (int thread = 0; thread < threads.size(); thread++) {
      int owner = thread;
      if (isStarted(thread, done)) {
        threads.get(thread).stream()
            .filter(i -> !done.get(i))
            .findFirst()
            .ifPresent(i -> next.put(owner, i));
      }
    }
    for (int i : next.values()) {
      next.values().forEach(other -> noteRace(other, i));
      noteDeadlock(i, next, held);
      if (canRun(i, done, writes, held)) {
        run(i, (BitSet) done.clone(), new HashMap<>(writes), new HashMap<>(held));
      }
    }
  }

  private boolean isStarted(int thread, BitSet done) {
    return !forks.containsKey(thread) || done.get(forks.get(thread));
  }

  private boolean canRun(
      int i, BitSet done, Map<Integer, Integer> writes, Map<Integer, Integer> held) {
    Event event = events.get(i);
    if (event instanceof Event.Acquire acquire) {
      return !held.containsKey(acquire.sync())
          && done.stream()
              .noneMatch(
                  k ->
                      k > i
                          && events.get(k) instanceof Event.Acquire later
                          && later.sync() == acquire.sync());
    } else if (event instanceof Event.Join join) {
      return isStarted(join.ended(), done)
          && threads.get(join.ended()).stream().allMatch(done::get);
    }
    return !(event instanceof Event.Access access)
        || access.write()
        || writes.getOrDefault(access.object(), -1).equals(observedWrites.get(i));
  }

  private void run(int i, BitSet done, Map<Integer, Integer> writes, Map<Integer, Integer> held) {
    done.set(i);
    if (events.get(i) instanceof Event.Acquire acquire) {
      held.put(acquire.sync(), i);
    } else if (events.get(i) instanceof Event.Release release) {
      held.remove(release.sync());
    } else if (events.get(i) instanceof Event.Access access && access.write()) {
      writes.put(access.object(), i);
    }
    visit(done, writes, held);
  }

  private void noteRace(int earlier, int later) {
    if (earlier < later
        && events.get(earlier) instanceof Event.Access a
        && events.get(later) instanceof Event.Access b
        && a.object() == b.object()
        && (a.write() || b.write())) {
      racyEvents.add(later);
      races.add(List.of(later, a.site()));
    }
  }

  private void noteDeadlock(int start, Map<Integer, Integer> next, Map<Integer, Integer> held) {
    Set<String> cycle = new TreeSet<>();
    int request = start;
    for (int steps = 0; steps < threads.size(); steps++) {
      Integer hold =
          events.get(request) instanceof Event.Acquire acquire ? held.get(acquire.sync()) : null;
      if (hold == null || !next.containsKey(events.get(hold).thread())) {
        return;
      }
      request = next.get(events.get(hold).thread());
      cycle.add(names.site(events.get(hold).site()) + ">" + names.site(events.get(request).site()));
      if (request == start) {
        deadlocks.add(cycle);
        return;
      }
    }
  }
}
