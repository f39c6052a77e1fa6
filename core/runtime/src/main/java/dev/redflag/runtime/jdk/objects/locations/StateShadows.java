package dev.redflag.runtime.jdk.objects.locations;

import dev.redflag.runtime.hot.HotSites;
import dev.redflag.runtime.hot.YoungCells;
import dev.redflag.runtime.lone.LoneThread;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.LateTracking;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds the shadows of arrays and JDK objects, and creates none for an access that is skipped. */
@NullMarked
public final class StateShadows {
  private StateShadows() {}

  /** Returns true if an access to an array or JDK object is skipped, and counts it. */
  @ForceInline
  public static boolean trySkip(ThreadState t, Object object) {
    return LoneThread.trySkip(t, Memory.seemsUnhashed(object)) || LateTracking.trySkip(t, object);
  }

  /**
   * Returns the shadow of a JDK object's state, or {@link ThreadState#unrecordedState} if the
   * access is skipped, or recorded in the object's young cell. A read stands for reads of a map's
   * values too.
   *
   * @param write whether the access writes the structure
   */
  public static TableShadow of(ThreadState t, Object owner, boolean write, int site) {
    TableShadow shadow = trySkip(t, owner) ? null : recordOrFind(t, owner, write, site);
    return shadow != null ? shadow : t.unrecordedState();
  }

  /** Returns the shadow of a JDK object's state, or null if its young cell records the access. */
  @ForceInline
  public static @Nullable TableShadow recordOrFind(
      ThreadState t, Object owner, boolean write, int site) {
    boolean isHot = HotSites.use(t, site) && t.jdk.doubtOfReads == null;
    return isHot && YoungCells.tryRecord(t, owner, site, write) ? null : t.arrays.stateOf(owner);
  }

  /**
   * Returns the shadow of a map's state for an access to a value, or {@link
   * ThreadState#unrecordedState}. A cell holds the write of a value only as part of a write of the
   * structure in the same epoch.
   */
  public static TableShadow ofValues(ThreadState t, Object map, boolean mayWrite, int site) {
    if (!mayWrite) {
      return of(t, map, false, site);
    }
    return trySkip(t, map) || YoungCells.isWrittenNow(t, map)
        ? t.unrecordedState()
        : t.arrays.stateOf(map);
  }
}
