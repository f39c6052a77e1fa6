package dev.redflag.runtime.jdk.objects.locations;

import static dev.redflag.runtime.detector.InstalledFastPath.FAST_PATH;

import dev.redflag.runtime.hot.HotSites;
import dev.redflag.runtime.hot.Permits;
import dev.redflag.runtime.hot.YoungCells;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;

/**
 * Completes the accesses of dependencies to arrays and JDK objects that no cached permit covers.
 */
@NullMarked
public final class HotLocations {
  private HotLocations() {}

  /**
   * Completes an access that cannot race, if the object has cells or the thread has cached its
   * shadow.
   *
   * @param location the index of an element, or 0 for the structure of a JDK object
   */
  @ForceInline
  public static boolean tryComplete(
      ThreadState t, Object object, int location, int site, boolean write) {
    if (YoungCells.mayHaveCells(object)) {
      return YoungCells.tryUpdate(t, object, location, site, write);
    }
    TableShadow shadow = t.arrays.cached(object);
    return shadow != null && tryComplete(t, shadow, location, site, write);
  }

  /** Completes an access to a location of a table shadow, under a permit or as a repetition. */
  @ForceInline
  public static boolean tryComplete(
      ThreadState t, TableShadow shadow, int location, int site, boolean write) {
    if (location < 0 || location >= shadow.length() || t.inRuntime) {
      return false;
    }
    HotSites.use(site);
    return Permits.record(t, shadow, location, location + 1, 1, site, write) > location
        || FAST_PATH.isRedundantAccess(t, shadow, location, write);
  }
}
