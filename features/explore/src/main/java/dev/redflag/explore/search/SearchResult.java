package dev.redflag.explore.search;

import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.Reason;
import dev.redflag.analysis.finding.Failure;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What one search has found so far.
 *
 * @param settled the failures that need no confirmation, because they do not fail the run
 * @param suspect the failure at which the search has stopped
 * @param raceSchedules by the id of a finding, the file of a schedule that shows it
 * @param unfinished whether the search stopped early, and can continue in a new JVM
 * @param damaged whether later searches need a new JVM
 * @param analyzing whether the search is checking or shrinking a failure now
 * @param lessons what the next JVM must know, if the search goes on with a new JVM per schedule
 */
public record SearchResult(
    ExploredTest test,
    List<Failure> settled,
    @Nullable Suspect suspect,
    Map<String, String> raceSchedules,
    boolean unfinished,
    boolean damaged,
    boolean analyzing,
    @Nullable Lessons lessons) {

  /** Returns the result of a search that has run no schedule. */
  public static SearchResult notExplored(String test, Reason reason) {
    return new SearchResult(
        ExploredTest.notExplored(test, reason),
        List.of(),
        null,
        Map.of(),
        false,
        true,
        false,
        null);
  }

  /**
   * Returns this result with another entry for its test, after the end of its JVM.
   *
   * @param continues whether the search should continue in a new JVM
   */
  public SearchResult endedWith(ExploredTest other, boolean continues) {
    return new SearchResult(other, settled, suspect, raceSchedules, continues, true, false, null);
  }
}
