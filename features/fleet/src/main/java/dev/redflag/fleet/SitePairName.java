package dev.redflag.fleet;

import org.jspecify.annotations.NullMarked;

/**
 * A candidate pair, by the names of its sites.
 *
 * @param first the site at which threads pause
 * @param second the site at which they look for a paused thread
 */
@NullMarked
public record SitePairName(String first, String second) {
  public SitePairName reversed() {
    return new SitePairName(second, first);
  }

  @Override
  public String toString() {
    return first + "," + second;
  }
}
