package dev.redflag.agent.options;

import dev.redflag.runtime.site.SitePair;
import java.util.List;

/**
 * What a run chases, and what it may spend.
 *
 * @param pairs the pairs of accesses, at least one
 * @param maxShare share of the run's time, 0 to 1, in which a thread may be waiting
 * @param delayMillis how long a thread waits
 * @param seed from which all chance is made
 * @param forMillis how long to chase; 0 for until the end
 */
public record ChaseOptions(
    List<SitePair> pairs, double maxShare, int delayMillis, long seed, long forMillis) {
  /** Returns the first pair. */
  public SitePair pair() {
    return pairs.get(0);
  }

  /** Those of a run that chases a pair; null for every other run. */
  static ChaseOptions of(OptionValues values) throws OptionException {
    if (!values.isIn(Mode.RACE_CHASER)) {
      return null;
    }
    return new ChaseOptions(
        pairs(values),
        values.get(Option.BUDGET, Double.class),
        values.count(Option.DELAY),
        values.seed(),
        values.number(Option.FOR));
  }

  /** The pair of a run that tracks order and checks that pair; null for every other run. */
  static SitePair ordered(OptionValues values) throws OptionException {
    if (!values.isIn(Mode.LITE_HB) && !values.isIn(Mode.FULL_HB)) {
      return null;
    }
    List<SitePair> pairs = pairs(values);
    if (pairs.size() > 1) {
      throw new OptionException(
          "option 'pair' has several pairs, which only detector 'racechaser' takes");
    }
    return pairs.get(0);
  }

  private static List<SitePair> pairs(OptionValues values) throws OptionException {
    if (!values.has(Option.PAIR)) {
      throw new OptionException(
          "detector '"
              + values.text(Option.DETECTOR)
              + "' needs the option 'pair', two sites as in the 'Pair:' line of a finding");
    }
    return values.list(Option.PAIR, SitePair.class);
  }
}
