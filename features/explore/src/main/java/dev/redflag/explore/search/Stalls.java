package dev.redflag.explore.search;

import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.explore.runtime.model.Dice;
import dev.redflag.explore.runtime.schedule.Trace;
import dev.redflag.explore.runtime.strategy.Stalling.Moment;
import dev.redflag.runtime.mode.replay.Operation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the schedules in which one thread is late, to find the margin of a subject that depends
 * on time. A schedule without preemptions shows the moments at which a thread can stall, and each
 * of them is tried once.
 */
final class Stalls {
  /** One schedule in this many has a stall, while moments are left. */
  private static final int PERIOD = 3;

  /** After this many stalls in a row that have ended no wait, all timeouts are taken to be long. */
  private static final int MAX_MISSES = 8;

  /** How many of the first occurrences of a step are tried, besides the last one. */
  private static final int OCCURRENCES = 2;

  private final Dice dice;
  private final Deque<Moment> moments = new ArrayDeque<>();
  private long limitMillis;
  private boolean hasDeadlines;
  private boolean surveyed;
  private int sinceLast;
  private int misses;

  /**
   * Creates the stalls of one search.
   *
   * @param limitMillis the longest stall, or 0 for none
   */
  Stalls(long seed, long limitMillis) {
    this.dice = new Dice(seed);
    this.limitMillis = limitMillis;
  }

  long limitMillis() {
    return limitMillis;
  }

  /** Leaves out the stalls that are longer than this. */
  void limitTo(long millis) {
    limitMillis = Math.min(limitMillis, millis);
  }

  /** Notes an ordinary schedule that has passed. */
  void onPassed(Trace trace) {
    hasDeadlines |= trace.hasDeadlines();
    sinceLast++;
  }

  /** Returns true if a stall remains to be tried. */
  boolean remain() {
    return hasDeadlines
        && limitMillis > 0
        && misses < MAX_MISSES
        && !(surveyed && moments.isEmpty());
  }

  /** Returns true if the next schedule belongs to this class. */
  boolean isDue() {
    return remain() && sinceLast >= PERIOD - 1;
  }

  /** Returns the seed of the next schedule. */
  long nextSeed() {
    return dice.nextLong();
  }

  /** Returns where the next schedule stalls, or null if it is the one that shows the moments. */
  @Nullable Moment next() {
    sinceLast = surveyed ? 0 : sinceLast;
    surveyed = true;
    return moments.poll();
  }

  /** Notes the schedule of a stall that has not failed. */
  void onTried(Trace trace) {
    misses = trace.earlyWakeUps().isEmpty() ? misses + 1 : 0;
  }

  /**
   * Takes the moments from a schedule without preemptions. Those near a deadline come first, and
   * among them the wake-ups, which delay all that the thread does next.
   */
  void survey(Trace trace) {
    Map<Decision, Integer> totals = new HashMap<>();
    trace.steps().forEach(step -> totals.merge(step, 1, Integer::sum));
    Map<Decision, Integer> seen = new HashMap<>();
    SortedMap<Double, Moment> ranked = new TreeMap<>();
    for (int i = 0; i < trace.steps().size(); i++) {
      Decision step = trace.steps().get(i);
      int occurrence = seen.merge(step, 1, Integer::sum) - 1;
      boolean wakes = step.operation() == Operation.START || step.operation() == Operation.RESUME;
      boolean sampled = occurrence < OCCURRENCES || occurrence == totals.getOrDefault(step, 0) - 1;
      if (sampled && (wakes || step.isAtPoint())) {
        double rank = (trace.isNearDeadline(i) ? 0 : 1) + dice.nextFraction() * (wakes ? 0.5 : 1);
        ranked.put(rank, new Moment(step, occurrence, 0));
      }
    }
    moments.addAll(ranked.values());
  }
}
