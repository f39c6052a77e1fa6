package dev.redflag.runtime.hot;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.config.HotLimits;
import dev.redflag.runtime.config.RuntimeConfig;
import dev.redflag.runtime.race.Stacks;
import dev.redflag.runtime.site.ExcusedSites;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.SiteHeat;
import dev.redflag.runtime.site.Sites;
import dev.redflag.runtime.thread.HotState;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.util.Arrays;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.Nullable;

/**
 * Decides which sites are hot: those that have long run without an unordered access. A count that
 * loses against another thread is dropped, which only delays the cheaper rules.
 */
public final class HotSites {
  private static final @Nullable HotLimits CONFIGURED = RuntimeConfig.get().hotLimits();

  /** Whether this run uses the rules for hot sites. */
  public static final boolean ON = CONFIGURED != null;

  static final HotLimits LIMITS = CONFIGURED != null ? CONFIGURED : HotLimits.standard(false);

  private static final int REVIEW_MASK = LIMITS.dependencyUses() - 1;

  /**
   * Above the threshold of dependencies, uses are sampled: one in this many, chosen randomly, adds
   * this number. Threads would otherwise contend for the project's counters throughout each test.
   */
  private static final int STEP = Math.min(16, LIMITS.dependencyUses());

  /** The most slow paths that one call on a JDK object takes. */
  private static final int USES_PER_CALL = 4;

  /** The number of revisits after which a site keeps revisited objects in their cells. */
  private static final int REVISITS = 16 * LIMITS.period();

  /*
   * A heat is COOLED, or the number of slow paths that a cold site has taken, or it is negative:
   *
   *   | HOT | NO_FREEZING | SCATTERS | revisits (29) |
   */
  private static final int COOLED = Integer.MAX_VALUE;
  private static final int HOT = 1 << 31;
  private static final int NO_FREEZING = 1 << 30;
  private static final int SCATTERS = 1 << 29;

  /** The project's sites that are worth resetting at the next test. Guarded by the class. */
  private static int[] warm = new int[16];

  private static int warmCount;

  static {
    if (ON) {
      Stacks.onWatch(
          new Stacks.WatchListener() {
            @Override
            public void onWatch(int site) {
              cool(site);
            }
          });
    }
  }

  private HotSites() {}

  /** Returns true if a site is hot. */
  @ForceInline
  public static boolean isHot(int site) {
    return ON && SiteHeat.get(site) < 0;
  }

  /** Counts a slow path of a site, and returns true if the site is hot. */
  @ForceInline
  public static boolean use(ThreadState t, int site) {
    if (!ON) {
      return false;
    }
    int heat = SiteHeat.get(site);
    if (heat >= 0 && heat != COOLED) {
      count(t.hot, site, heat);
    }
    return heat < 0;
  }

  @DontInline
  private static void count(HotState state, int site, int heat) {
    int step = heat < LIMITS.dependencyUses() ? 1 : STEP;
    if (step > 1 && state.nextRandom() % step != 0) {
      return;
    }
    int uses = heat + step;
    if (SiteHeat.tryReplace(site, heat, uses) && (uses & REVIEW_MASK) == 0) {
      review(site, uses);
    }
  }

  private static void review(int number, int uses) {
    Site site = Sites.site(number);
    if (site == null || site.owner() == null || ExcusedSites.contains(number)) {
      SiteHeat.set(number, COOLED);
      return;
    }
    boolean ofProject = !site.owner().dependency;
    if (ofProject && uses == LIMITS.dependencyUses()) {
      addWarm(number);
    }
    int needed = LIMITS.projectUses() * (site.isCall() ? USES_PER_CALL : 1);
    if ((!ofProject || uses >= needed) && SiteHeat.tryReplace(number, uses, HOT)) {
      HotCounts.HOT_SITES.add();
    }
  }

  private static synchronized void addWarm(int site) {
    if (warmCount == warm.length) {
      warm = Arrays.copyOf(warm, 2 * warmCount);
    }
    warm[warmCount++] = site;
  }

  /** Makes the project's sites cold, so that a test's verdict does not depend on earlier tests. */
  public static void onTestStart() {
    if (ON) {
      resetWarm();
      revokePasses();
    }
  }

  private static void revokePasses() {
    for (ThreadState t : Threads.all()) {
      t.revokePasses();
    }
  }

  private static synchronized void resetWarm() {
    while (warmCount > 0) {
      int site = warm[--warmCount];
      if (SiteHeat.get(site) != COOLED) {
        SiteHeat.set(site, 0);
      }
    }
  }

  /** Keeps the exact rules for the rest of the run at the two sites of unordered accesses. */
  public static void cool(int site, long earlierWord) {
    if (ON) {
      cool(site);
      cool(Epoch.site(earlierWord));
    }
  }

  private static void cool(int site) {
    int heat = SiteHeat.get(site);
    if (heat != COOLED) {
      SiteHeat.set(site, COOLED);
    }
    if (heat < 0) {
      HotCounts.COOLED_SITES.add();
      revokePasses();
    }
  }

  /** Returns true if a site is hot, and nothing that it froze was written afterwards. */
  static boolean mayFreeze(int site) {
    return (SiteHeat.get(site) & (HOT | NO_FREEZING)) == HOT;
  }

  /** Notes that a variable which a site has frozen was written. */
  static void stopFreezing(int site) {
    mark(site, NO_FREEZING);
  }

  /** Returns true if a site is hot, and has written an array back and forth. */
  static boolean scatters(int site) {
    return (SiteHeat.get(site) & (HOT | SCATTERS)) == (HOT | SCATTERS);
  }

  /** Notes that a site has written an array back and forth. */
  static void noteScattering(int site) {
    mark(site, SCATTERS);
  }

  private static void mark(int site, int flag) {
    int heat = SiteHeat.get(site);
    if (heat < 0) {
      SiteHeat.tryReplace(site, heat, heat | flag);
    }
  }

  /**
   * Counts a revisit: an access to a young object that its thread last used in an earlier phase.
   * Returns true if the site has had so many that its objects are evidently not divided among
   * threads, which would have cooled it.
   */
  @ForceInline
  static boolean tryRevisit(int site) {
    int heat = SiteHeat.get(site);
    boolean isUsual = (heat & (SCATTERS - 1)) >= REVISITS;
    if (heat < 0 && !isUsual) {
      SiteHeat.tryReplace(site, heat, heat + 1);
    }
    return heat < 0 && isUsual;
  }

  /** Takes back what the rules have lent to a thread that ends. */
  public static void onThreadEnd(ThreadState t) {
    if (ON) {
      CellRing.closeBlock(t);
      ReaderPlanes.giveBack(t);
    }
  }
}
