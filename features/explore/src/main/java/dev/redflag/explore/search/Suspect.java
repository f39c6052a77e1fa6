package dev.redflag.explore.search;

import dev.redflag.analysis.finding.Failure;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A failure that a new JVM has yet to confirm, and the evidence from the JVM that found it.
 *
 * @param schedules the schedules that show it, the simplest first
 * @param passes how many schedules of the subject have passed in that JVM
 * @param intact whether a schedule that had passed still passed after the failure
 * @param repeats whether replays kept failing, without a thread that an earlier schedule had left
 * @param contaminated whether other tests or aborted schedules may have changed that JVM before
 * @param harmfulRaces the racy variables and methods on which the failure depends
 */
public record Suspect(
    List<FailedSchedule> schedules,
    int passes,
    boolean intact,
    boolean repeats,
    boolean contaminated,
    Set<String> harmfulRaces) {

  /**
   * One schedule that shows the failure.
   *
   * @param file the content of its schedule file, unless it has too many steps
   */
  public record FailedSchedule(Failure failure, @Nullable String file) {}
}
