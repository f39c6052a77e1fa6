package dev.redflag.runtime.jdk.objects.locations;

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
   * access is skipped, or recorded in the object's young cell.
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
    return mayUseCells(t, site, 1) && YoungCells.tryRecordStructure(t, owner, site, write)
        ? null
        : t.arrays.stateOf(owner);
  }

  /**
   * Returns the shadow of an array, or null if its young cells record the accesses to the elements
   * {@code from}, {@code from + stride} and so on before {@code to}.
   */
  @ForceInline
  public static @Nullable TableShadow recordOrFind(
      ThreadState t, Object array, int from, int to, int stride, boolean write, int site) {
    boolean mayUseCells = mayUseCells(t, site, Math.max(1, Math.min(to - from, TableShadow.CHUNK)));
    TableShadow cached = t.arrays.cached(array);
    if (cached != null && !cached.isStale()) {
      return cached;
    }
    return mayUseCells && YoungCells.tryRecordElements(t, array, from, to, stride, site, write)
        ? null
        : t.arrays.shadowOf(array);
  }

  /** Counts a slow path. A read that is in doubt is only checked, and never recorded. */
  @ForceInline
  private static boolean mayUseCells(ThreadState t, int site, int locations) {
    return YoungCells.admits(t, site, locations) && t.jdk.doubtOfReads == null;
  }

  /**
   * Returns the shadow of a map's state for an access to a value, or {@link
   * ThreadState#unrecordedState}. A cell has no room for keys, so the map leaves it unless a write
   * of the structure in the same epoch covers the access.
   */
  public static TableShadow ofValues(ThreadState t, Object map) {
    return trySkip(t, map) || YoungCells.isWrittenNow(t, map)
        ? t.unrecordedState()
        : t.arrays.stateOf(map);
  }
}
