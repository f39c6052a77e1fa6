package dev.redflag.runtime.jdk.objects.locations;

import static dev.redflag.runtime.detector.InstalledFastPath.FAST_PATH;

import dev.redflag.runtime.config.ShadowLayout;
import dev.redflag.runtime.detector.Capability;
import dev.redflag.runtime.detector.Detector;
import dev.redflag.runtime.detector.Detectors;
import dev.redflag.runtime.hot.HotSites;
import dev.redflag.runtime.hot.PermitCache;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.race.Stacks;
import dev.redflag.runtime.shadow.ShadowRoom;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Passes the accesses of a call on a JDK object to the detector, and reports the races it finds.
 *
 * <p>The state of an object is one location. A list that is backed by an array has one location for
 * its structure and one for each element, which is the location of the array element. A call on an
 * element also reads the structure. A call that changes the structure therefore writes only the
 * structure, because every other call reads it.
 */
@NullMarked
public final class StateChecks {
  private static final Detector DETECTOR = Detectors.installed();

  /** True if a detector is installed and keeps shadows. Otherwise no call is checked. */
  public static final boolean ON = DETECTOR != null && DETECTOR.layout() != ShadowLayout.NONE;

  /** True if the shadow words of a location are enough to recognize a redundant access. */
  public static final boolean WORDS =
      ON && (DETECTOR.layout() == ShadowLayout.WORDS || DETECTOR.layout() == ShadowLayout.OBJECT);

  /** True if a redundant access implies that the thread made such an access in its epoch. */
  public static final boolean EPOCHS =
      ON && DETECTOR.layout() == ShadowLayout.WORDS && DETECTOR.has(Capability.EPOCH_WORDS);

  private static final boolean NAMES = ON && DETECTOR.has(Capability.NAMES);

  /** The end of a range that extends to the last element. */
  public static final int OPEN = Integer.MAX_VALUE;

  /** The name of a direct buffer's bytes in reports, whichever type of buffer accesses them. */
  private static final String DIRECT_BYTES = "java.nio.ByteBuffer";

  private static final String SEGMENT_BYTES = "java.lang.foreign.MemorySegment";

  private StateChecks() {}

  /** Stores the name of a state in its shadow, if a race may be reported after the hook is over. */
  public static void nameIfNeeded(ThreadState t, TableShadow shadow, String name) {
    if (needsNames(t)) {
      shadow.name(name);
    }
  }

  /** Returns true if a race may be reported at a point that does not know the name of the state. */
  public static boolean needsNames(ThreadState t) {
    return NAMES || t.heldReads != null;
  }

  /** Records an access under a cached permit. A read that is in doubt is never recorded. */
  @ForceInline
  public static boolean tryCached(
      ThreadState t, Object holder, int location, int site, boolean write) {
    return HotSites.ON
        && t.jdk.doubtOfReads == null
        && PermitCache.tryRecord(t, holder, location, site, write);
  }

  /** Completes an access of a dependency that no cached permit covers, if it cannot race. */
  @ForceInline
  public static boolean tryComplete(
      ThreadState t, Object holder, int location, int site, boolean write) {
    return HotSites.isEligible(site)
        && t.jdk.doubtOfReads == null
        && HotLocations.tryComplete(t, holder, location, site, write);
  }

  /** Checks an access to the structure of an object. A set shares the structure of its map. */
  public static void checkStructure(
      ThreadState t, Object owner, String name, boolean write, int site) {
    Object holder = StateOwners.of(owner);
    if (!tryCached(t, holder, 0, site, write)) {
      checkStructureOf(t, holder, name, write, site);
    }
  }

  @DontInline
  private static void checkStructureOf(
      ThreadState t, Object holder, String name, boolean write, int site) {
    if (tryComplete(t, holder, 0, site, write)) {
      return;
    }
    TableShadow state =
        StateShadows.trySkip(t, holder) ? null : StateShadows.recordOrFind(t, holder, write, site);
    if (state != null) {
      check(t, state, 0, name, write, site);
    }
  }

  /** Checks an access to one location of a shadow, and reports a race under the given name. */
  @DontInline
  public static void check(
      ThreadState t, TableShadow shadow, int location, String name, boolean write, int site) {
    nameIfNeeded(t, shadow, name);
    int added = t.history.added();
    if (recordAccess(t, shadow, location, write, site)) {
      Races.state(t, shadow.get(), name, site, write);
    }
    noteObject(t, added, shadow);
  }

  private static void noteObject(ThreadState t, int added, TableShadow shadow) {
    if (t.history.added() != added) {
      Stacks.noteObject(t, added, shadow.get());
    }
  }

  /**
   * Checks an access to a range of an array.
   *
   * @param name the name of the state that contains the array; null if the program can see the
   *     array, so that a race is reported on the array element
   */
  public static void checkElements(
      ThreadState t,
      @Nullable Object array,
      @Nullable String name,
      boolean write,
      int from,
      int to,
      int site) {
    if (array != null && from < to && !(to - from == 1 && tryCached(t, array, from, site, write))) {
      checkElementsOf(t, array, name, write, from, to, site);
    }
  }

  @DontInline
  private static void checkElementsOf(
      ThreadState t,
      Object array,
      @Nullable String name,
      boolean write,
      int from,
      int to,
      int site) {
    if ((to - from == 1 && tryComplete(t, array, from, site, write))
        || StateShadows.trySkip(t, array)) {
      return;
    }
    TableShadow shadow = StateShadows.recordOrFind(t, array, from, to, 1, write, site);
    if (shadow == null) {
      return;
    }
    if (name != null) {
      nameIfNeeded(t, shadow, name);
    }
    if (to - from == 1 && name != null && from >= 0 && from < shadow.length()) {
      check(t, shadow, from, name, write, site);
    } else {
      checkRange(t, shadow, name == null ? array : null, name, write, from, to, site);
    }
  }

  /** Checks an access to bytes of a direct buffer, given the shadow of its memory. */
  public static void checkDirectBytes(
      ThreadState t, TableShadow shadow, boolean write, int from, int to, int site) {
    nameIfNeeded(t, shadow, DIRECT_BYTES);
    checkRange(t, shadow, null, DIRECT_BYTES, write, from, to, site);
  }

  /** Checks an access to some bytes of a page of a native memory segment. */
  public static void checkSegmentBytes(
      ThreadState t, TableShadow shadow, boolean write, int from, int to, int site) {
    nameIfNeeded(t, shadow, SEGMENT_BYTES);
    checkRange(t, shadow, null, SEGMENT_BYTES, write, from, to, site);
  }

  /** Reports races on the elements of {@code array}, or under {@code name} if the array is null. */
  @DontInline
  private static void checkRange(
      ThreadState t,
      TableShadow shadow,
      @Nullable Object array,
      @Nullable String name,
      boolean write,
      int from,
      int to,
      int site) {
    if (!shadow.isKept()) {
      ShadowRoom.leftOut();
      return;
    }
    int end = Math.min(to, shadow.length());
    int added = t.history.added();
    for (int i = Math.max(from, 0); i < end; i++) {
      if (end - i < TableShadow.SHORT_RANGE && isRedundant(t, shadow, i, write)) {
        continue;
      }
      if (WORDS
          && end - i > 1
          && t.jdk.doubtOfReads == null
          && (array != null
              || DIRECT_BYTES.equals(name)
              || (SEGMENT_BYTES.equals(name) && end - i > Long.BYTES))) {
        i = DETECTOR.run(t, shadow, i, end, site, write);
        if (i >= end) {
          break;
        }
      }
      if (recordAccess(t, shadow, i, write, site)) {
        if (array != null) {
          Races.element(t, array, i, site, write);
        } else {
          Races.state(t, shadow.get(), name, site, write);
        }
      }
    }
    noteObject(t, added, shadow);
  }

  /** Records an access, and returns true if it races. The caller must then report the race. */
  public static boolean recordAccess(
      ThreadState t, TableShadow shadow, int location, boolean write, int site) {
    if (isRedundant(t, shadow, location, write) || !recordSlow(t, shadow, location, write, site)) {
      return false;
    }
    String doubt = t.jdk.doubtOfReads != null ? t.jdk.doubtOfReads : t.prior.doubt;
    t.prior.doubt = doubt == null ? CoarseStates.doubt(t, shadow.get(), site) : doubt;
    return true;
  }

  /** Returns true if the access would change nothing in the shadow. */
  public static boolean isRedundant(
      ThreadState t, TableShadow shadow, int location, boolean write) {
    return WORDS && FAST_PATH.isRedundantAccess(t, shadow, location, write);
  }

  @DontInline
  private static boolean recordSlow(
      ThreadState t, TableShadow shadow, int location, boolean write, int site) {
    if (HotSites.isHot(site)
        && t.jdk.doubtOfReads == null
        && (HotLocations.tryComplete(t, shadow, location, site, write)
            || FAST_PATH.tryRecordOwnElement(t, shadow, location, site, write))) {
      return false;
    }
    if (!shadow.findsRoom(location)) {
      return false;
    }
    Object base = shadow.base(location);
    long slot = TableShadow.slot(location);
    if (write) {
      return DETECTOR.write(t, base, slot, shadow, site);
    }
    return t.jdk.doubtOfReads == null
        ? DETECTOR.read(t, base, slot, shadow, site)
        : DETECTOR.checkRead(t, base, slot, shadow, site);
  }
}
