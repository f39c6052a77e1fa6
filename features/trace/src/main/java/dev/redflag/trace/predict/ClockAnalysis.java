package dev.redflag.trace.predict;

import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.sync.EdgeKind;
import dev.redflag.trace.event.Event;
import dev.redflag.trace.event.EventSink;
import dev.redflag.trace.event.Location;
import dev.redflag.trace.event.Names;
import dev.redflag.trace.replay.Warning;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** What SHB and WCP share: happens-before clocks, and the dispatch of events. */
@NullMarked
public abstract class ClockAnalysis implements EventSink {
  /** The names by which the analyses are selected. */
  public static final List<String> NAMES = List.of("shb", "wcp");

  private final Names names;
  private final Consumer<Warning> warnings;
  private final List<VectorClock> threads = new ArrayList<>();
  private final Map<Integer, VectorClock> published = new HashMap<>();
  private final Map<Integer, VectorClock> publishedShared = new HashMap<>();
  private final Map<Location, LastAccesses> variables = new HashMap<>();
  private int position;

  ClockAnalysis(Names names, Consumer<Warning> warnings) {
    this.names = names;
    this.warnings = warnings;
  }

  /** Returns the analysis with one of the {@link #NAMES}. */
  public static ClockAnalysis create(String name, Names names, Consumer<Warning> warnings) {
    return name.equals("shb")
        ? new SchedulableHappensBefore(names, warnings)
        : new WeakCausalPrecedence(names, warnings);
  }

  final VectorClock clock(int thread) {
    while (threads.size() <= thread) {
      threads.add(VectorClock.EMPTY.with(threads.size(), 1));
    }
    return threads.get(thread);
  }

  final void join(int thread, VectorClock other) {
    threads.set(thread, clock(thread).join(other));
  }

  /** Ends a thread's epoch, and returns its clock at that end. */
  final VectorClock tick(int thread) {
    VectorClock ended = clock(thread);
    threads.set(thread, ended.with(thread, ended.get(thread) + 1));
    return ended;
  }

  /**
   * Records an access, and reports its race with one that a clock does not cover.
   *
   * @return the state of the variable
   */
  final LastAccesses check(Event.Access access, VectorClock ordered, boolean proved) {
    LastAccesses variable =
        variables.computeIfAbsent(access.location(), absent -> new LastAccesses());
    Warning race =
        variable.record(
            access, clock(access.thread()).get(access.thread()), ordered, proved, position);
    if (race != null
        && !(names.site(race.site()).isAtomic() && names.site(race.earlierSite()).isAtomic())) {
      warnings.accept(race);
    }
    return variable;
  }

  abstract void access(Event.Access access);

  /** A thread has taken an exclusive lock, and its clock has the lock's. */
  void locked(int thread, int lock) {}

  /** A thread is about to release an exclusive lock. */
  void unlocking(int thread, int lock) {}

  /** A thread receives a hard edge. */
  void receive(int thread, VectorClock sent) {
    join(thread, sent);
  }

  @Override
  public final void accept(Event event) {
    int thread = event.thread();
    if (event instanceof Event.Access access) {
      access(access);
    } else if (event instanceof Event.Acquire acquire) {
      acquire(thread, acquire.sync(), acquire.kind());
    } else if (event instanceof Event.Release release) {
      if (release.kind() == EdgeKind.EXCLUSIVE_LOCK) {
        unlocking(thread, release.sync());
      }
      (release.kind() == EdgeKind.SHARED_LOCK ? publishedShared : published)
          .merge(release.sync(), tick(thread), VectorClock::join);
    } else if (event instanceof Event.Fork fork) {
      receive(fork.child(), tick(thread));
    } else if (event instanceof Event.Join join) {
      receive(thread, tick(join.ended()));
    }
    position++;
  }

  private void acquire(int thread, int sync, EdgeKind kind) {
    VectorClock sent = published.getOrDefault(sync, VectorClock.EMPTY);
    if (kind == EdgeKind.EXCLUSIVE_LOCK) {
      join(thread, sent);
      receive(thread, publishedShared.getOrDefault(sync, VectorClock.EMPTY));
      locked(thread, sync);
    } else {
      receive(thread, sent);
    }
  }
}
