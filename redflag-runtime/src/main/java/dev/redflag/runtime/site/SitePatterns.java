package dev.redflag.runtime.site;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.Footprints;

/**
 * Numbers that stand for the sites by which the elements of one range were accessed, where these
 * take turns: the element of index {@code i} was accessed by that at {@code i} modulo {@link
 * #PERIOD}. They are in the words of runs only: the word of a single element names its own site.
 *
 * <p>Memory ordering: a pattern never changes once it has a number; the array of all is replaced
 * under the lock, and read by all.
 */
public final class SitePatterns {
  /** After how many elements the sites come again. */
  public static final int PERIOD = Footprints.PERIOD;

  /** How many patterns there can be. */
  private static final int MAX = 1 << 10;

  /** The lowest number that is one of a pattern; no site has a number as high. */
  static final int FIRST = Epoch.MAX_SITE + 1 - MAX;

  private static final long LOCK = Memory.offset(Lock.class, "held");
  private static final Lock LOCKED = new Lock();

  private static final class Lock {
    @SuppressWarnings("unused") // through LOCK
    volatile int held;
  }

  private static volatile int[][] patterns = {};

  private SitePatterns() {}

  /**
   * The number of a pattern; that of the site where all are one.
   *
   * @param sites the site of each index modulo {@link #PERIOD}; copied where it is kept
   * @return 0 where no more patterns can be kept
   */
  public static int number(int[] sites) {
    int i = 1;
    while (i < PERIOD && sites[i] == sites[0]) {
      i++;
    }
    if (i == PERIOD) {
      return sites[0];
    }
    int known = find(patterns, sites);
    return known != 0 ? known : add(sites);
  }

  private static int find(int[][] among, int[] sites) {
    for (int i = among.length - 1; i >= 0; i--) {
      int[] pattern = among[i];
      int k = 0;
      while (k < PERIOD && pattern[k] == sites[k]) {
        k++;
      }
      if (k == PERIOD) {
        return FIRST + i;
      }
    }
    return 0;
  }

  private static int add(int[] sites) {
    int[] copy = sites.clone();
    Memory.lock(LOCKED, LOCK);
    try {
      int[][] p = patterns;
      int known = find(p, sites);
      if (known != 0 || p.length == MAX) {
        return known;
      }
      int[][] longer = new int[p.length + 1][];
      System.arraycopy(p, 0, longer, 0, p.length);
      longer[p.length] = copy;
      patterns = longer;
      return FIRST + p.length;
    } finally {
      Memory.unlock(LOCKED, LOCK);
    }
  }

  /** The site of an element, by a number of {@link #number}. */
  public static int at(int number, int element) {
    return number < FIRST ? number : patterns[number - FIRST][element & PERIOD - 1];
  }

  /** The word of an element, by the word of its run. */
  public static long word(long ofRun, int element) {
    int number = Epoch.site(ofRun);
    return number < FIRST ? ofRun : Epoch.at(ofRun & Epoch.MASK, at(number, element));
  }
}
