package dev.redflag.runtime.jdk.sync;

import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.detector.Capability;
import dev.redflag.runtime.detector.Detector;
import dev.redflag.runtime.detector.Detectors;
import dev.redflag.runtime.doubt.LooseStamps;
import dev.redflag.runtime.handle.HandleTarget;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.Sites;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.HeldReads;
import dev.redflag.runtime.thread.HeldReads.Read;
import dev.redflag.runtime.thread.Stamp;
import dev.redflag.runtime.thread.ThreadState;

/**
 * What becomes of the reads that were held back under a stamp of a {@code StampedLock}. A right
 * stamp has them checked against the writes before, and not remembered: a later writer takes no
 * notice of such readers. A wrong one has them dropped, and counted. Where the stamp is never
 * looked at they are plain reads.
 *
 * <p>A stamp is closed by the first look at it, or by the next stamp, unless a method keeps it for
 * another look; see docs/internals/decisions.md. Reads wait for all stamps that are open.
 *
 * <p>This can hide a race: of a read under one lock's stamp with a write that another lock guards,
 * where the write comes later. It does not make that race safe.
 */
public final class Stamps {
  private Stamps() {}

  /** From now on the thread's reads are held back under a stamp. */
  static void begin(ThreadState t, SyncObject lock, long stamp) {
    for (Stamp s = innermost(t); s != null; s = s.outer) {
      s.isOpen &= s.keeper != 0;
    }
    settle(t, true);
    t.jdk.looseStampEpoch = 0;
    HeldReads held = t.heldReads == null ? new HeldReads(t) : t.heldReads;
    held.open(lock, stamp);
    t.heldReads = held;
    t.passes = ThreadState.EMPTY;
  }

  /**
   * The method that has just got a stamp, at a site, keeps it until it says {@link #done}.
   *
   * @param confined whether it hands the stamp to nothing but the lock
   */
  public static void kept(ThreadState t, long stamp, boolean confined, int site) {
    Stamp s = innermost(t);
    if (s != null && s.value == stamp && s.keeper == 0) {
      s.keeper = site;
      s.isFollowed = confined;
    }
  }

  /** That method looks at it no more. One that may have been handed on waits for its first look. */
  public static void done(ThreadState t, int site) {
    if (innermost(t) == null || t.inRuntime) {
      return;
    }
    boolean outer =
        t.enterRuntime(); // a call chain that were taken here would not be that of a read
    try {
      for (Stamp s = innermost(t); s != null; s = s.outer) {
        if (s.keeper == site) {
          s.keeper = 0;
          s.isOpen &= !s.isFollowed;
          settle(t);
          return;
        }
      }
    } catch (Throwable error) {
      Faults.caught(error);
    } finally {
      t.inRuntime = outer;
    }
  }

  /** The lock was taken: what was read since the last look at its stamp was not validated. */
  static void taken(ThreadState t, SyncObject lock) {
    for (Stamp s = innermost(t); s != null; s = s.outer) {
      s.isOpen &= s.lock != lock;
    }
    settle(t);
  }

  /** Whether the thread reads under a stamp of a lock. */
  static boolean isOpen(ThreadState t, SyncObject lock) {
    for (Stamp s = innermost(t); s != null; s = s.outer) {
      if (s.isOpen && s.lock == lock) {
        return true;
      }
    }
    return false;
  }

  /** The stamp was looked at, and is right. */
  static void valid(ThreadState t, SyncObject lock) {
    for (Stamp s = innermost(t); s != null; s = s.outer) {
      if (s.isOpen && s.lock == lock) {
        if (s.keeper == 0 && !s.isFollowed) {
          t.jdk.looseStampEpoch = t.epoch;
        }
        s.isFollowed = true;
        s.validated = t.heldReads.size();
        s.isOpen = s.keeper != 0;
      }
    }
    settle(t);
  }

  /** The stamp was looked at, and is wrong. */
  static void invalid(ThreadState t, SyncObject lock) {
    if (isOpen(t, lock)) {
      for (Stamp s = innermost(t); s != null; s = s.outer) {
        if (s.lock == lock) {
          s.isOpen &= s.keeper != 0;
          s.isFollowed = true;
        }
      }
      HeldReads.countDropped(t.heldReads.size());
      goOn(t, t.heldReads);
    }
  }

  /** The thread ends: nobody is going to look at its stamps. */
  static void flush(ThreadState t) {
    for (Stamp s = innermost(t); s != null; s = s.outer) {
      s.isOpen = false;
    }
    settle(t);
  }

  private static Stamp innermost(ThreadState t) {
    return t == null || t.heldReads == null ? null : t.heldReads.innermost();
  }

  private static void settle(ThreadState t) {
    settle(t, false);
  }

  /**
   * Checks the reads, unless a stamp that is open has not been looked at since.
   *
   * @param early whether a stamp that is not followed may still be validated
   */
  private static void settle(ThreadState t, boolean early) {
    HeldReads held = t.heldReads;
    if (held == null) {
      return;
    }
    int validated = 0;
    boolean isFollowed = false;
    for (Stamp s = held.innermost(); s != null; s = s.outer) {
      if (s.isOpen && s.validated < held.size()) {
        return;
      }
      validated = Math.max(validated, s.validated);
      isFollowed |= s.isFollowed;
    }
    t.heldReads = null; // or they would be held again
    for (int i = 0; i < held.size(); i++) {
      Read read = held.read(i);
      if (isFollowed && read.epoch != t.epoch) {
        HeldReads.countDropped(1); // a release came since: a write may be ordered after it
      } else if (races(t, held, read, i < validated)) {
        if (!isFollowed && (early || read.epoch != t.epoch)) {
          t.prior.doubt = LooseStamps.DOUBT;
        }
        report(t, read);
      }
    }
    goOn(t, held);
  }

  private static void goOn(ThreadState t, HeldReads held) {
    t.heldReads = null;
    held.clear();
    t.heldReads = held.innermost() == null ? null : held;
    t.passes = ThreadState.EMPTY;
  }

  private static boolean races(ThreadState t, HeldReads held, Read r, boolean validated) {
    if (validated
        || r.epoch != t.epoch
        || !Detectors.installed().has(Capability.UNDOABLE_ACQUIRES)) {
      return check(t, held, r, validated);
    }
    // What the thread has acquired since the read does not order the read.
    VectorClock present = t.clock;
    t.clock = r.clock;
    try {
      return check(t, held, r, false);
    } finally {
      t.clock = present;
    }
  }

  private static boolean check(ThreadState t, HeldReads held, Read r, boolean validated) {
    Detector detector = Detectors.installed();
    if (r.isAtomic) {
      return validated
          ? detector.checkAtomicRead(t, r.base, r.slot, r.side, r.site, held)
          : detector.readAtomic(t, r.base, r.slot, r.side, r.site);
    }
    return validated
        ? detector.checkRead(t, r.base, r.slot, r.side, r.site, held)
        : detector.read(t, r.base, r.slot, r.side, r.site);
  }

  private static void report(ThreadState t, Read read) {
    Site site = Sites.site(read.site);
    boolean call = read.target == null && site != null && site.operation() != null;
    TableShadow shadow = read.side instanceof TableShadow table ? table : null;
    Object owner = shadow == null ? null : shadow.get();
    boolean before = t.inRuntime;
    t.inRuntime = false;
    t.reportsLate = true;
    try {
      if (read.target instanceof HandleTarget handled && handled.field != null) {
        Races.field(t, null, handled.field, read.site, false);
      } else if (read.target instanceof ClassRecord cloned) {
        Races.field(t, cloned, cloned.fields[Slot.ordinal(read.slot)], read.site, false);
      } else if (call && shadow != null && shadow.name() != null) {
        Races.state(t, shadow.name(), read.site, false);
      } else if (owner != null && owner.getClass().isArray()) {
        Races.element(t, owner, Slot.ordinal(read.slot), read.site, false);
      } else if (call) {
        Races.state(t, owner == null ? "an object" : owner.getClass().getName(), read.site, false);
      } else {
        Races.field(t, read.site, false);
      }
    } finally {
      t.reportsLate = false;
      t.inRuntime = before;
    }
  }
}
