package dev.redflag.explore.search;

import dev.redflag.explore.runtime.hook.Peers;
import dev.redflag.explore.runtime.schedule.Outcome;
import dev.redflag.explore.runtime.schedule.Progress;
import dev.redflag.explore.runtime.schedule.Roster;
import dev.redflag.explore.runtime.schedule.Settings;
import dev.redflag.runtime.mode.replay.Rules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the passing schedules of a subject show to be normal. Later schedules are judged by it. */
final class Experience {
  /** How much longer than any passing schedule one must repeat itself to count as endless. */
  private static final int ENDLESS_FACTOR = 20;

  /** Where a schedule is cut off while none has passed. */
  private static final long FIRST_CUT = 500_000;

  /** How long a schedule waits for a client after one has not come. */
  private static final long BRIEF_CLIENT_MILLIS = 400;

  /** A pool that starts its threads on demand leaves at most about this many behind. */
  private static final int POOL_SIZE = 2 * Runtime.getRuntime().availableProcessors() + 4;

  private final boolean program;
  private final Limits limits;

  /** By id, the living threads that schedules have left behind. */
  private final Map<String, List<Thread>> survivors = new HashMap<>();

  private final Set<String> leaks = new HashSet<>();
  private final Set<String> mustEnd = new HashSet<>();
  private Set<String> tolerated;
  private long endlessAfter = FIRST_CUT;
  private int passes;
  private long clientMillis = Settings.CLIENT_MILLIS;
  private boolean hasOutsidePeers;

  Experience(Subject subject, Limits limits) {
    this.program = subject.isProgram();
    this.limits = limits;
    this.tolerated = limits.inSuite() ? Set.of(Rules.ANY) : Set.of();
  }

  int passes() {
    return passes;
  }

  Rules rules(Rules.Granularity granularity, boolean weakMemory) {
    return new Rules(
        granularity,
        Progress.WORK_FACTOR * endlessAfter,
        Set.copyOf(mustEnd),
        tolerated,
        true,
        carriers(),
        weakMemory);
  }

  /** Returns the number of carriers that this JVM would give its virtual threads. */
  private static int carriers() {
    int parallelism =
        Integer.getInteger(
            "jdk.virtualThreadScheduler.parallelism", Runtime.getRuntime().availableProcessors());
    return Runtime.version().feature() < 21 ? 0 : Math.max(0, parallelism);
  }

  /** Returns the number of repeated steps after which work is taken to be endless. */
  long patience() {
    return passes == 0 ? Long.MAX_VALUE : endlessAfter;
  }

  /** Returns the ids of the threads that pile up, because each schedule leaves one behind. */
  Set<String> leaks() {
    return Set.copyOf(leaks);
  }

  /** Returns the value for {@link Settings#clientMillis}. */
  long clientMillis() {
    return clientMillis;
  }

  /** Returns true if the schedules that pass do the same as one that was given up. */
  boolean explains(Doubt doubt, Outcome outcome) {
    return doubt == Doubt.LISTENS
        ? hasOutsidePeers
        : (passes > 0 && outcome.trace().longestRepetition() <= endlessAfter);
  }

  void onDoubt(Doubt doubt) {
    if (doubt == Doubt.LISTENS) {
      clientMillis = BRIEF_CLIENT_MILLIS;
    } else if (doubt == Doubt.SLEEPS) {
      endlessAfter *= 4;
    }
  }

  void onPassed(Outcome outcome) {
    long bound = Math.max(Progress.MIN_STEPS, ENDLESS_FACTOR * outcome.trace().longestRepetition());
    endlessAfter = passes++ == 0 ? bound : Math.max(endlessAfter, bound);
    hasOutsidePeers |= Peers.CAUSE.equals(outcome.outsideCause());
    clientMillis = hasOutsidePeers ? Settings.CLIENT_MILLIS : 0;
    if (tolerated.contains(Rules.ANY)) {
      tolerated = Set.copyOf(outcome.uncaught()); // This test leaves them uncaught when it passes.
    }
    if (!program) {
      outcome.threads().forEach((id, thread) -> learnThread(id, thread, outcome));
    }
  }

  private void learnThread(String id, Thread thread, Outcome outcome) {
    if (outcome.survivors().contains(id)) {
      List<Thread> living = survivors.computeIfAbsent(id, key -> new ArrayList<>());
      living.add(thread);
      living.removeIf(earlier -> !earlier.isAlive());
      if (living.size() >= POOL_SIZE) {
        leaks.add(id);
      }
    } else if (id.startsWith(Roster.ROOT + '.')
        && !limits.stillAlive().contains(Rules.stemOf(thread.getName()))) {
      mustEnd.add(Rules.keyOf(id, thread));
    }
  }
}
