package dev.redflag.explore.search;

import dev.redflag.explore.runtime.schedule.Outcome;
import java.util.HashSet;
import java.util.Set;

/** Notices when the schedules of a search stop being new. */
final class Novelty {
  /** The repeated schedules after which a search stops, at least and per distinct schedule. */
  private static final int MIN_REPEATS = 50;

  private static final int REPEATS_PER_DISTINCT = 5;

  /** A search shows new orders if one of this many latest schedules has. */
  private static final int RECENT = 20;

  private final Set<Long> schedules = new HashSet<>();
  private final Set<Long> orders = new HashSet<>();
  private int repeats;
  private int sinceNewOrder;

  Novelty(Lessons lessons) {
    schedules.addAll(lessons.distinct());
    repeats = lessons.repeats();
  }

  Set<Long> hashes() {
    return Set.copyOf(schedules);
  }

  int repeats() {
    return repeats;
  }

  void add(Outcome outcome) {
    boolean distinct = schedules.add(outcome.trace().hash());
    repeats = (distinct || outcome.drewRandomNumbers()) ? 0 : repeats + 1;
    sinceNewOrder = orders.addAll(outcome.trace().orders()) ? 0 : sinceNewOrder + 1;
  }

  /** Counts a schedule with a stall, which does not show whether others are left. */
  void addStall(Outcome outcome) {
    schedules.add(outcome.trace().hash());
  }

  int distinct() {
    return schedules.size();
  }

  boolean isExhausted() {
    return repeats >= Math.max(MIN_REPEATS, REPEATS_PER_DISTINCT * schedules.size());
  }

  /** Returns true if conflicting operations have recently run in an order not seen before. */
  boolean showsNewOrders() {
    return sinceNewOrder < RECENT;
  }
}
