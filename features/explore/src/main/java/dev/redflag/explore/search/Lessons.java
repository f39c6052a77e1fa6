package dev.redflag.explore.search;

import java.util.Map;
import java.util.Set;

/**
 * What a search hands on if each of its schedules needs a new JVM.
 *
 * @param schedules the number of schedules so far
 * @param passes how many of them have passed
 * @param racy the triggers of the accesses that have raced
 * @param distinct the hashes of the schedules
 * @param repeats how many of the latest schedules were not new
 */
public record Lessons(
    int schedules,
    int passes,
    Set<String> racy,
    Set<Long> distinct,
    int repeats,
    Profile fine,
    Profile coarse) {
  private static final Profile EMPTY = new Profile(1, Map.of(), Map.of());

  /** The lessons before the first schedule. */
  public static final Lessons NONE = new Lessons(0, 0, Set.of(), Set.of(), 0, EMPTY, EMPTY);

  /**
   * The most that any schedule of one granularity has done.
   *
   * @param decisions the steps that had several candidates
   * @param places the arrivals by place: the name of a point, a line break, and that of its caller
   * @param threads the steps by the id of a thread
   */
  record Profile(int decisions, Map<String, Integer> places, Map<String, Integer> threads) {}
}
