package dev.redflag.runtime.hook;

import static dev.redflag.runtime.detector.InstalledFastPath.FAST_PATH;
import static dev.redflag.runtime.hook.AccessChecks.INLINES_FIRST_WRITES;
import static dev.redflag.runtime.hook.AccessChecks.PARTS;
import static dev.redflag.runtime.hook.AccessChecks.WORDS;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.race.Moment;
import dev.redflag.runtime.race.Stacks;
import dev.redflag.runtime.race.Values;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.site.SiteBindings;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;

/**
 * The hooks of a constructor's writes to an object that no other thread can reach yet. The woven
 * code stores the words that they return.
 */
@NullMarked
public final class FirstWriteHooks {
  /** Whether some sites keep the stack traces of all their accesses. */
  private static final boolean AIMING = Stacks.isAiming();

  private FirstWriteHooks() {}

  /** Returns the write word after a first write. */
  @ForceInline
  public static long firstWrite(Object object, ThreadState t, int site) {
    if (!INLINES_FIRST_WRITES || t.inRuntime) {
      return checkFirst(object, t, site);
    }
    long word = recordWrite(object, t, site);
    return PARTS ? FAST_PATH.firstState(t, site) : word;
  }

  /** Returns the read word after a first write, if the fields of an object share its words. */
  @ForceInline
  public static long firstWriter(Object object, ThreadState t, int site) {
    return INLINES_FIRST_WRITES && !t.inRuntime ? Epoch.at(t.epoch, site) : readWord(object, site);
  }

  /** Orders the first writes before the publication of the object. */
  @ForceInline
  public static void made() {
    Memory.U.storeStoreFence();
  }

  @DontInline
  private static long readWord(Object object, int site) {
    long slot = SiteBindings.slot(site);
    return WORDS && slot > 0 ? Memory.U.getLong(object, Slot.readOffset(slot)) : Epoch.NONE;
  }

  @ForceInline
  private static long recordWrite(Object object, ThreadState t, int site) {
    t.epochUsed = true;
    if (t.history.sampler.wants(site) || (AIMING && Stacks.isAimed(site))) {
      remember(object, t, site);
    }
    return Epoch.at(t.epoch, site);
  }

  @DontInline
  private static void remember(Object object, ThreadState t, int site) {
    try {
      int added = t.history.added();
      Stacks.rememberNow(t, site);
      Values.note(t, added, object, -1, site, Moment.AFTER_WRITE);
    } catch (Throwable error) {
      Faults.caught("write of a field", error);
    }
  }

  /** Checks the write like any other, and returns the word that the detector has left. */
  @DontInline
  private static long checkFirst(Object object, ThreadState t, int site) {
    FieldHooks.checkWrite(object, t, site, Moment.AFTER_WRITE);
    long slot = SiteBindings.slot(site);
    return WORDS && slot > 0 ? Memory.U.getLong(object, Slot.writeOffset(slot)) : Epoch.NONE;
  }
}
