package dev.redflag.runtime.hook;

import dev.redflag.runtime.config.ShadowLayout;
import dev.redflag.runtime.detector.Capability;
import dev.redflag.runtime.detector.Detector;
import dev.redflag.runtime.detector.Detectors;
import dev.redflag.runtime.lone.LoneThread;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.ShadowTable;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.site.Binding;
import dev.redflag.runtime.site.ExcusedSites;
import dev.redflag.runtime.site.FieldSide;
import dev.redflag.runtime.site.SideAccess;
import dev.redflag.runtime.thread.CheckedRanges;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Passes an access to the detector once its shadow is found. The constants describe the installed
 * detector, and the JIT compiler folds them.
 */
@NullMarked
public final class AccessChecks {
  static final Detector DETECTOR = Detectors.installed();

  /** Whether accesses are checked. */
  static final boolean ON = DETECTOR != null && DETECTOR.layout() != ShadowLayout.NONE;

  /** Whether acquires and releases are tracked. */
  static final boolean ORDER = DETECTOR != null && DETECTOR.has(Capability.SYNCHRONIZATION);

  /** Whether the shadow words alone can show that an access changes nothing. */
  static final boolean WORDS =
      ON && (DETECTOR.layout() == ShadowLayout.WORDS || DETECTOR.layout() == ShadowLayout.OBJECT);

  /** Whether the fields of an object share its shadow words. */
  static final boolean PARTS = ON && DETECTOR.layout() == ShadowLayout.OBJECT;

  /**
   * Whether the words are epochs and the detector need not see every access. The thread's state
   * then shows what is redundant, and element accesses may be deferred and recorded as a range.
   */
  static final boolean EPOCHS = WORDS && !PARTS && DETECTOR.has(Capability.EPOCH_WORDS);

  /** Whether the words show that a field has no history. */
  private static final boolean LONE = WORDS && DETECTOR.has(Capability.LONE_THREAD);

  private AccessChecks() {}

  /**
   * Returns the current thread's state, or null if neither accesses nor synchronization are
   * tracked.
   */
  @ForceInline
  public static @Nullable ThreadState thread() {
    return ON || ORDER ? Threads.current() : null;
  }

  /** Returns whether accesses are checked. */
  public static boolean isOn() {
    return ON;
  }

  /** Returns whether a lone thread skips an access to a field. */
  @ForceInline
  static boolean trySkip(ThreadState t, Object base, long slot) {
    return LONE
        && LoneThread.trySkip(
            t,
            (Memory.U.getLong(base, Slot.writeOffset(slot))
                    | Memory.U.getLong(base, Slot.readOffset(slot)))
                == 0);
  }

  /** Returns whether a lone thread skips an access to a static field. */
  @ForceInline
  static boolean trySkipStatic(ThreadState t, TableShadow statics, int location) {
    long[] words = LONE ? statics.words(location) : null;
    return words != null && trySkip(t, words, TableShadow.slot(location));
  }

  /** Returns whether the detector ignores an element access that repeats one of the same epoch. */
  @ForceInline
  static boolean skipsRepetitions() {
    return EPOCHS || (ON && DETECTOR.ignoresRepeatedRanges());
  }

  /** Returns whether an access that has just been checked may be skipped if it is repeated. */
  static boolean isRecorded(ThreadState t, int site) {
    return t.heldReads == null && !ExcusedSites.contains(site) && DETECTOR.recordsEveryAccess();
  }

  /** Checks an access to a location of a table shadow. Returns whether it races. */
  static boolean check(ThreadState t, TableShadow shadow, int location, int site, boolean write) {
    if (!shadow.findsRoom(location)) {
      return false;
    }
    boolean race = check(t, shadow.base(location), TableShadow.slot(location), shadow, site, write);
    // Other detectors report no repeated access, so their checked ranges outlast a race.
    if (EPOCHS && race && !shadow.hasRaced) {
      CheckedRanges.noteRace(shadow);
    }
    if (race && write) {
      shadow.racingWrites++;
    }
    return race;
  }

  /** Checks an access to a location. Returns whether it races. */
  static boolean check(
      ThreadState t, Object base, long slot, Object side, int site, boolean write) {
    return write
        ? DETECTOR.write(t, base, slot, side, site)
        : DETECTOR.read(t, base, slot, side, site);
  }

  /**
   * Checks an access to a field through a handle. Returns whether it races.
   *
   * @param atomic whether it is passed to the detector as an atomic access
   */
  static boolean checkField(
      ThreadState t, Binding b, Object target, int site, boolean write, boolean atomic) {
    if (!ON || b.slot == Slot.UNTRACKED || b.slot == Slot.VOLATILE) {
      return false;
    }
    boolean lazy = b.slot == Slot.LAZY;
    if (lazy || (b.slot > 0 && b.statics == null)) {
      Object side = new FieldSide(target, b.sideOffset);
      Object base = lazy ? SideAccess.lazyWords(side, site, b.declaring) : target;
      long slot = lazy ? TableShadow.slot(b.location) : b.slot;
      return atomic
          ? checkAtomic(t, base, slot, side, site, write)
          : check(t, base, slot, side, site, write);
    }
    TableShadow shadow =
        b.statics != null ? b.statics : ShadowTable.ofUnwovenField(target, b.location);
    return checkTable(t, shadow, b.location, site, write, atomic);
  }

  /** Checks an access to an array element through a handle. Returns whether it races. */
  static boolean checkElement(
      ThreadState t, Object array, int index, int site, boolean write, boolean atomic) {
    if (!ON) {
      return false;
    }
    TableShadow shadow = t.arrays.shadowOf(array);

    return index < shadow.length() && checkTable(t, shadow, index, site, write, atomic);
  }

  /** Checks a plain or atomic access to a location of a table shadow. Returns whether it races. */
  static boolean checkTable(
      ThreadState t, TableShadow shadow, int location, int site, boolean write, boolean atomic) {
    if (!shadow.findsRoom(location)) {
      return false;
    }
    Object base = shadow.base(location);
    long slot = TableShadow.slot(location);
    return atomic
        ? checkAtomic(t, base, slot, shadow, site, write)
        : check(t, base, slot, shadow, site, write);
  }

  private static boolean checkAtomic(
      ThreadState t, Object base, long slot, Object side, int site, boolean write) {
    return write
        ? DETECTOR.writeAtomic(t, base, slot, side, site)
        : DETECTOR.readAtomic(t, base, slot, side, site);
  }
}
