package dev.redflag.runtime.hook;

import static dev.redflag.runtime.hook.AccessChecks.DETECTOR;
import static dev.redflag.runtime.hook.AccessChecks.ON;

import dev.redflag.runtime.config.ShadowLayout;
import dev.redflag.runtime.hot.HotSites;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.ClassRecords;
import dev.redflag.runtime.site.FieldRecord;
import dev.redflag.runtime.site.FieldSide;
import dev.redflag.runtime.site.MemberOffsets;
import dev.redflag.runtime.site.SideAccess;
import dev.redflag.runtime.thread.HeldReads;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import jdk.internal.vm.annotation.DontInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The hook of {@link Object#clone}, which copies the injected fields along with the program's. */
@NullMarked
public final class CloneHooks {
  private CloneHooks() {}

  /** Records a read of each field of the original, and resets the shadows of the clone. */
  @DontInline
  public static void cloned(@Nullable Object original, @Nullable Object clone, int site) {
    if (!ON || original == null || clone == null || original.getClass().isArray()) {
      return;
    }
    try {
      ThreadState t = Threads.current();
      HotSites.use(site);
      for (Class<?> c = original.getClass(); c != null; c = c.getSuperclass()) {
        ClassRecord record = ClassRecords.classRecord(c);
        if (record != null) {
          HeldReads held = t.heldReads;
          int heldBefore = held == null ? 0 : held.size();
          cloneFields(t, original, clone, c, record, site);
          if (held != null) {
            held.describe(heldBefore, record);
          }
        }
      }
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }

  private static void cloneFields(
      ThreadState t, Object original, Object clone, Class<?> c, ClassRecord record, int site) {
    MemberOffsets offsets = record.offsets(c);
    if (offsets.side >= 0) {
      Memory.U.putReference(clone, offsets.side, null);
    }
    FieldSide side = new FieldSide(original, offsets.side);
    for (FieldRecord f : record.fields) {
      long slot = offsets.slot(f.ordinal());
      if (slot > 0) {
        reset(clone, slot);
      }
      if (slot > 0 || slot == Slot.LAZY) {
        if (site != 0 && !t.inRuntime && checkRead(t, side, record, f, slot, site)) {
          Races.field(t, record, f, site, false);
        }
      } else if (offsets.sync(f.ordinal()) >= 0) {
        Memory.U.putReference(clone, offsets.sync(f.ordinal()), null);
      }
    }
  }

  private static boolean checkRead(
      ThreadState t, FieldSide side, ClassRecord record, FieldRecord f, long slot, int site) {
    return slot == Slot.LAZY
        ? DETECTOR.read(
            t, SideAccess.lazyWords(side, site, record), TableShadow.slot(f.ordinal()), side, site)
        : DETECTOR.read(t, SideAccess.owner(side), slot, side, site);
  }

  private static void reset(Object clone, long slot) {
    if (DETECTOR.layout() == ShadowLayout.REFERENCE) {
      Memory.U.putReference(clone, Slot.writeOffset(slot), null);
    } else {
      Memory.U.putLong(clone, Slot.writeOffset(slot), 0);
      Memory.U.putLong(clone, Slot.readOffset(slot), 0);
    }
  }
}
