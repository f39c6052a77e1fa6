package dev.redflag.runtime.race;

import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.Sites;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Follows the objects on which two sites in a JDK library race. All users of the library share its
 * sites, so a race on another object may be another mistake and needs its own record. Guarded by
 * the monitor of the tallies.
 */
@NullMarked
final class RaceObjects {
  /** Of the changes of object, the first few after each power of two are recorded. */
  private static final int RECORDED_CHANGES = 4;

  private static final ClassLoader PLATFORM = ClassLoader.getPlatformClassLoader();

  private int lastObject;
  private long changes;

  /**
   * Notes an occurrence of the race. Returns true if it is on another object and should be
   * recorded.
   */
  boolean add(int site, @Nullable Object holder) {
    if (holder == null || !isInJdk(site)) {
      return false;
    }
    int object = System.identityHashCode(holder);
    if (object == lastObject) {
      return false;
    }
    lastObject = object;
    changes++;
    return changes - Long.highestOneBit(changes) < RECORDED_CHANGES;
  }

  @SuppressWarnings("ReferenceEquality") // the program can override equals of a class loader
  private static boolean isInJdk(int number) {
    Site site = Sites.site(number);
    if (site == null || site.owner() == null) {
      return false;
    }
    ClassLoader loader = site.owner().loader();
    return loader == null || loader == PLATFORM;
  }
}
