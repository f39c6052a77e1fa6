package dev.redflag.runtime.mode.fast;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.config.RuntimeConfig;
import dev.redflag.runtime.config.ShadowLayout;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.Sites;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.Stable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides which executions of a site are checked.
 *
 * <p>Threads are spread over lanes by their ids, and each lane has credit for a number of checks at
 * each site. One busy thread therefore cannot spend the credit of the others. When a lane has spent
 * its credit, the site <em>retires</em>: it gets a {@link Gate}. Behind a closed gate, it is
 * skipped in all threads. Behind an open gate, the lanes that have credit still check it.
 *
 * <p>The counters are updated without synchronization. A lost update changes the number of checks,
 * never their result.
 */
@NullMarked
public final class Retirement {
  private static final int LANES = 16;
  private static final int PAGE_BITS = 10;
  private static final int PAGE_SIZE = 1 << PAGE_BITS;
  private static final int INDEX_MASK = PAGE_SIZE - 1;
  private static final long THREAD_ID = Memory.offset(Thread.class, "tid");

  /** The agent initializes this class in the main thread. */
  private static final int MAIN_LANE = lane();

  private static final int CREDIT = RuntimeConfig.get().retireAfter();

  /**
   * The checks after which a dependency's site retires if it has met no other thread. Most sites
   * then retire before the JIT compiler includes their checks in optimized code.
   */
  private static final int PROBATION = Math.max(50, CREDIT / 20);

  /** The credit of a re-armed site among the {@link SharedSites}. */
  private static final int SHARED_CREDIT = (int) Math.min(4L * CREDIT, Character.MAX_VALUE);

  @Stable
  private static final @Nullable Page[] PAGES = new Page[(Epoch.MAX_SITE >>> PAGE_BITS) + 1];

  /** Written under this class's monitor. */
  private static volatile long gatesInUse;

  /** The lanes that have ever spent credit. A lost update is repaired at the lane's next site. */
  private static int lanesUsed;

  /** The lanes that have spent a site's whole credit, which background threads rarely do. */
  private static int busyLanes;

  /**
   * How often a lane has begun to spend a portion of {@link #CREDIT} checks at a retired site. The
   * main thread does not count, because it would keep the gates open while it works alone.
   */
  private static int progress;

  /** Guarded by this class's monitor. */
  private static int retiredSites;

  private static final class Page {
    /** The gate of each retired site. The JIT compiler folds an entry that is set. */
    @Stable final @Nullable Gate[] gates = new Gate[PAGE_SIZE];

    /** For each site, the lanes that have no credit left. */
    final char[] exhaustedLanes = new char[PAGE_SIZE];

    /** For each site that has executed since it was armed, the checks of each lane. */
    final char[] @Nullable [] checks = new char[PAGE_SIZE][];
  }

  private Retirement() {}

  /** Returns whether this execution of a site is skipped. It spends no credit. */
  @ForceInline
  public static boolean skips(int site) {
    Page page = PAGES[site >>> PAGE_BITS];
    if (page == null) {
      return false;
    }
    Gate gate = page.gates[site & INDEX_MASK];
    return gate != null
        && (gate.isClosed() || ((page.exhaustedLanes[site & INDEX_MASK] >>> lane()) & 1) != 0);
  }

  @ForceInline
  private static int lane() {
    return (int) Memory.U.getLong(Thread.currentThread(), THREAD_ID) & (LANES - 1);
  }

  /** Returns whether this execution of a site is checked, and spends credit if it is. */
  @ForceInline
  public static boolean admits(int site) {
    return site != 0 && !skips(site) && spend(site) != 0;
  }

  /**
   * Returns whether the hook after a call runs. It does if the hook before the call has run, unless
   * the site has been retired or re-armed in between. It never runs alone.
   */
  @ForceInline
  public static boolean continues(int site) {
    return !skips(site) && hasSpent(site);
  }

  @DontInline
  private static boolean hasSpent(int site) {
    Page page = PAGES[site >>> PAGE_BITS];
    char[] checks = page == null ? null : page.checks[site & INDEX_MASK];
    return checks != null && checks[lane()] != 0;
  }

  /**
   * Spends one check of the current thread's credit at a site. The site retires at the first
   * execution that finds no credit, so that the last checked call still runs its second hook.
   *
   * @return the number of this check since the site was armed, or 0 if there was no credit
   */
  @DontInline
  public static int spend(int site) {
    try {
      Page page = page(site);
      int i = site & INDEX_MASK;
      Gate gate = page.gates[i];
      char[] checks = page.checks[i];
      if (checks == null) {
        checks = new char[LANES];
        page.checks[i] = checks;
        if (gate != null) {
          gate.noteSpent(site);
        }
      }
      int lane = lane();
      if (hasCredit(site, checks[lane], gate != null)) {
        if (checks[lane] % CREDIT == 0) {
          lanesUsed |= 1 << lane;
          progress += (gate == null || lane == MAIN_LANE) ? 0 : 1;
        }
        return ++checks[lane];
      }
      if (checks[lane] >= CREDIT && ((busyLanes >>> lane) & 1) == 0) {
        busyLanes |= 1 << lane;
      }
      page.exhaustedLanes[i] |= (char) (1 << lane);
      if (gate == null) {
        retire(page, site);
      }
    } catch (Throwable error) {
      Faults.caught(error);
    }
    return 0;
  }

  private static boolean hasCredit(int site, int checks, boolean hasRetired) {
    return checks < (hasRetired && SharedSites.contains(site) ? SHARED_CREDIT : CREDIT)
        && (checks != PROBATION || !retiresEarly(site));
  }

  /**
   * Only FastTrack notes where threads meet, so other detectors spend the whole credit. So does the
   * main thread while it sets the program up, because its sites cannot meet the workers yet.
   */
  private static boolean retiresEarly(int number) {
    Site site = Sites.site(number);
    return RuntimeConfig.get().layout() == ShadowLayout.WORDS
        && (lane() == MAIN_LANE ? hasBusyThreads() : lanesUsed() > 1)
        && site != null
        && Gates.isDependency(site)
        && !SharedSites.hasMetAnotherThread(number);
  }

  /** Returns whether a site has ever retired. */
  static boolean hasRetired(int site) {
    Page page = PAGES[site >>> PAGE_BITS];
    return page != null && page.gates[site & INDEX_MASK] != null;
  }

  private static Page page(int site) {
    Page page = PAGES[site >>> PAGE_BITS];
    return page != null ? page : addPage(site >>> PAGE_BITS);
  }

  private static synchronized Page addPage(int number) {
    Page page = PAGES[number];
    if (page == null) {
      page = new Page();
      PAGES[number] = page;
    }
    return page;
  }

  private static synchronized void retire(Page page, int number) {
    Site site = Sites.site(number);
    if (site == null || page.gates[number & INDEX_MASK] != null) {
      return;
    }
    Gate gate = Gates.of(site);
    gate.noteSpent(number);
    ColdWrites.noteRetired(site, gate);
    gatesInUse |= gate.bit;
    retiredSites++;
    page.gates[number & INDEX_MASK] = gate;
  }

  /** Renews the credit of a site, and returns the number of checks that it was spent on. */
  static int renewCredit(int site) {
    Page page = PAGES[site >>> PAGE_BITS];
    if (page == null) {
      return 0;
    }
    char[] checks = page.checks[site & INDEX_MASK];
    page.checks[site & INDEX_MASK] = null;
    page.exhaustedLanes[site & INDEX_MASK] = 0;
    int sum = 0;
    for (int lane = 0; checks != null && lane < LANES; lane++) {
      sum += checks[lane];
    }
    return sum;
  }

  /** Arms a new site that has taken over the id of a site in an unloaded class. */
  public static void reset(int site) {
    Page page = PAGES[site >>> PAGE_BITS];
    if (page != null) {
      page.gates[site & INDEX_MASK] = null;
      renewCredit(site);
    }
  }

  /** Returns how many lanes have executed a site. */
  public static int lanesUsed() {
    return Integer.bitCount(lanesUsed);
  }

  /** Returns true if several lanes have each spent the whole credit of some site. */
  public static boolean hasBusyThreads() {
    return Integer.bitCount(busyLanes) > 1;
  }

  /** Returns a number that keeps changing while threads find retired sites with fresh credit. */
  public static int progress() {
    return progress;
  }

  /** Returns the set of gates that have a retired site. */
  public static long gatesInUse() {
    return gatesInUse;
  }

  /** Returns the number of sites that have retired. */
  public static synchronized int retiredSites() {
    return retiredSites;
  }
}
