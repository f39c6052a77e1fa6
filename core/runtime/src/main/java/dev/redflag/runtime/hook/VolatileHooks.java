package dev.redflag.runtime.hook;

import static dev.redflag.runtime.detector.InstalledFastPath.FAST_PATH;

import dev.redflag.runtime.detector.Capability;
import dev.redflag.runtime.detector.Detector;
import dev.redflag.runtime.detector.Detectors;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.shadow.ShadowRoom;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.site.Binding;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.SiteBindings;
import dev.redflag.runtime.sync.EdgeKind;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.sync.SyncTable;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/**
 * Accesses to volatile fields (JLS 17.4.4).
 *
 * <p>A writer publishes its clock and then writes; a reader reads and then acquires. So a reader of
 * the new value is always ordered after the writer, and a reader whose acquire came before the
 * publication is not. A read that overlaps the write, from its publication to the store, cannot
 * tell which value it saw: it is ordered. No lock is held while the program's store stands between,
 * so that nothing can block it.
 *
 * <p>An atomic update, whose success is known only after it, is different: its hooks hold the
 * field's short lock around the operation and publish before they give it back; a reader waits for
 * that.
 */
public final class VolatileHooks {
  private static final Detector DETECTOR = Detectors.installed();
  private static final boolean ON =
      DETECTOR != null && (DETECTOR.has(Capability.SYNCHRONIZATION) || AccessChecks.isOn());

  static final boolean EDGES = DETECTOR != null && DETECTOR.has(Capability.VOLATILE_EDGES);

  private VolatileHooks() {}

  /**
   * After a read of a field that is volatile, has no members, or was not bound when the hook
   * looked.
   */
  @DontInline
  static void afterRead(ThreadState t, Object target, int site) {
    try {
      if (t.inRuntime) {
        return;
      }
      Binding b = SiteBindings.binding(site, target);
      if (b != null && b.slot == Slot.VOLATILE) {
        SyncObject sync = find(target, b);
        acquire(t, sync);
        FieldUses.onVolatileAccess(t, b, sync);
        if (VolatileChecks.isChecked(b)) {
          VolatileChecks.check(t, b, target, site, false);
        }
      } else {
        FieldHooks.readField(target, site);
      }
    } catch (Throwable error) {
      Faults.caughtOrdering(error);
    }
  }

  /** Returns true if an access to a volatile field has nothing to acquire, release or check. */
  @ForceInline
  static boolean isRedundant(ThreadState t, Object target, int site, boolean write) {
    if (!EDGES) {
      return true;
    }
    long offset = SiteBindings.syncOffset(site);
    Binding b = SiteBindings.bound(site);
    if (offset <= 0 || b == null || VolatileChecks.isChecked(b)) {
      return false;
    }
    SyncObject sync = (SyncObject) Memory.U.getReferenceAcquire(target, offset);
    if (sync == null) {
      return !write;
    }
    return write ? FAST_PATH.isRedundantRelease(t, sync) : FAST_PATH.isRedundantAcquire(t, sync);
  }

  /** Acquires after a read of a volatile field with an injected sync object. It checks nothing. */
  @ForceInline
  public static void acquireField(Object target, long syncOffset) {
    Object sync = Memory.U.getReferenceAcquire(target, syncOffset);
    if (sync != null && !FAST_PATH.isRedundantAcquire(Threads.current(), (SyncObject) sync)) {
      acquireUnchecked((SyncObject) sync);
    }
  }

  @DontInline
  private static void acquireUnchecked(SyncObject sync) {
    try {
      ThreadState t = Threads.current();
      if (!t.inRuntime) {
        acquire(t, sync);
      }
    } catch (Throwable error) {
      Faults.caughtOrdering(error);
    }
  }

  /**
   * Releases before a write of a volatile field with an injected sync object. It checks nothing.
   */
  @DontInline
  public static void releaseField(Object target, long syncOffset) {
    try {
      ThreadState t = Threads.current();
      if (EDGES && !t.inRuntime) {
        DETECTOR.release(t, get(target, syncOffset), EdgeKind.VOLATILE);
      }
    } catch (Throwable error) {
      Faults.caughtOrdering(error);
    }
  }

  static void acquire(ThreadState t, SyncObject sync) {
    if (sync != null) {
      if (sync.isLocked()) {
        sync.awaitUpdate();
      }
      DETECTOR.acquire(t, sync, EdgeKind.VOLATILE);
    }
  }

  /**
   * Before a write to a field that is volatile, has no members, or was not bound when the hook
   * looked.
   */
  @DontInline
  static void beforeWriteOrBind(ThreadState t, Object target, int site) {
    try {
      if (t.inRuntime) {
        return;
      }
      Binding b = SiteBindings.binding(site, target);
      if (b == null) {
        return;
      }
      if (b.slot == Slot.VOLATILE) {
        if (VolatileChecks.isChecked(b)) {
          VolatileChecks.check(t, b, target, site, true); // as what it releases
        }
        SyncObject sync = get(target, b);
        DETECTOR.release(t, sync, EdgeKind.VOLATILE);
        FieldUses.onVolatileAccess(t, b, sync);
      } else {
        FieldHooks.writeField(target, site);
      }
    } catch (Throwable error) {
      Faults.caughtOrdering(error);
    }
  }

  /** Before a write to a static field that may be volatile: that one publishes. */
  @DontInline
  static void beforeWriteStatic(int site) {
    if (!ON) {
      return;
    }
    try {
      ThreadState t = Threads.current();
      if (t.inRuntime) {
        return;
      }
      Binding b = SiteBindings.binding(site);
      if (b != null && b.staticSync != null) {
        if (VolatileChecks.isChecked(b)) {
          VolatileChecks.check(t, b, null, site, true);
        }
        DETECTOR.release(t, b.staticSync, EdgeKind.VOLATILE);
        FieldUses.onVolatileAccess(t, b, b.staticSync);
      }
    } catch (Throwable error) {
      Faults.caughtOrdering(error);
    }
  }

  /** After a static access: the class's initialization, the volatile edge, or the check. */
  @DontInline
  static void afterStatic(int site, boolean write) {
    if (!ON) {
      return;
    }
    try {
      ThreadState t = Threads.current();
      if (t.inRuntime) {
        return;
      }
      Binding b = SiteBindings.binding(site);
      if (b == null) {
        return;
      }
      ClassRecord declaring = b.declaring;
      if (declaring != null && declaring.needsInitialization()) {
        ClassInitHooks.classUsed(declaring.number);
      }
      if (b.slot > 0) {
        if (write) {
          StaticHooks.wroteStatic(site);
        } else {
          StaticHooks.readStatic(site);
        }
      } else if (b.staticSync != null && !write) {
        acquire(t, b.staticSync);
        FieldUses.onVolatileAccess(t, b, b.staticSync);
        if (VolatileChecks.isChecked(b)) {
          VolatileChecks.check(t, b, null, site, false);
        }
      }
    } catch (Throwable error) {
      Faults.caughtOrdering(error);
    }
  }

  /** The sync object of a volatile field, or null where nobody wrote it yet. */
  static SyncObject find(Object target, Binding b) {
    if (b.syncOffset >= 0) {
      return (SyncObject) Memory.U.getReferenceAcquire(target, b.syncOffset);
    }
    return SyncTable.VOLATILES.find(target);
  }

  /** The sync object of a volatile field, made now where there is none. */
  static SyncObject get(Object target, Binding b) {
    return b.syncOffset < 0 ? SyncTable.VOLATILES.get(target) : get(target, b.syncOffset);
  }

  private static SyncObject get(Object target, long syncOffset) {
    SyncObject found = (SyncObject) Memory.U.getReferenceAcquire(target, syncOffset);
    if (found != null) {
      return found;
    }
    SyncObject made = new SyncObject();
    if (ShadowRoom.isOrderGivenUp()) {
      return made;
    }
    Object there = Memory.U.compareAndExchangeReference(target, syncOffset, null, made);
    return there == null ? made : (SyncObject) there;
  }
}
