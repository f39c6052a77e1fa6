package dev.redflag.detectors.multirace;

import dev.redflag.detectors.state.VarState;
import dev.redflag.runtime.detector.FastPath;
import dev.redflag.runtime.detector.HappensBeforeDetector;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.CheckedRanges;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The part of MultiRace that recognizes an access to a unit which the thread has already read or
 * written in its time frame. Every shortcut caches what the unit's history says, so an access that
 * was dropped while checking was disabled never gets one.
 */
@NullMarked
abstract class RepeatedAccesses extends HappensBeforeDetector implements FastPath {
  /** Whether every unit is one location. */
  final boolean finest;

  /**
   * Whether the program has ever suspended checking, which ends all shortcuts. The hooks read it
   * without a fence, so a thread sees it at the latest when it synchronizes with the caller.
   */
  private boolean hasSuspended;

  /** Whether the program has ever disabled checking. */
  private volatile boolean hasDisabled;

  RepeatedAccesses(boolean finest) {
    this.finest = finest;
  }

  /** Notes that the program sets a mode. */
  final void onMode(@Nullable Mode to) {
    if (to == Mode.SUSPENDED) {
      hasSuspended = true;
    } else if (to == Mode.DISABLED) {
      hasDisabled = true;
    }
  }

  /** Only the first access in a time frame counts, unless the program suspends checking. */
  @Override
  public boolean ignoresRepeatedRanges() {
    return !hasSuspended;
  }

  @Override
  public boolean recordsEveryAccess() {
    return !hasDisabled;
  }

  @Override
  @ForceInline
  public boolean isRedundantRead(ThreadState t, long written, long read) {
    return Seats.hasRead(t, written, read) && !hasSuspended;
  }

  @Override
  @ForceInline
  public boolean isRedundantWrite(ThreadState t, long written) {
    return Seats.hasWritten(t, written) && !hasSuspended;
  }

  @Override
  public boolean isRedundantRead(ThreadState t, TableShadow shadow, int location) {
    return repeats(t, shadow, location, false);
  }

  @Override
  public boolean isRedundantWrite(ThreadState t, TableShadow shadow, int location) {
    return repeats(t, shadow, location, true);
  }

  @ForceInline
  private boolean repeats(ThreadState t, TableShadow shadow, int location, boolean write) {
    boolean isCovered =
        finest
            ? shadow.state(location) instanceof MultiRaceVarState v && v.covers(t, write)
            : shadow.side() instanceof MultiRaceUnits units && units.covers(t, location, write);
    return isCovered && !hasSuspended;
  }

  @Override
  @ForceInline
  public boolean isRedundantField(ThreadState t, Object target, long slot, boolean write) {
    return VarState.find(target, slot) instanceof MultiRaceVarState v
        && v.covers(t, write)
        && !hasSuspended;
  }

  @Override
  public boolean tryRecordOwnField(
      ThreadState t, Object target, long slot, int site, boolean write) {
    MultiRaceUnits units = finest ? null : MultiRaceUnits.find(target, site);
    if (hasSuspended || units == null || !units.covers(t, Slot.ordinal(slot), write)) {
      return false;
    }
    if (units.isWhole()) {
      Seats.take(t, target, slot, write, true);
    }
    return true;
  }

  /** Skips the units that the thread has accessed in this way, and caches them as one range. */
  @Override
  public int run(ThreadState t, TableShadow shadow, int from, int to, int site, boolean write) {
    int next = from;
    while (!finest && next < to && repeats(t, shadow, next, write)) {
      next = unitEnd(shadow, next);
    }
    if (next > from) {
      CheckedRanges.add(t, shadow, unitStart(shadow, from), next, write);
    }
    return Math.min(next, to);
  }

  @Override
  public int unitStart(TableShadow shadow, int index) {
    return shadow.side() instanceof MultiRaceUnits units ? units.startOf(index) : index;
  }

  @Override
  public int unitEnd(TableShadow shadow, int index) {
    return shadow.side() instanceof MultiRaceUnits units
        ? units.endOf(index, shadow.length())
        : index + 1;
  }

  /** Lets instrumented code recognize further accesses to a unit in this time frame. */
  static void cache(
      ThreadState t, MultiRaceUnits units, Object base, long slot, Object side, boolean write) {
    if (!(side instanceof TableShadow shadow)) {
      if (units.isWhole()) {
        Seats.take(t, base, slot, write, false);
      }
    } else if (shadow.holds() == TableShadow.Holds.ELEMENTS) {
      int index = Slot.ordinal(slot);
      CheckedRanges.add(
          t, shadow, units.startOf(index), units.endOf(index, shadow.length()), write);
    }
  }
}
