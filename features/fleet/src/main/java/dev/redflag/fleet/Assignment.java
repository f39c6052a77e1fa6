package dev.redflag.fleet;

import dev.redflag.pairs.file.Pairs;
import java.util.List;
import java.util.SortedSet;
import java.util.stream.Stream;

/** What a run shall do. */
public sealed interface Assignment {
  /** Id of the run, by which its report counts once. */
  String run();

  /**
   * To chase a pair.
   *
   * @param run id of the run
   * @param first site where threads wait
   * @param second site where they look
   * @param needsPairs whether the pair is of a version before, and the store has no pairs of this
   *     version's code yet
   * @param others pairs on other variables, which the run tests within the same budget
   */
  record Chase(
      String run, String first, String second, boolean needsPairs, List<SitePairName> others)
      implements Assignment {
    /** Creates the assignment of a single pair. */
    public Chase(String run, String first, String second, boolean needsPairs) {
      this(run, first, second, needsPairs, List.of());
    }

    /** Returns all pairs of the run. */
    public List<SitePairName> pairs() {
      return Stream.concat(Stream.of(new SitePairName(first, second)), others.stream()).toList();
    }
  }

  /**
   * To see which sites meet shared objects.
   *
   * @param run id of the run
   * @param pairs of the code
   * @param seen sites that earlier runs saw
   * @param escape whether to run the escape analysis; without it, a site counts once it has run
   */
  record Observe(String run, Pairs pairs, SortedSet<String> seen, boolean escape)
      implements Assignment {}

  /**
   * To run as if nobody watched: there is nothing to look for.
   *
   * @param run id of the run
   * @param needsPairs whether the store has no pairs of this version's code yet
   */
  record Idle(String run, boolean needsPairs) implements Assignment {}
}
