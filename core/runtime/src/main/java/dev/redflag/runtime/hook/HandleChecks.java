package dev.redflag.runtime.hook;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.detector.Capability;
import dev.redflag.runtime.detector.Detector;
import dev.redflag.runtime.detector.Detectors;
import dev.redflag.runtime.handle.AccessModes;
import dev.redflag.runtime.handle.BufferAddress;
import dev.redflag.runtime.handle.HandleTarget;
import dev.redflag.runtime.handle.HandleTargets;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.Sites;
import dev.redflag.runtime.thread.HeldReads;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.DontInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks an access through a handle for races. {@link HandleHooks} decides when that happens, and
 * creates the happens-before edges. An atomic access can race with a plain access, but two atomic
 * accesses never race.
 */
@NullMarked
final class HandleChecks {
  private static final Detector DETECTOR = Detectors.installed();

  /** True if the detector itself distinguishes atomic accesses from plain ones. */
  static final boolean SEPARATES_ATOMICS =
      DETECTOR != null
          && (DETECTOR.has(Capability.SYNCHRONIZATION) || AccessChecks.isOn())
          && DETECTOR.has(Capability.SEPARATE_ATOMICS);

  private HandleChecks() {}

  /**
   * Checks an access, and reports the races that it has.
   *
   * @param target the first coordinate of the handle; null for a static field
   * @param index the second coordinate, or 0
   * @param call the site of the call on the handle
   */
  @DontInline
  @SuppressWarnings("NullAway") // the target is null only for a static field, which ignores it
  static void check(
      ThreadState t,
      HandleTarget place,
      @Nullable Object target,
      long index,
      int mode,
      boolean write,
      int call) {
    if ((mode & AccessModes.UNCHECKED) != 0) {
      return;
    }
    Site callSite = Sites.site(call);
    if (callSite == null || !callSite.checked()) {
      return;
    }
    int site = (place.mode & AccessModes.ATOMIC) == 0 ? call : Sites.atomic(call);
    HeldReads held = t.heldReads;
    int heldBefore = held == null ? 0 : held.size();
    switch (place.kind) {
      case INSTANCE, STATIC -> {
        boolean separate = isSeparateAtomic(mode);
        if (place.field.slot == Slot.VOLATILE) {
          if (VolatileChecks.races(t, place.field, target, site, write, separate)) {
            Races.field(t, target, place.field, site, write);
          }
        } else {
          boolean races =
              AccessChecks.checkField(t, place.field, target, site, write, isAtomic(mode));
          if (races && (separate || !areBothAtomic(t, mode))) {
            Races.field(t, target, place.field, site, write);
          }
        }
      }
      case ELEMENT -> checkElements(t, target, index, 1, mode, write, site);
      case OFFSET -> {
        int count = HandleTargets.elements(target, mode >> AccessModes.WIDTH_SHIFT);
        checkElements(t, target, HandleTargets.indexOf(target, index), count, mode, write, site);
      }
      case BYTES -> checkElements(t, target, index, place.bytes, mode, write, site);
      case BUFFER -> {
        Object memory = BufferAddress.memory(target);
        if (memory instanceof byte[]) {
          long from = BufferAddress.index(target, index);
          checkElements(t, memory, from, place.bytes, mode, write, site);
        }
      }
      case ADDRESS, SEGMENT, UNKNOWN -> {}
    }
    if (held != null) {
      held.describe(heldBefore, place);
    }
  }

  private static void checkElements(
      ThreadState t, Object array, long from, int count, int mode, boolean write, int site) {
    if ((mode & AccessModes.ATOMIC) == 0 && from >= 0 && from <= Integer.MAX_VALUE - count) {
      RangeHooks.run(array, (int) from, (int) from + count, t, site, write);
      return;
    }
    boolean separate = isSeparateAtomic(mode);
    for (long i = from; i < from + count; i++) {
      if (i >= 0 && i <= Integer.MAX_VALUE) {
        boolean races = AccessChecks.checkElement(t, array, (int) i, site, write, isAtomic(mode));
        if (races && (separate || !areBothAtomic(t, mode))) {
          Races.element(t, array, (int) i, site, write);
        }
      }
    }
  }

  private static boolean isAtomic(int mode) {
    return (mode & AccessModes.ATOMIC) != 0;
  }

  /** Returns true if the detector itself drops the races of this access with atomic ones. */
  private static boolean isSeparateAtomic(int mode) {
    return SEPARATES_ATOMICS && isAtomic(mode);
  }

  /** Returns true if this access and the earlier one that the detector found are both atomic. */
  private static boolean areBothAtomic(ThreadState t, int mode) {
    Site earlier = Sites.site(Epoch.site(t.prior.word));
    return (mode & AccessModes.ATOMIC) != 0 && earlier != null && earlier.isAtomic();
  }
}
