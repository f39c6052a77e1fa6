package dev.redflag.runtime.hook;

import static dev.redflag.runtime.detector.InstalledFastPath.FAST_PATH;
import static dev.redflag.runtime.hook.AccessChecks.ON;
import static dev.redflag.runtime.hook.AccessChecks.ORDER;
import static dev.redflag.runtime.hook.AccessChecks.WORDS;
import static dev.redflag.runtime.hook.AccessChecks.check;
import static dev.redflag.runtime.hook.AccessChecks.thread;

import dev.redflag.runtime.hot.HotSites;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.race.Moment;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.race.Values;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.site.Binding;
import dev.redflag.runtime.site.SiteBindings;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The hooks of static fields: they find the shadow, ask the detector and report a race. */
@NullMarked
public final class StaticHooks {
  private StaticHooks() {}

  /** Checks a read of a field that is not volatile. */
  @ForceInline
  public static void readStatic(int site) {
    if (!ON) {
      return;
    }
    TableShadow statics = WORDS ? SiteBindings.statics(site) : null;
    if (statics != null) {
      long slot = SiteBindings.slot(site); // The binding thread stores it after the shadow.
      if (slot > 0 && FAST_PATH.isRedundantRead(Threads.current(), statics, Slot.ordinal(slot))) {
        return;
      }
    }
    checkStatic(site, Moment.READ);
  }

  /** Checks a write of a field that is not volatile, before the instruction. */
  @ForceInline
  public static void writeStatic(int site) {
    writeStatic(site, Moment.BEFORE_WRITE);
  }

  @ForceInline
  private static void writeStatic(int site, Moment moment) {
    if (!ON) {
      return;
    }
    TableShadow statics = WORDS ? SiteBindings.statics(site) : null;
    if (statics != null) {
      long slot = SiteBindings.slot(site); // The binding thread stores it after the shadow.
      if (slot > 0 && FAST_PATH.isRedundantWrite(Threads.current(), statics, Slot.ordinal(slot))) {
        return;
      }
    }
    checkStatic(site, moment);
  }

  /** Checks a write of a field that is not volatile, after the instruction. */
  static void wroteStatic(int site) {
    writeStatic(site, Moment.AFTER_WRITE);
  }

  /** Releases before a write, if the field is volatile. */
  @ForceInline
  public static void beforeWriteStatic(int site) {
    if (SiteBindings.slot(site) <= 0) {
      VolatileHooks.beforeWriteStatic(site);
    }
  }

  /** Acquires the initialization of the class, and then checks the write. */
  public static void afterWriteStatic(int site) {
    VolatileHooks.afterStatic(site, true);
  }

  /** Acquires the initialization of the class, and then checks the read. */
  @ForceInline
  public static void afterReadStatic(int site) {
    afterReadStatic(site, thread());
  }

  /**
   * Acquires the initialization of the class, and then checks the read, given the thread's state.
   */
  @ForceInline
  public static void afterReadStatic(int site, @Nullable ThreadState t) {
    if ((ON || ORDER) && t != null && !tryCompleteRead(t, site)) {
      VolatileHooks.afterStatic(site, false);
    }
  }

  /** Acquires the class's initializer, and returns true if the read needs nothing else. */
  @ForceInline
  private static boolean tryCompleteRead(ThreadState t, int site) {
    int used = SiteBindings.usedClass(site);
    if (used == 0) {
      return false;
    }
    if (used != SiteBindings.NO_CLASS) {
      ClassInitHooks.classUsed(used, t);
    }
    long slot = SiteBindings.slot(site);
    if (slot <= 0) {
      return slot == Slot.UNTRACKED;
    }
    TableShadow statics = WORDS ? SiteBindings.statics(site) : null;
    return statics != null
        && (FAST_PATH.isRedundantRead(t, statics, Slot.ordinal(slot))
            || (t.isAlone() && isSkipped(t, statics, Slot.ordinal(slot))));
  }

  @DontInline
  private static boolean isSkipped(ThreadState t, TableShadow statics, int location) {
    return AccessChecks.trySkipStatic(t, statics, location);
  }

  @DontInline
  private static void checkStatic(int site, Moment moment) {
    try {
      if (FAST_PATH.ignores(site, moment.writes())) {
        return;
      }
      ThreadState t = Threads.current();
      int added = t.history.added();
      TableShadow statics = SiteBindings.statics(site);
      long slot = SiteBindings.slot(site);
      if (statics == null || slot <= 0) {
        checkUnbound(t, site, moment);
      } else if (races(t, statics, Slot.ordinal(slot), site, moment)) {
        Races.field(t, null, site, moment);
      }
      Values.note(t, added, null, -1, site, moment);
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }

  /** Checks a field whose site is not bound yet, or that has no shadow. */
  private static void checkUnbound(ThreadState t, int site, Moment moment) {
    long slot = SiteBindings.slot(site);
    if (slot == Slot.UNTRACKED || slot == Slot.VOLATILE) {
      return;
    }
    if (t.inRuntime) {
      return;
    }
    Binding b = SiteBindings.binding(site);
    if (b != null
        && b.slot > 0
        && b.statics != null
        && races(t, b.statics, b.location, site, moment)) {
      Races.field(t, null, site, moment);
    }
  }

  private static boolean races(
      ThreadState t, TableShadow statics, int location, int site, Moment moment) {
    if (AccessChecks.trySkipStatic(t, statics, location)) {
      return false;
    }
    HotSites.use(site);
    long[] words = WORDS ? statics.words(location) : null;
    long slot = TableShadow.slot(location);
    boolean looksAgain =
        words != null && FieldUses.onAccess(t, words, slot, null, site, moment.writes());
    boolean race = check(t, statics, location, site, moment.writes());
    if (words != null && looksAgain) {
      FieldUses.onAccess(t, words, slot, null, site, false);
    }
    return race;
  }
}
