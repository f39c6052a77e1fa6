package dev.redflag.runtime.hot;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.Permit;
import dev.redflag.runtime.shadow.ShadowTable;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.HotState;
import dev.redflag.runtime.thread.ThreadState;
import java.util.Arrays;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/**
 * A thread's direct-mapped cache of its {@link Permits}. The key is the object's header, so a hit
 * needs neither the table nor the shadow. It serves elements, ranges and calls on JDK objects.
 */
public final class PermitCache {
  private static final int MASK = HotState.PERMIT_SLOTS - 1;

  private PermitCache() {}

  /** Records an access to a location of an array or JDK object, if a cached permit covers it. */
  @ForceInline
  public static boolean tryRecord(
      ThreadState t, Object object, int location, int site, boolean write) {
    if (!Passes.has(t, site)) {
      return false;
    }
    long header = CellHeaders.load(object);
    Permit permit = t.permits[slot(header, location)];
    if (permit.header != header || t.inRuntime) {
      return false;
    }
    HotCounts.PERMITTED.add();
    return permit.tryStore(location, Epoch.at(t.useEpoch(), site), write);
  }

  /**
   * Records accesses to the elements {@code from}, {@code from + stride} and so on before {@code
   * to}, if one cached permit covers them all.
   */
  @ForceInline
  public static boolean tryRecord(
      ThreadState t, Object array, int from, int to, int stride, int site, boolean write) {
    long header = CellHeaders.load(array);
    Permit permit = t.permits[slot(header, from)];
    return permit.header == header
        && ((from ^ (to - 1)) >>> TableShadow.CHUNK_BITS) == 0
        && Passes.has(t, site)
        && !t.inRuntime
        && permit.tryFill(from, to, stride, Epoch.at(t.useEpoch(), site), write);
  }

  @ForceInline
  private static int slot(long header, int location) {
    return ((int) (header >>> Memory.HASH_SHIFT) + (location >>> TableShadow.CHUNK_BITS)) & MASK;
  }

  /** Caches the thread's permit for the chunk of a location, if a header identifies the object. */
  @ForceInline
  @SuppressWarnings("ReferenceEquality")
  static void put(ThreadState t, TableShadow shadow, int location, Permit permit) {
    Object object = CellHeaders.ARE_USABLE && shadow.isOfArrayOrState() ? shadow.get() : null;
    if (object == null) {
      return;
    }
    long header = CellHeaders.load(object);
    if (!CellHeaders.isMarked(header)) {
      if (CellHeaders.isUnlocked(header)) {
        mark(shadow, object);
      }
      return;
    }
    if (t.permits == HotState.NO_PERMITS) {
      t.permits = Arrays.copyOf(HotState.NO_PERMITS, HotState.PERMIT_SLOTS);
    }
    permit.header = header;
    if (t.permits[slot(header, location)] != permit) {
      t.permits[slot(header, location)] = permit;
    }
  }

  @DontInline
  private static void mark(TableShadow shadow, Object object) {
    Memory.U.fullFence(); // Of two entries that are added at once, one must see the other.
    if (!ShadowTable.mayHaveTwins(shadow)) {
      CellHeaders.tryMark(object);
    }
  }
}
