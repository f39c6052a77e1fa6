package dev.redflag.agent.options;

import dev.redflag.runtime.site.SiteName;
import java.util.List;

/**
 * What a run samples, and what it may spend.
 *
 * @param rate accesses to sample a second
 * @param maxShare share of the run's time, 0 to 1, that waiting and reweaving may take
 * @param delayMillis how long a thread waits at most
 * @param seed from which all chance is made
 * @param uniform whether all accesses are equally likely to be chosen
 * @param sites the accesses to sample; empty where they are chosen by chance
 * @param forMillis how long to sample; 0 for until the end
 */
public record CollideOptions(
    double rate,
    double maxShare,
    int delayMillis,
    long seed,
    boolean uniform,
    List<SiteName> sites,
    long forMillis) {
  /**
   * Returns true if threads pause after near misses, and not at uniformly chosen or named sites.
   */
  public boolean watchesNearMisses() {
    return rate > 0 && !uniform && sites.isEmpty();
  }

  /** Those of a run that samples; null for every other run. */
  static CollideOptions of(OptionValues values) throws OptionException {
    if (!values.isIn(Mode.DATA_COLLIDER)) {
      return null;
    } else if (values.has(Option.CHOICE) && values.has(Option.SITES)) {
      throw new OptionException("option 'choice' cannot be combined with option 'sites'");
    }
    return new CollideOptions(
        values.get(Option.RATE, Double.class),
        values.get(Option.BUDGET, Double.class),
        values.count(Option.DELAY),
        values.seed(),
        "uniform".equals(values.text(Option.CHOICE)),
        values.list(Option.SITES, SiteName.class),
        values.number(Option.FOR));
  }
}
