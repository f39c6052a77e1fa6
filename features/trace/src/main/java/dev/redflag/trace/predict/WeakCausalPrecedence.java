package dev.redflag.trace.predict;

import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.trace.event.Event;
import dev.redflag.trace.event.Location;
import dev.redflag.trace.event.Names;
import dev.redflag.trace.replay.Warning;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * WCP (Kini, Mathur and Viswanathan, PLDI 2017): two critical sections are ordered only if they
 * conflict, or if the order of their events requires it. Its reports are suspected, because only
 * the first one is guaranteed to be a race or a deadlock.
 */
@NullMarked
final class WeakCausalPrecedence extends ClockAnalysis {
  private static final int MAX_LOG = 4_096;

  private final Map<Integer, VectorClock> predecessors = new HashMap<>();
  private final Map<Integer, Map<Integer, OpenSection>> open = new HashMap<>();
  private final Map<Integer, Lock> locks = new HashMap<>();

  private record OpenSection(int acquired, Set<Location> reads, Set<Location> writes) {}

  private record FinishedSection(int owner, int acquired, VectorClock released) {}

  /** The latest section that made some access, and the latest one of another thread. */
  private record Latest(FinishedSection first, @Nullable FinishedSection second) {
    Latest then(Latest next) {
      return new Latest(next.first, next.first.owner() == first.owner() ? second : first);
    }

    VectorClock ofOtherThan(int thread) {
      FinishedSection section = first.owner() == thread ? second : first;
      return section == null ? VectorClock.EMPTY : section.released();
    }
  }

  private static final class Lock {
    VectorClock predecessors = VectorClock.EMPTY;
    final List<FinishedSection> log = new ArrayList<>();

    /** How many sections have left the log. The cursors count them too. */
    long dropped;

    final Map<Integer, Long> cursors = new HashMap<>();
    final Map<Location, Latest> reads = new HashMap<>();
    final Map<Location, Latest> writes = new HashMap<>();
  }

  WeakCausalPrecedence(Names names, Consumer<Warning> warnings) {
    super(names, warnings);
  }

  private VectorClock predecessors(int thread) {
    return predecessors.getOrDefault(thread, VectorClock.EMPTY);
  }

  private void precede(int thread, VectorClock clock) {
    predecessors.merge(thread, clock, VectorClock::join);
  }

  private Lock lock(int number) {
    return locks.computeIfAbsent(number, absent -> new Lock());
  }

  private Map<Integer, OpenSection> sections(int thread) {
    return open.computeIfAbsent(thread, absent -> new HashMap<>());
  }

  @Override
  void receive(int thread, VectorClock sent) {
    super.receive(thread, sent);
    precede(thread, sent);
  }

  @Override
  void locked(int thread, int lock) {
    precede(thread, lock(lock).predecessors);
    sections(thread)
        .put(lock, new OpenSection(clock(thread).get(thread), new HashSet<>(), new HashSet<>()));
  }

  @Override
  void access(Event.Access access) {
    int thread = access.thread();
    Location variable = access.location();
    sections(thread)
        .forEach(
            (number, section) -> {
              follow(thread, lock(number).writes.get(variable));
              if (access.write()) {
                follow(thread, lock(number).reads.get(variable));
              }
              (access.write() ? section.writes() : section.reads()).add(variable);
            });
    check(access, predecessors(thread), false);
  }

  private void follow(int thread, @Nullable Latest conflicting) {
    if (conflicting != null) {
      precede(thread, conflicting.ofOtherThan(thread));
    }
  }

  @Override
  void unlocking(int thread, int number) {
    Lock lock = lock(number);
    OpenSection section = sections(thread).remove(number);
    if (section == null) { // released on another thread's behalf
      lock.predecessors = lock.predecessors.join(clock(thread));
      return;
    }
    int cursor = (int) Math.max(0, lock.cursors.getOrDefault(thread, 0L) - lock.dropped);
    while (cursor < lock.log.size()
        && lock.log.get(cursor).acquired()
            <= predecessors(thread).get(lock.log.get(cursor).owner())) {
      precede(thread, lock.log.get(cursor++).released());
    }
    lock.cursors.put(thread, cursor + lock.dropped);
    FinishedSection finished = new FinishedSection(thread, section.acquired(), clock(thread));
    section
        .reads()
        .forEach(variable -> lock.reads.merge(variable, new Latest(finished, null), Latest::then));
    section
        .writes()
        .forEach(variable -> lock.writes.merge(variable, new Latest(finished, null), Latest::then));
    lock.log.add(finished);
    lock.predecessors = predecessors(thread);
    if (lock.log.size() == MAX_LOG) { // more order can hide races, but adds none
      lock.predecessors = lock.predecessors.join(lock.log.get((MAX_LOG / 2) - 1).released());
      lock.log.subList(0, MAX_LOG / 2).clear();
      lock.dropped += MAX_LOG / 2;
    }
  }
}
