package dev.redflag.production.runtime.escape;

import dev.redflag.runtime.memory.Memory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the contended sites, at which several threads take turns accessing the same object. Most
 * objects that other threads could reach are used by only one, and their sites are not contended.
 *
 * <p>A direct-mapped table remembers the last thread of each site and object. Updates are not
 * synchronized, because the result only orders candidate pairs.
 */
@NullMarked
public final class ContendedSites {
  /** A site is hot once its objects have changed threads this often. */
  public static final int HOT_SWITCHES = 8;

  /** A site is no longer watched after this many executions, which bounds the cost. */
  public static final int MAX_EXECUTIONS = 1 << 20;

  private static final int TABLE_BITS = 18;
  private static final int MIX = 0x9E3779B9;
  private static final long THREAD_ID = Memory.offset(Thread.class, "tid");

  private final int[] executions;
  private final int[] switches;

  /** An entry has the key of a site and an object in its upper half, and a thread in its lower. */
  private final long[] lastThreads = new long[1 << TABLE_BITS];

  /** Creates the counters for sites that are numbered from 0. */
  public ContendedSites(int sites) {
    executions = new int[sites];
    switches = new int[sites];
  }

  /** Counts an access by the current thread to an object, or to a static field if it is null. */
  void record(int site, @Nullable Object object) {
    if (isWatched(site)) {
      record(
          site,
          System.identityHashCode(object),
          (int) Memory.U.getLong(Thread.currentThread(), THREAD_ID));
    }
  }

  /** Counts an access by a thread to the object with an identity hash. */
  public void record(int site, int object, int thread) {
    int key = object + (site + 1) * MIX;
    int slot = (key * MIX) >>> (Integer.SIZE - TABLE_BITS);
    long entry = ((long) key << Integer.SIZE) | Integer.toUnsignedLong(thread);
    long last = lastThreads[slot];
    if (last != entry) {
      lastThreads[slot] = entry;
      if (last != 0 && (int) (last >>> Integer.SIZE) == key) {
        switches[site]++;
      }
    }
    executions[site]++;
  }

  /** Whether it is still unknown if a site is hot. */
  public boolean isWatched(int site) {
    return !isHot(site) && executions[site] < MAX_EXECUTIONS;
  }

  /** Whether threads have taken turns at a site often enough. */
  public boolean isHot(int site) {
    return switches[site] >= HOT_SWITCHES;
  }
}
