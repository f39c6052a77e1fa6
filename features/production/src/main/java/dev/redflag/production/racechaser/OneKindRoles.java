package dev.redflag.production.racechaser;

import dev.redflag.production.runtime.litehb.NamedRoles;
import dev.redflag.production.runtime.litehb.PairRoles;
import dev.redflag.runtime.site.SitePair;
import org.jspecify.annotations.NullMarked;

/**
 * The roles of a pair whose first name may fit both reads and writes. LiteHB records accesses of
 * one kind only, so just one kind may have the first role.
 */
@NullMarked
final class OneKindRoles extends PairRoles {
  private final NamedRoles named;

  /** Set before the first site's class is instrumented. */
  private volatile boolean firstWrites;

  OneKindRoles(SitePair pair) {
    this.named = new NamedRoles(pair);
  }

  void chooseKind(boolean writes) {
    firstWrites = writes;
  }

  @Override
  public int of(int site, boolean write) {
    int role = named.of(site, write);
    return write == firstWrites ? role : role & ~FIRST;
  }
}
