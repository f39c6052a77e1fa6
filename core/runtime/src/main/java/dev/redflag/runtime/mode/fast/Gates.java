package dev.redflag.runtime.mode.fast;

import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.Site;
import org.jspecify.annotations.NullMarked;

/**
 * Assigns sites to gates. A set of gates is a {@code long}, with the project's gates in its low
 * half. The classes of a package share a gate, because they tend to be compiled together.
 */
@NullMarked
public final class Gates {
  /** The gates of the project's classes. */
  public static final long PROJECT = 0xffff_ffffL;

  private static final int HALF = Long.SIZE / 2;
  private static final Gate[] ALL = new Gate[Long.SIZE];

  static {
    for (int i = 0; i < ALL.length; i++) {
      ALL[i] = new Gate(i);
    }
  }

  private Gates() {}

  /** Returns the gate of the lowest bit in a set. */
  public static Gate first(long gates) {
    return ALL[Long.numberOfTrailingZeros(gates)];
  }

  static Gate of(Site site) {
    String name = site.className();
    int hash = 0;
    for (int i = name.lastIndexOf('.'); i >= 0; i--) {
      hash = hash * 37 + name.charAt(i);
    }
    return ALL[((hash ^ (hash >>> 16)) & (HALF - 1)) + (isDependency(site) ? HALF : 0)];
  }

  static boolean isDependency(Site site) {
    ClassRecord owner = site.owner();
    return owner != null && owner.dependency;
  }
}
