package dev.redflag.runtime.hot;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.config.HotLimits;
import dev.redflag.runtime.config.RuntimeConfig;
import dev.redflag.runtime.race.Stacks;
import dev.redflag.runtime.site.ExcusedSites;
import dev.redflag.runtime.site.SiteHeat;
import dev.redflag.runtime.thread.HotState;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.Nullable;

/**
 * Decides which sites are hot: those of dependencies that have long run without an unordered
 * access. Such a site of the project is only warm, and gets the rules that are exact. A count that
 * loses against another thread is dropped, which only delays the cheaper rules.
 */
public final class HotSites {
  private static final @Nullable HotLimits CONFIGURED = RuntimeConfig.get().hotLimits();

  /** Whether this run uses the rules for hot sites. */
  public static final boolean ON = CONFIGURED != null;

  static final HotLimits LIMITS = CONFIGURED != null ? CONFIGURED : HotLimits.standard(false);

  /* A heat is COOLED, or WARM, or the number of slow paths that a cold site has taken, or HOT with flags. */
  private static final int COOLED = Integer.MAX_VALUE;
  private static final int WARM = COOLED - 1;
  private static final int HOT = 1 << 31;
  private static final int NO_FREEZING = 1 << 30;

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

  /** Returns true if a site can ever be hot. The JIT compiler folds it. */
  @ForceInline
  public static boolean isEligible(int site) {
    return ON && SiteHeat.isOfDependency(site);
  }

  /** Returns true if a site is hot. */
  @ForceInline
  public static boolean isHot(int site) {
    return ON && SiteHeat.get(site) < 0;
  }

  /** Returns true if a site is warm. */
  @ForceInline
  public static boolean isWarm(int site) {
    return ON && SiteHeat.get(site) == WARM;
  }

  /** Counts a slow path of a site, and returns true if the site is hot. */
  @ForceInline
  public static boolean use(int site) {
    if (!ON) {
      return false;
    }
    int heat = SiteHeat.get(site);
    if (heat >= 0 && heat < WARM) {
      count(site, heat);
    }
    return heat < 0;
  }

  @DontInline
  private static void count(int number, int heat) {
    if (heat + 1 < LIMITS.uses()) {
      SiteHeat.tryReplace(number, heat, heat + 1);
      return;
    }
    if (ExcusedSites.contains(number)) {
      SiteHeat.set(number, COOLED);
    } else if (!SiteHeat.isOfDependency(number)) {
      SiteHeat.tryReplace(number, heat, WARM);
    } else if (SiteHeat.tryReplace(number, heat, HOT)) {
      HotCounts.HOT_SITES.add();
    }
  }

  private static void revokePasses() {
    for (ThreadState t : Threads.all()) {
      t.revokePasses();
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
    int heat = SiteHeat.get(site);
    if (heat < 0) {
      SiteHeat.tryReplace(site, heat, heat | NO_FREEZING);
    }
  }

  /** Takes back what the rules have lent to a thread that ends. */
  public static void onThreadEnd(ThreadState t) {
    if (ON) {
      t.permits = HotState.NO_PERMITS;
      CellRing.giveBack(t.hot);
      FrozenPlanes.giveBack(t);
    }
  }
}
