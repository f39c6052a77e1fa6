package dev.redflag.fleet.store;

import dev.redflag.fleet.RunReport.Kind;

/**
 * What the next run of a version shall do. The first runs observe, so that there are pairs to
 * chase; then most chase. Observing goes on now and then, since a new run may see new sites.
 */
final class Policy {
  /** Runs that observe before the first chases. */
  static final int FIRST_OBSERVATIONS = 2;

  /** Runs that chase between two that observe: every eighth observes. */
  static final int CHASES_BETWEEN = 7;

  /** The most pairs that one run tests. */
  static final int PAIRS_PER_RUN = 8;

  /** An urgent pair gets runs of its own until it has been tried this often. */
  static final int FOCUSED_TRIES = 16;

  private Policy() {}

  /**
   * Whether a run gives its whole budget to one urgent pair. A race whose accesses rarely overlap
   * needs more pauses than a shared budget allows. The other runs keep the rest of the queue
   * moving.
   *
   * @param chases the runs that have tested pairs since the last observation
   */
  static boolean isFocused(long chases) {
    return chases % 2 == 1;
  }

  /**
   * Chooses. Where there is nothing to chase, those who were to do so observe.
   *
   * @param hasPairs whether pairs of the code are known
   * @param observations runs that were told to observe
   * @param chases runs that were told to chase since one was told to observe
   */
  static Kind choose(boolean hasPairs, long observations, long chases) {
    boolean observe = observations < FIRST_OBSERVATIONS || chases >= CHASES_BETWEEN;
    return hasPairs && observe ? Kind.OBSERVE : Kind.CHASE;
  }
}
