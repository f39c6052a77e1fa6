package dev.redflag.runtime.hot;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.shadow.Footprint;
import dev.redflag.runtime.shadow.Footprint.Kind;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.ThreadState;
import java.util.Arrays;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.Nullable;

/** Checks an exact access against the {@link Footprint}s of a divided shadow. */
public final class CoarseChecks {
  /** The start of each doubt about an earlier access that only a footprint has recorded. */
  public static final String DOUBT = "The earlier line ran so often that Redflag ";

  private static final String CONSEQUENCE =
      " Both lines are now checked in full, so the race is proved if it recurs.";

  private static final String OF_ELEMENTS =
      DOUBT + "did not record which elements it accessed." + CONSEQUENCE;

  private static final String OF_VALUES =
      DOUBT + "did not record which keys it looked up." + CONSEQUENCE;

  private static final String OF_OBJECTS =
      DOUBT
          + "kept one history for several objects, so the"
          + " earlier access may have been to another one."
          + CONSEQUENCE;

  private CoarseChecks() {}

  /** Returns true if no footprint conflicts with an access to a range of locations. */
  @ForceInline
  public static boolean allow(ThreadState t, TableShadow shadow, int from, int to, boolean write) {
    return !HotSites.ON
        || !shadow.isDivided
        || (areClear(t, shadow.footprints(true), from, to)
            && (!write || areClear(t, shadow.footprints(false), from, to)));
  }

  @DontInline
  private static boolean areClear(ThreadState t, @Nullable Footprint first, int from, int to) {
    for (Footprint other = first; other != null; other = other.next) {
      if (conflict(t, other, from, to) != Epoch.NONE) {
        return false;
      }
    }
    return true;
  }

  /**
   * Completes the check of an access, and returns true if it races or may race. A race cools both
   * sites. One with a footprint is described in {@code t.prior}.
   *
   * @param hasRace whether {@code t.prior} holds a race with the exact history
   * @param isRecorded false for an access that is only checked, whose race may still be dropped
   */
  @ForceInline
  public static boolean finish(
      ThreadState t,
      boolean hasRace,
      Object side,
      int location,
      int site,
      boolean write,
      boolean isRecorded) {
    boolean race = hasRace;
    if (!race && HotSites.ON && side instanceof TableShadow shadow && shadow.isDivided) {
      race =
          races(t, shadow, true, location, site, isRecorded)
              || (write && races(t, shadow, false, location, site, isRecorded));
    }
    if (race) {
      HotSites.cool(site, t.prior.word);
    }
    return race;
  }

  /** A footprint suspects each site once, so that a false suspicion costs little time. */
  @DontInline
  private static boolean races(
      ThreadState t,
      TableShadow shadow,
      boolean ofWrites,
      int location,
      int site,
      boolean isRecorded) {
    for (Footprint other = shadow.footprints(ofWrites); other != null; other = other.next) {
      long word = conflict(t, other, location, location + 1);
      if (word == Epoch.NONE) {
        continue;
      }
      if (other.proves(word, location)) {
        return t.prior.set(word, ofWrites);
      } else if (!isSuspect(other, site)) {
        if (isRecorded) {
          addSuspect(other, site);
        }
        t.prior.set(word, ofWrites);
        t.prior.doubt = doubt(other.kind);
        HotCounts.SUSPICIONS.add();
        return true;
      }
    }
    return false;
  }

  /** Returns the word of an unordered access that may be in a range, or an empty word. */
  private static long conflict(ThreadState t, Footprint other, int from, int to) {
    long word = other.word;
    if (t.knows(word) || other.kind == Kind.PENDING_VALUES) {
      return Epoch.NONE;
    } else if (from < other.to && to > other.from) {
      return word;
    }
    long older = other.olderWord;
    return from < other.olderTo && to > other.olderFrom && !t.knows(older) ? older : Epoch.NONE;
  }

  private static boolean isSuspect(Footprint footprint, int site) {
    for (int suspect : footprint.suspects) {
      if (suspect == site) {
        return true;
      }
    }
    return false;
  }

  private static void addSuspect(Footprint footprint, int site) {
    int[] sites = footprint.suspects;
    int[] more = Arrays.copyOf(sites, sites.length + 1);
    more[sites.length] = site;
    footprint.suspects = more;
  }

  private static String doubt(Kind kind) {
    if (kind == Kind.ELEMENTS) {
      return OF_ELEMENTS;
    }
    return kind == Kind.OBJECTS ? OF_OBJECTS : OF_VALUES;
  }
}
