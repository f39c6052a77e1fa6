package dev.redflag.analysis.run;

import dev.redflag.text.Plural;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a run in fast mode left unchecked.
 *
 * @param retiredSites how many sites ran often enough to retire, summed over the JVMs
 * @param rearmings how often retired sites were checked again
 */
@NullMarked
public record FastCoverage(long retiredSites, long rearmings) {
  /** Combines the coverage of two runs, each of which is null if it ran in precise mode. */
  static @Nullable FastCoverage merge(@Nullable FastCoverage a, @Nullable FastCoverage b) {
    if (a == null || b == null) {
      return a == null ? b : a;
    }
    return new FastCoverage(a.retiredSites + b.retiredSites, a.rearmings + b.rearmings);
  }

  /** Returns a phrase for reports, such as "fast mode, 12 sites retired". */
  public String phrase() {
    return "fast mode, " + Plural.of(retiredSites, "site") + " retired";
  }
}
