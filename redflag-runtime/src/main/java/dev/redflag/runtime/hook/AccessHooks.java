package dev.redflag.runtime.hook;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.detector.Detector;
import dev.redflag.runtime.detector.Detectors;
import dev.redflag.runtime.detector.ShadowLayout;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.race.Moment;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.race.Stacks;
import dev.redflag.runtime.race.Values;
import dev.redflag.runtime.shadow.ShadowTable;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.FieldRecord;
import dev.redflag.runtime.site.FieldSide;
import dev.redflag.runtime.site.MemberOffsets;
import dev.redflag.runtime.site.Sites;
import dev.redflag.runtime.thread.HeldReads;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import jdk.internal.misc.Unsafe;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/**
 * What happens at an access to a field: find the location's shadow, ask the detector, report a
 * race. {@link ElementHooks} and {@link RangeHooks} do the same for arrays.
 */
public final class AccessHooks {
  private static final Unsafe U = Memory.U;

  /** The detector of this JVM; a constant to the JIT compiler. */
  static final Detector DETECTOR = Detectors.installed();

  /** Whether accesses are looked at at all. */
  static final boolean ON = DETECTOR != null && DETECTOR.layout() != ShadowLayout.NONE;

  /** Whether acquires and releases are, see {@link SyncHooks}. */
  private static final boolean ORDER = DETECTOR != null && DETECTOR.wantsOrder();

  /** Whether the detector can tell from a location's words alone that an access changes nothing. */
  static final boolean WORDS =
      ON && (DETECTOR.layout() == ShadowLayout.WORDS || DETECTOR.layout() == ShadowLayout.OBJECT);

  /** Whether the detector tells the locations of an object apart that share its words. */
  private static final boolean PARTS = ON && DETECTOR.layout() == ShadowLayout.OBJECT;

  /** Whether some accesses are to be remembered from the start. */
  private static final boolean AIMING = Stacks.isAiming();

  /**
   * Whether the words are epochs, and the detector need not see each access: the thread's state
   * tells what is redundant, and accesses to elements may be put off and entered as a range.
   */
  static final boolean EPOCHS = WORDS && !PARTS && DETECTOR.entersFirstWrites();

  private AccessHooks() {}

  // ---- fields -----------------------------------------------------------------------------------

  @ForceInline
  public static void readField(Object target, int site) {
    if (!ON || target == null) {
      return;
    }
    ThreadState t = Threads.current();
    long slot = WORDS ? Sites.slot(site) : Slot.UNBOUND;
    if (slot <= 0
        || !isRedundantRead(
            target,
            U.getLong(target, Slot.writeOffset(slot)),
            U.getLong(target, Slot.readOffset(slot)),
            t,
            site)) {
      checkRead(target, t, site);
    }
  }

  @ForceInline
  private static boolean isRedundantRead(
      Object target, long written, long read, ThreadState t, int site) {
    return DETECTOR.isRedundantRead(t, written, read)
        || PARTS && DETECTOR.isRedundantPart(t, target, written, site, false);
  }

  @ForceInline
  private static boolean isRedundantWrite(Object target, long written, ThreadState t, int site) {
    return DETECTOR.isRedundantWrite(t, written)
        || PARTS && DETECTOR.isRedundantPart(t, target, written, site, true);
  }

  private static void readOf(ThreadState t, Object target, int site) {
    long slot = Sites.slot(site);
    if (slot <= 0) {
      otherField(t, target, site, Moment.READ);
    } else if (DETECTOR.read(t, target, slot, target, site)) {
      Races.field(t, target, site, Moment.READ);
    }
  }

  @ForceInline
  public static void writeField(Object target, int site) {
    if (!ON || target == null) {
      return;
    }
    ThreadState t = Threads.current();
    long slot = WORDS ? Sites.slot(site) : Slot.UNBOUND;
    if (slot <= 0
        || !isRedundantWrite(target, U.getLong(target, Slot.writeOffset(slot)), t, site)) {
      checkWrite(target, t, site, Moment.BEFORE_WRITE);
    }
  }

  private static void writeOf(ThreadState t, Object target, int site, Moment moment) {
    long slot = Sites.slot(site);
    if (slot <= 0) {
      otherField(t, target, site, moment);
    } else if (DETECTOR.write(t, target, slot, target, site)) {
      Races.field(t, target, site, moment);
    }
  }

  /** As {@link #readField(Object, int)}, with the words at hand: the slow path alone is called. */
  @ForceInline
  public static void readField(Object target, long written, long read, ThreadState t, int site) {
    if (EPOCHS
        ? !t.hasRead(written, read)
        : ON && !(WORDS && isRedundantRead(target, written, read, t, site))) {
      checkRead(target, t, site);
    }
  }

  @DontInline
  private static void checkRead(Object target, ThreadState t, int site) {
    try {
      if (DETECTOR.ignores(site, false)) {
        return;
      }
      int added = t.history.added();
      readOf(t, target, site);
      Values.note(t, added, target, -1, site, Moment.READ);
    } catch (Throwable error) {
      Faults.caught("read of a field", error);
    }
  }

  /** As {@link #writeField(Object, int)}, with the write word at hand. */
  @ForceInline
  public static void writeField(Object target, long written, ThreadState t, int site) {
    if (EPOCHS
        ? !t.isPresent(written)
        : ON && !(WORDS && isRedundantWrite(target, written, t, site))) {
      checkWrite(target, t, site, Moment.AFTER_WRITE);
    }
  }

  /** The same where the words are those of the object. */
  @ForceInline
  public static void writeField(Object target, long written, long read, ThreadState t, int site) {
    if (ON
        && !(WORDS && DETECTOR.isRedundantWrite(t, written, read))
        && !(PARTS && DETECTOR.isRedundantPart(t, target, written, site, true))) {
      checkWrite(target, t, site, Moment.AFTER_WRITE);
    }
  }

  @DontInline
  private static void checkWrite(Object target, ThreadState t, int site, Moment moment) {
    try {
      if (DETECTOR.ignores(site, true)) {
        return;
      }
      int added = t.history.added();
      writeOf(t, target, site, moment);
      Values.note(t, added, target, -1, site, moment);
    } catch (Throwable error) {
      Faults.caught("write of a field", error);
    }
  }

  /** A write to a field with words of an object that no other thread has: its write word then. */
  @ForceInline
  public static long firstWrite(Object made, ThreadState t, int site) {
    if (!(ON && WORDS && DETECTOR.entersFirstWrites()) || t.inRuntime) {
      return checkFirst(made, t, site);
    }
    long word = entered(made, t, site);
    return PARTS ? DETECTOR.firstState(t, site) : word;
  }

  /** The read word then, where the words are those of the object. */
  @ForceInline
  public static long firstWriter(Object made, ThreadState t, int site) {
    return ON && WORDS && DETECTOR.entersFirstWrites() && !t.inRuntime
        ? Epoch.at(t.epoch, site)
        : readWord(made, site);
  }

  @DontInline
  private static long readWord(Object made, int site) {
    long slot = Sites.slot(site);
    return WORDS && slot > 0 ? U.getLong(made, Slot.readOffset(slot)) : Epoch.NONE;
  }

  @ForceInline
  private static long entered(Object made, ThreadState t, int site) {
    t.epochUsed = true;
    if (t.history.wants(site) || AIMING && Stacks.isAimed(site)) {
      remember(made, t, site);
    }
    return Epoch.at(t.epoch, site);
  }

  @DontInline
  private static void remember(Object made, ThreadState t, int site) {
    try {
      int added = t.history.added();
      Stacks.rememberNow(t, site);
      Values.note(t, added, made, -1, site, Moment.AFTER_WRITE);
    } catch (Throwable error) {
      Faults.caught("write of a field", error);
    }
  }

  /** As any other write; the word is left as the detector leaves it. */
  @DontInline
  private static long checkFirst(Object made, ThreadState t, int site) {
    checkWrite(made, t, site, Moment.AFTER_WRITE);
    long slot = Sites.slot(site);
    return WORDS && slot > 0 ? U.getLong(made, Slot.writeOffset(slot)) : Epoch.NONE;
  }

  /** What was written to a new object is written before anyone can have it. */
  @ForceInline
  public static void made() {
    U.storeStoreFence();
  }

  /** A field that is not bound yet, or whose shadow is not in the object. */
  @DontInline
  private static void otherField(ThreadState t, Object target, int site, Moment moment) {
    long slot = Sites.slot(site);
    if (slot == Slot.UNTRACKED || slot == Slot.VOLATILE) {
      return;
    }
    if (t.inRuntime) {
      return;
    }
    Sites.Binding b = Sites.binding(site, target);
    if (b == null || b.slot == Slot.UNTRACKED || b.slot == Slot.VOLATILE) {
      return;
    }
    boolean race;
    if (b.slot > 0) {
      race = check(t, target, b.slot, target, site, moment.writes());
    } else {
      race = check(t, ShadowTable.UNWOVEN.get(target), b.location, site, moment.writes());
    }
    if (race) {
      Races.field(t, target, site, moment);
    }
  }

  /** Checks an access to a location of a table; whether it races. */
  static boolean check(ThreadState t, TableShadow shadow, int location, int site, boolean write) {
    return shadow.findsRoom(location)
        && check(t, shadow.base(location), TableShadow.slot(location), shadow, site, write);
  }

  private static boolean check(
      ThreadState t, Object base, long slot, Object side, int site, boolean write) {
    return write
        ? DETECTOR.write(t, base, slot, side, site)
        : DETECTOR.read(t, base, slot, side, site);
  }

  // ---- static fields ----------------------------------------------------------------------------

  @ForceInline
  public static void readStatic(int site) {
    if (!ON) {
      return;
    }
    TableShadow statics = WORDS ? Sites.statics(site) : null;
    if (statics != null) {
      int field = Slot.ordinal(Sites.slot(site));
      if (DETECTOR.isRedundantRead(Threads.current(), statics, field)) {
        return;
      }
    }
    checkStatic(site, Moment.READ);
  }

  @ForceInline
  public static void writeStatic(int site) {
    writeStatic(site, Moment.BEFORE_WRITE);
  }

  /** As {@link #writeStatic(int)}, after the write. */
  static void wroteStatic(int site) {
    writeStatic(site, Moment.AFTER_WRITE);
  }

  @ForceInline
  private static void writeStatic(int site, Moment moment) {
    if (!ON) {
      return;
    }
    TableShadow statics = WORDS ? Sites.statics(site) : null;
    if (statics != null) {
      int field = Slot.ordinal(Sites.slot(site));
      if (DETECTOR.isRedundantWrite(Threads.current(), statics, field)) {
        return;
      }
    }
    checkStatic(site, moment);
  }

  @DontInline
  private static void checkStatic(int site, Moment moment) {
    try {
      if (DETECTOR.ignores(site, moment.writes())) {
        return;
      }
      ThreadState t = Threads.current();
      int added = t.history.added();
      TableShadow statics = Sites.statics(site);
      long slot = Sites.slot(site);
      if (statics == null || slot <= 0) {
        otherStatic(t, site, moment);
      } else if (check(t, statics, Slot.ordinal(slot), site, moment.writes())) {
        Races.field(t, null, site, moment);
      }
      Values.note(t, added, null, -1, site, moment);
    } catch (Throwable error) {
      Faults.caught("access to a static field", error);
    }
  }

  /** A static field that is not bound yet, or has no shadow. */
  private static void otherStatic(ThreadState t, int site, Moment moment) {
    long slot = Sites.slot(site);
    if (slot == Slot.UNTRACKED || slot == Slot.VOLATILE) {
      return;
    }
    if (t.inRuntime) {
      return;
    }
    Sites.Binding b = Sites.binding(site);
    if (b != null && b.slot > 0 && check(t, b.statics, b.location, site, moment.writes())) {
      Races.field(t, null, site, moment);
    }
  }

  // ---- accesses by handle -----------------------------------------------------------------------

  /**
   * Checks an access to a field by a handle; whether it races.
   *
   * @param atomic whether it is told as an atomic one, see {@link Detector#keepsAtomicApart}
   */
  static boolean checkField(
      ThreadState t, Sites.Binding b, Object target, int site, boolean write, boolean atomic) {
    if (!ON || b.slot == Slot.UNTRACKED || b.slot == Slot.VOLATILE) {
      return false;
    }
    if (b.slot > 0 && b.statics == null) {
      Object side = new FieldSide(target, b.sideOffset);
      return atomic
          ? checkAtomic(t, target, b.slot, side, site, write)
          : check(t, target, b.slot, side, site, write);
    }
    TableShadow shadow = b.statics != null ? b.statics : ShadowTable.UNWOVEN.get(target);
    return checkTable(t, shadow, b.location, site, write, atomic);
  }

  /** Checks an access to an element by a handle; whether it races. See {@link #checkField}. */
  static boolean checkElement(
      ThreadState t, Object array, int index, int site, boolean write, boolean atomic) {
    if (!ON) {
      return false;
    }
    TableShadow shadow = t.arrays.shadowOf(array);
    return index < shadow.length() && checkTable(t, shadow, index, site, write, atomic);
  }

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

  /** The state of the current thread; null where neither accesses nor order are looked at. */
  @ForceInline
  public static ThreadState thread() {
    return ON || ORDER ? Threads.current() : null;
  }

  /** Whether accesses are looked at at all. */
  public static boolean isOn() {
    return ON;
  }

  /** The fields of {@code original} were read; the clone's copied shadow is made new. */
  @DontInline
  public static void cloned(Object original, Object clone, int site) {
    if (!ON || original == null || clone == null || original.getClass().isArray()) {
      return;
    }
    try {
      ThreadState t = Threads.current();
      for (Class<?> c = original.getClass(); c != null; c = c.getSuperclass()) {
        ClassRecord record = Sites.classRecord(c);
        if (record != null) {
          HeldReads held = t.heldReads;
          int heldBefore = held == null ? 0 : held.size();
          cloned(t, original, clone, c, record, site);
          if (held != null) {
            held.describe(heldBefore, record);
          }
        }
      }
    } catch (Throwable error) {
      Faults.caught("clone", error);
    }
  }

  private static void cloned(
      ThreadState t, Object original, Object clone, Class<?> c, ClassRecord record, int site) {
    MemberOffsets offsets = record.offsets(c);
    if (offsets.side >= 0) {
      U.putReference(clone, offsets.side, null);
    }
    FieldSide side = new FieldSide(original, offsets.side);
    for (FieldRecord f : record.fields) {
      long slot = offsets.slot(f.ordinal());
      if (slot > 0) {
        reset(clone, slot);
        if (site != 0 && !t.inRuntime && DETECTOR.read(t, original, slot, side, site)) {
          Races.field(t, record, f, site, false);
        }
      } else if (offsets.sync(f.ordinal()) >= 0) {
        U.putReference(clone, offsets.sync(f.ordinal()), null);
      }
    }
  }

  private static void reset(Object clone, long slot) {
    if (DETECTOR.layout() == ShadowLayout.REFERENCE) {
      U.putReference(clone, Slot.writeOffset(slot), null);
    } else {
      U.putLong(clone, Slot.writeOffset(slot), 0);
      U.putLong(clone, Slot.readOffset(slot), 0);
    }
  }

  // ---- fields that are or may be volatile -------------------------------------------------------

  @ForceInline
  public static void afterReadField(Object target, int site) {
    if (Sites.slot(site) != Slot.UNTRACKED) {
      afterReadField(target, site, thread());
    }
  }

  /** The same, with the thread's state at hand. */
  @ForceInline
  public static void afterReadField(Object target, int site, ThreadState t) {
    long slot = Sites.slot(site);
    if (!ON && !ORDER || target == null || slot == Slot.UNTRACKED) {
      return;
    }
    if (slot <= 0) {
      VolatileHooks.afterRead(t, target, site);
    } else if (WORDS) {
      long written = U.getLong(target, Slot.writeOffset(slot));
      readField(target, written, U.getLong(target, Slot.readOffset(slot)), t, site);
    } else if (ON) {
      checkRead(target, t, site);
    }
  }

  @ForceInline
  public static void beforeWriteField(Object target, int site) {
    beforeWriteField(target, site, thread());
  }

  /** The same, with the thread's state at hand. */
  @ForceInline
  public static void beforeWriteField(Object target, int site, ThreadState t) {
    long slot = Sites.slot(site);
    if (!ON && !ORDER || target == null || slot == Slot.UNTRACKED) {
      return;
    }
    if (slot <= 0) {
      VolatileHooks.beforeWriteOrBind(t, target, site);
    } else if (ON
        && !(WORDS
            && isRedundantWrite(target, U.getLong(target, Slot.writeOffset(slot)), t, site))) {
      checkWrite(target, t, site, Moment.BEFORE_WRITE);
    }
  }

  /** Before a static write: a volatile one publishes. */
  @ForceInline
  public static void beforeWriteStatic(int site) {
    if (Sites.slot(site) <= 0) {
      VolatileHooks.beforeWriteStatic(site);
    }
  }

  /**
   * After the instruction, when the class is initialized: acquires that, then checks the access,
   * which must not be checked before the acquire.
   */
  @ForceInline
  public static void afterReadStatic(int site) {
    afterReadStatic(site, thread());
  }

  /** The same, with the thread's state at hand. */
  @ForceInline
  public static void afterReadStatic(int site, ThreadState t) {
    if ((ON || ORDER) && !isRedundantStatic(t, site)) {
      VolatileHooks.afterStatic(site, false);
    }
  }

  /** Whether a read of a static field neither orders anything nor changes a shadow. */
  @ForceInline
  private static boolean isRedundantStatic(ThreadState t, int site) {
    int used = Sites.usedClass(site);
    if (used == 0 || used != Sites.NO_CLASS && !SyncHooks.hasUsed(t, used)) {
      return false;
    }
    long slot = Sites.slot(site);
    if (slot <= 0) {
      return slot == Slot.UNTRACKED;
    }
    TableShadow statics = WORDS ? Sites.statics(site) : null;
    return statics != null && DETECTOR.isRedundantRead(t, statics, Slot.ordinal(slot));
  }

  /** As {@link #afterReadStatic}, for a write. */
  public static void afterWriteStatic(int site) {
    VolatileHooks.afterStatic(site, true);
  }
}
