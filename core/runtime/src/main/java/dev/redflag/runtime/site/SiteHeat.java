package dev.redflag.runtime.site;

import dev.redflag.runtime.memory.Memory;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.Stable;
import org.jspecify.annotations.NullMarked;

/**
 * One number per site, for the rules for hot sites. It is 0 at first, and negative while the site
 * is hot.
 */
@NullMarked
public final class SiteHeat {
  /** Each page is an {@code int[]}. As an {@code int[][]}, its elements would be stable too. */
  @Stable private static final Object[] PAGES = new Object[Sites.PAGES];

  static {
    addPage(0);
  }

  private SiteHeat() {}

  /** Returns the number of a site, with a plain load. */
  @ForceInline
  public static int get(int site) {
    return ((int[]) PAGES[site >>> Sites.PAGE_BITS])[site & Sites.INDEX_MASK];
  }

  /** Sets the number of a site, with volatile semantics. */
  public static void set(int site, int heat) {
    Memory.U.putIntVolatile(PAGES[Sites.page(site)], offset(site), heat);
  }

  /** Compares and sets the number of a site. */
  public static boolean tryReplace(int site, int expected, int heat) {
    return Memory.U.compareAndSetInt(PAGES[Sites.page(site)], offset(site), expected, heat);
  }

  private static long offset(int site) {
    return Memory.INTS + (long) Sites.index(site) * Integer.BYTES;
  }

  static void addPage(int page) {
    PAGES[page] = new int[Sites.PAGE];
  }
}
