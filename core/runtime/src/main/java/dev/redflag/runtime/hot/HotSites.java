package dev.redflag.runtime.hot;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.config.HotLimits;
import dev.redflag.runtime.config.RuntimeConfig;
import dev.redflag.runtime.race.Stacks;
import dev.redflag.runtime.site.ExcusedSites;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.SiteHeat;
import dev.redflag.runtime.site.Sites;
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

  /** The most slow paths that one call on a JDK object takes. */
  private static final int USES_PER_CALL = 4;

  /* A heat is one of these values, or the number of slow paths that a cold site has taken. */
  private static final int HOT = -1;
  private static final int HOT_WITHOUT_FREEZING = -2;
  private static final int COOLED = Integer.MAX_VALUE;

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
  public static boolean use(int site) {
    if (!ON) {
      return false;
    }
    int heat = SiteHeat.get(site);
    if (heat >= 0 && heat != COOLED) {
      count(site, heat + 1);
    }
    return heat < 0;
  }

  @DontInline
  private static void count(int site, int uses) {
    if (SiteHeat.tryReplace(site, uses - 1, uses) && (uses & REVIEW_MASK) == 0) {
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
    return SiteHeat.get(site) == HOT;
  }

  /** Notes that a variable which a site has frozen was written. */
  static void stopFreezing(int site) {
    SiteHeat.tryReplace(site, HOT, HOT_WITHOUT_FREEZING);
  }

  /** Takes back what the rules have lent to a thread that ends. */
  public static void onThreadEnd(ThreadState t) {
    if (ON) {
      CellRing.closeBlock(t);
      ReaderPlanes.giveBack(t);
    }
  }
}
