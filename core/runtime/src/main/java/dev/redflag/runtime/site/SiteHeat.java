package dev.redflag.runtime.site;

import dev.redflag.runtime.memory.Memory;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.Stable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the rules for hot sites keep per site: whether it can become hot, and its heat. The heat is
 * 0 at first, and negative while the site is hot.
 */
@NullMarked
public final class SiteHeat {
  /** Each page is an {@code int[]}. As an {@code int[][]}, its elements would be stable too. */
  @Stable private static final Object[] PAGES = new Object[Sites.PAGES];

  /** Positive for a site of a dependency, and negative for any other. */
  @Stable private static final byte[][] ORIGINS = new byte[Sites.PAGES][];

  static {
    addPage(0);
  }

  private SiteHeat() {}

  /** Returns true for a site of a dependency or a JDK library. The JIT compiler folds it. */
  @ForceInline
  public static boolean isOfDependency(int site) {
    return ORIGINS[site >>> Sites.PAGE_BITS][site & Sites.INDEX_MASK] > 0;
  }

  /** Prepares an id for a new site, before that site's code is defined. */
  static void reset(int site, @Nullable ClassRecord owner) {
    boolean isOfDependency = owner != null && owner.isOfLibrary();
    ORIGINS[Sites.page(site)][Sites.index(site)] = (byte) (isOfDependency ? 1 : -1);
    ((int[]) PAGES[Sites.page(site)])[Sites.index(site)] = 0;
  }

  /** Returns the heat of a site, with a plain load. */
  @ForceInline
  public static int get(int site) {
    return ((int[]) PAGES[site >>> Sites.PAGE_BITS])[site & Sites.INDEX_MASK];
  }

  /** Sets the heat of a site, with volatile semantics. */
  public static void set(int site, int heat) {
    Memory.U.putIntVolatile(PAGES[Sites.page(site)], offset(site), heat);
  }

  /** Compares and sets the heat of a site. */
  public static boolean tryReplace(int site, int expected, int heat) {
    return Memory.U.compareAndSetInt(PAGES[Sites.page(site)], offset(site), expected, heat);
  }

  private static long offset(int site) {
    return Memory.INTS + (long) Sites.index(site) * Integer.BYTES;
  }

  static void addPage(int page) {
    PAGES[page] = new int[Sites.PAGE];
    ORIGINS[page] = new byte[Sites.PAGE];
  }
}
