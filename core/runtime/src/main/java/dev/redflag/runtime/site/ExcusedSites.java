package dev.redflag.runtime.site;

import java.util.Arrays;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;

/**
 * The sites that a rule singles out, so that their races may go unreported while other races on the
 * same variable count. A detector must not let an access at such a site stand in for another one.
 *
 * <p>Each such site has tags. A rule for a pair of sites tags one with an even number, and the
 * other with the next number.
 */
@NullMarked
public final class ExcusedSites {
  /** The tag of a site whose races are excused whatever the other site is. */
  public static final int ALWAYS = -1;

  /** Finds the tags of each site that is registered. The caller has the hooks off. */
  public interface Rules {
    /** Returns an empty array if no rule names the site. */
    int[] tagsOf(Site site);
  }

  private static final int[] NO_TAGS = {};

  private static volatile Rules[] rules = {};

  /** By site id. An entry is written before the code of its site is defined. */
  private static volatile int[][] tags = new int[0][];

  private ExcusedSites() {}

  /** Applies more rules to the sites that are registered from now on. */
  public static synchronized void add(Rules more) {
    Rules[] all = Arrays.copyOf(rules, rules.length + 1);
    all[all.length - 1] = more;
    rules = all;
  }

  /** Returns the tags that all rules give a site. */
  static int[] tagsOf(Site site) {
    int[] all = NO_TAGS;
    for (Rules each : rules) {
      int[] more = each.tagsOf(site);
      if (more.length > 0) {
        all = Arrays.copyOf(all, all.length + more.length);
        System.arraycopy(more, 0, all, all.length - more.length, more.length);
      }
    }
    return all;
  }

  /** Replaces the tags of a site id. */
  public static void set(int site, int... ofSite) {
    if (ofSite.length > 0 || contains(site)) {
      store(site, ofSite);
    }
  }

  private static synchronized void store(int site, int[] ofSite) {
    int[][] all = site < tags.length ? tags : Arrays.copyOf(tags, 2 * site + 1);
    all[site] = ofSite.length == 0 ? null : ofSite;
    tags = all;
  }

  /** Returns true if a rule names a site. */
  @ForceInline
  public static boolean contains(int site) {
    int[][] all = tags;
    return site < all.length && all[site] != null;
  }

  /** Returns true if a rule excuses the races between two sites. */
  public static boolean excuses(int one, int other) {
    for (int tag : tagsAt(one)) {
      if (tag == ALWAYS || hasTag(other, tag ^ 1)) {
        return true;
      }
    }
    return hasTag(other, ALWAYS);
  }

  private static boolean hasTag(int site, int wanted) {
    for (int tag : tagsAt(site)) {
      if (tag == wanted) {
        return true;
      }
    }
    return false;
  }

  private static int[] tagsAt(int site) {
    int[][] all = tags;
    int[] found = site < all.length ? all[site] : null;
    return found == null ? NO_TAGS : found;
  }
}
