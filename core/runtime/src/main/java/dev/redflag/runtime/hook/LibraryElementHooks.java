package dev.redflag.runtime.hook;

import dev.redflag.runtime.hot.HotSites;
import dev.redflag.runtime.hot.PermitCache;
import dev.redflag.runtime.jdk.objects.locations.HotLocations;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.race.Moment;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The hooks of single array elements in a library. They have three shortcuts: a lone thread, a
 * cached permit, and the element's own words or cell.
 */
@NullMarked
public final class LibraryElementHooks {
  private LibraryElementHooks() {}

  /** Checks an array load, with only the test for a lone thread compiled into the caller. */
  @ForceInline
  public static void read(@Nullable Object array, int index, int site, ThreadState t) {
    if (!HotSites.ON) {
      ElementHooks.readArray(array, index, site, t);
    } else if (array != null && !t.ignoresHistory()) {
      readOutlined(array, index, site, t);
    }
  }

  @DontInline
  static void readOutlined(Object array, int index, int site, ThreadState t) {
    if (!PermitCache.tryRecord(t, array, index, site, false)) {
      readWithoutPermit(array, index, site, t);
    }
  }

  @DontInline
  private static void readWithoutPermit(Object array, int index, int site, ThreadState t) {
    check(array, index, site, t, Moment.READ, false);
  }

  /** Checks an array store, with only the test for a lone thread compiled into the caller. */
  @ForceInline
  public static void write(@Nullable Object array, int index, int site, ThreadState t) {
    if (!HotSites.ON) {
      ElementHooks.writeArray(array, index, site, t);
    } else if (array != null && !t.ignoresHistory()) {
      writeOutlined(array, index, site, t);
    }
  }

  @DontInline
  static void writeOutlined(Object array, int index, int site, ThreadState t) {
    if (!PermitCache.tryRecord(t, array, index, site, true)) {
      writeWithoutPermit(array, index, site, t);
    }
  }

  @DontInline
  private static void writeWithoutPermit(Object array, int index, int site, ThreadState t) {
    check(array, index, site, t, Moment.BEFORE_WRITE, true);
  }

  @ForceInline
  private static void check(
      Object array, int index, int site, ThreadState t, Moment moment, boolean write) {
    try {
      if (!HotLocations.tryComplete(t, array, index, site, write)) {
        ElementHooks.findAndCheck(array, index, site, t, moment);
      }
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }
}
