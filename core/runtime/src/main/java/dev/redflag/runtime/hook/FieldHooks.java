package dev.redflag.runtime.hook;

import static dev.redflag.runtime.detector.InstalledFastPath.FAST_PATH;
import static dev.redflag.runtime.hook.AccessChecks.DETECTOR;
import static dev.redflag.runtime.hook.AccessChecks.EPOCHS;
import static dev.redflag.runtime.hook.AccessChecks.ON;
import static dev.redflag.runtime.hook.AccessChecks.ORDER;
import static dev.redflag.runtime.hook.AccessChecks.WORDS;
import static dev.redflag.runtime.hook.AccessChecks.check;
import static dev.redflag.runtime.hook.AccessChecks.thread;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.hot.HotSites;
import dev.redflag.runtime.hot.OwnerStores;
import dev.redflag.runtime.hot.Passes;
import dev.redflag.runtime.lone.LoneThread;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.DroppedChecks;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.race.Moment;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.race.Stacks;
import dev.redflag.runtime.race.Values;
import dev.redflag.runtime.shadow.ShadowTable;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.site.Binding;
import dev.redflag.runtime.site.SideAccess;
import dev.redflag.runtime.site.SiteBindings;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The hooks of instance fields: they find the shadow, ask the detector and report a race. */
@NullMarked
public final class FieldHooks {
  private FieldHooks() {}

  /** Checks a read of a field that is not volatile. */
  @ForceInline
  public static void readField(@Nullable Object target, int site) {
    if (!ON || target == null) {
      return;
    }
    ThreadState t = Threads.current();
    long slot = SiteBindings.slot(site);
    if (!WORDS
        || slot <= 0
        || !FAST_PATH.isRedundantRead(
            t,
            Memory.U.getLong(target, Slot.writeOffset(slot)),
            Memory.U.getLong(target, Slot.readOffset(slot)))) {
      firstRead(target, slot, t, site);
    }
  }

  /** Checks a read of a field whose shadow words the caller has loaded. */
  @ForceInline
  public static void readField(Object target, long written, long read, ThreadState t, int site) {
    if (EPOCHS
        ? !t.skipsRead(written, read)
        : ON && !(WORDS && FAST_PATH.isRedundantRead(t, written, read))) {
      ownOrFirstRead(target, SiteBindings.readOffset(site), written, read, t, site);
    }
  }

  /** Checks a write of a field that is not volatile, before the instruction. */
  @ForceInline
  public static void writeField(@Nullable Object target, int site) {
    if (!ON || target == null) {
      return;
    }
    ThreadState t = Threads.current();
    long slot = SiteBindings.slot(site);
    if (!WORDS
        || slot <= 0
        || !FAST_PATH.isRedundantWrite(t, Memory.U.getLong(target, Slot.writeOffset(slot)))) {
      firstWrite(target, slot, t, site, Moment.BEFORE_WRITE);
    }
  }

  /** Checks a write of a field whose write word the caller has loaded. */
  @ForceInline
  public static void writeField(Object target, long written, ThreadState t, int site) {
    if (EPOCHS
        ? !t.isPresent(written) && !t.skipsWrite(written)
        : ON && !(WORDS && FAST_PATH.isRedundantWrite(t, written))) {
      firstWrite(target, SiteBindings.slot(site), t, site, Moment.AFTER_WRITE);
    }
  }

  /** Records a write to an object that no other thread can have yet, given the write word. */
  @ForceInline
  public static void writeUnsharedField(Object target, long written, ThreadState t, int site) {
    if (!EPOCHS) {
      writeField(target, written, t, site);
    } else if (!t.isPresent(written) && !t.skipsWrite(written)) {
      firstUnsharedWrite(target, SiteBindings.slot(site), t, site);
    }
  }

  /** Checks a write of a field that shares the words of its object, which the caller has loaded. */
  @ForceInline
  public static void writeField(Object target, long written, long read, ThreadState t, int site) {
    if (ON && !(WORDS && FAST_PATH.isRedundantWrite(t, written, read))) {
      firstWrite(target, SiteBindings.slot(site), t, site, Moment.AFTER_WRITE);
    }
  }

  /**
   * Remembers a value that is written while there is one thread, when no access is recorded. It
   * shows whether a later racy write stores the same value, and therefore cannot tear it.
   */
  @ForceInline
  public static void initialValue(Object target, ThreadState t, int site) {
    if (ON && t.isAlone()) {
      int added = t.history.added();
      Stacks.remember(t, site);
      Values.note(t, added, target, -1, site, Moment.AFTER_WRITE);
    }
  }

  /**
   * Returns the write word for a write before {@code super(...)}. No hook can get the object yet,
   * but no other thread can either, so the write needs no check and the caller stores the word. A
   * later record would be wrong, because the superclass may publish the object.
   */
  public static long earlyWrite(int site, boolean hasWord) {
    ThreadState t = thread();
    if (!ON || t == null || t.inRuntime) {
      return Epoch.NONE;
    } else if (!EPOCHS || !hasWord) {
      DroppedChecks.earlyWrites++;
      return Epoch.NONE;
    }
    try {
      if (t.isAlone() || FAST_PATH.ignores(site, true)) {
        return Epoch.NONE;
      }
      long word = Epoch.at(t.useEpoch(), site);
      Stacks.remember(t, site);
      return word;
    } catch (Throwable error) {
      Faults.caught(error);
      return Epoch.NONE;
    }
  }

  /** Handles a read of a field that may be volatile. */
  @ForceInline
  public static void afterReadField(@Nullable Object target, int site) {
    if (SiteBindings.slot(site) != Slot.UNTRACKED) {
      afterReadField(target, site, thread());
    }
  }

  /** Handles a read of a field that may be volatile, given the thread's state. */
  @ForceInline
  public static void afterReadField(@Nullable Object target, int site, @Nullable ThreadState t) {
    long slot = SiteBindings.slot(site);
    if ((!ON && !ORDER) || t == null || target == null || slot == Slot.UNTRACKED) {
      return;
    }
    if (slot <= 0) {
      if (slot != Slot.VOLATILE || !VolatileHooks.isRedundant(t, target, site, false)) {
        VolatileHooks.afterRead(t, target, site);
      }
    } else if (WORDS) {
      long written = Memory.U.getLong(target, Slot.writeOffset(slot));
      readField(target, written, Memory.U.getLong(target, Slot.readOffset(slot)), t, site);
    } else if (ON) {
      firstRead(target, slot, t, site);
    }
  }

  /** Handles a write of a field that may be volatile. */
  @ForceInline
  public static void beforeWriteField(@Nullable Object target, int site) {
    beforeWriteField(target, site, thread());
  }

  /** Handles a write of a field that may be volatile, given the thread's state. */
  @ForceInline
  public static void beforeWriteField(@Nullable Object target, int site, @Nullable ThreadState t) {
    long slot = SiteBindings.slot(site);
    if ((!ON && !ORDER) || t == null || target == null || slot == Slot.UNTRACKED) {
      return;
    }
    if (slot <= 0) {
      if (slot != Slot.VOLATILE || !VolatileHooks.isRedundant(t, target, site, true)) {
        VolatileHooks.beforeWriteOrBind(t, target, site);
      }
    } else if (ON
        && !(WORDS
            && FAST_PATH.isRedundantWrite(t, Memory.U.getLong(target, Slot.writeOffset(slot))))) {
      firstWrite(target, slot, t, site, Moment.BEFORE_WRITE);
    }
  }

  /**
   * Checks a read that the inlined test has not recognized.
   *
   * @param offset the position of the read word, which is a constant in the caller's compiled code
   */
  @DontInline
  private static void ownOrFirstRead(
      Object target, long offset, long written, long read, ThreadState t, int site) {
    if (!(EPOCHS
            && offset > 0
            && mayStore(t, target, site)
            && OwnerStores.tryRecordRead(t, target, offset, written, read, site))
        && !(EPOCHS && t.hasReadFrozen(read))) {
      firstRead(target, SiteBindings.slot(site), t, site);
    }
  }

  @ForceInline
  private static boolean mayStore(ThreadState t, Object target, int site) {
    return HotSites.ON && Passes.has(t, site) && FAST_PATH.hasOnlyWords(target, site);
  }

  /** Checks a read that is not redundant. The slot is a constant in the caller's compiled code. */
  @DontInline
  private static void firstRead(Object target, long slot, ThreadState t, int site) {
    if (slot <= 0 || !tryComplete(t, target, slot, site, false)) {
      checkRead(target, t, site);
    }
  }

  /** Checks a write that is not redundant. */
  @DontInline
  private static void firstWrite(Object target, long slot, ThreadState t, int site, Moment moment) {
    if (slot <= 0 || !tryComplete(t, target, slot, site, true)) {
      checkWrite(target, t, site, moment);
    }
  }

  @DontInline
  private static void firstUnsharedWrite(Object target, long slot, ThreadState t, int site) {
    if (slot <= 0
        || !(AccessChecks.trySkip(t, target, slot)
            || FAST_PATH.tryRecordUnsharedWrite(t, target, slot, site))) {
      checkWrite(target, t, site, Moment.AFTER_WRITE);
    }
  }

  @ForceInline
  private static boolean tryComplete(
      ThreadState t, Object target, long slot, int site, boolean write) {
    if (!WORDS) {
      return FAST_PATH.isRedundantField(t, target, slot, write)
          || FAST_PATH.tryRecordOwnField(t, target, slot, site, write);
    }
    return (mayStore(t, target, site) && OwnerStores.tryRecord(t, target, slot, site, write))
        || AccessChecks.trySkip(t, target, slot)
        || FAST_PATH.tryRecordOwnField(t, target, slot, site, write);
  }

  @DontInline
  private static void checkRead(Object target, ThreadState t, int site) {
    try {
      if (FAST_PATH.ignores(site, false)) {
        return;
      }
      int added = t.history.added();
      recordRead(t, target, site);
      Values.note(t, added, target, -1, site, Moment.READ);
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }

  @DontInline
  private static void checkWrite(Object target, ThreadState t, int site, Moment moment) {
    try {
      if (FAST_PATH.ignores(site, true)) {
        return;
      }
      int added = t.history.added();
      recordWrite(t, target, site, moment);
      Values.note(t, added, target, -1, site, moment);
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }

  private static void recordRead(ThreadState t, Object target, int site) {
    long slot = SiteBindings.slot(site);
    if (slot <= 0) {
      checkUnbound(t, target, site, Moment.READ);
      return;
    }
    boolean looksAgain = FieldUses.onAccess(t, target, slot, target, site, false);
    if (DETECTOR.read(t, target, slot, target, site)) {
      Races.field(t, target, site, Moment.READ);
    }
    if (looksAgain) {
      FieldUses.onAccess(t, target, slot, target, site, false);
    }
  }

  private static void recordWrite(ThreadState t, Object target, int site, Moment moment) {
    long slot = SiteBindings.slot(site);
    if (slot <= 0) {
      checkUnbound(t, target, site, moment);
      return;
    }
    FieldUses.onAccess(t, target, slot, target, site, true);
    if (DETECTOR.write(t, target, slot, target, site)) {
      Races.field(t, target, site, moment);
    }
  }

  /** Checks a field whose site is not bound yet, or whose shadow is not in the object. */
  @DontInline
  private static void checkUnbound(ThreadState t, Object target, int site, Moment moment) {
    long slot = SiteBindings.slot(site);
    if (slot == Slot.UNTRACKED || slot == Slot.VOLATILE) {
      return;
    }
    if (t.inRuntime) {
      return;
    }
    Binding b = SiteBindings.binding(site, target);
    if (b == null || b.slot == Slot.UNTRACKED || b.slot == Slot.VOLATILE) {
      return;
    }
    boolean race;
    if (b.slot > 0) {
      race = checkUnlessSkipped(t, target, b.slot, target, site, moment);
    } else if (b.slot == Slot.LAZY) {
      long[] words = SideAccess.lazyWords(target, site, b.declaring);
      race = checkUnlessSkipped(t, words, TableShadow.slot(b.location), target, site, moment);
    } else {
      race =
          !LoneThread.trySkip(t, Memory.seemsUnhashed(target))
              && check(
                  t,
                  ShadowTable.ofUnwovenField(target, b.location),
                  b.location,
                  site,
                  moment.writes());
    }
    if (race) {
      Races.field(t, target, site, moment);
    }
  }

  private static boolean checkUnlessSkipped(
      ThreadState t, Object base, long slot, Object target, int site, Moment moment) {
    if (AccessChecks.trySkip(t, base, slot)) {
      return false;
    }
    boolean looksAgain = FieldUses.onAccess(t, base, slot, target, site, moment.writes());
    boolean race = check(t, base, slot, target, site, moment.writes());
    if (looksAgain) {
      FieldUses.onAccess(t, base, slot, target, site, false);
    }
    return race;
  }
}
