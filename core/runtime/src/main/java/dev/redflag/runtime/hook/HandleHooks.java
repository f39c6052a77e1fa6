package dev.redflag.runtime.hook;

import dev.redflag.runtime.detector.Capability;
import dev.redflag.runtime.detector.Detector;
import dev.redflag.runtime.detector.Detectors;
import dev.redflag.runtime.handle.AccessModes;
import dev.redflag.runtime.handle.BoundHandles;
import dev.redflag.runtime.handle.BufferAddress;
import dev.redflag.runtime.handle.HandleTarget;
import dev.redflag.runtime.handle.HandleTargets;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.site.Binding;
import dev.redflag.runtime.sync.AddressCells;
import dev.redflag.runtime.sync.Cells;
import dev.redflag.runtime.sync.EdgeKind;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.SegmentAccess;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/**
 * Accesses by handle: {@code VarHandle} in all modes, getters and setters as {@code MethodHandle},
 * {@code Field}, {@code Unsafe}.
 *
 * <p>A plain access is checked as the instruction would be, when it is over. An atomic one orders
 * as its mode says: a write publishes before it; a read acquires after it; an update holds the
 * location's short lock around its one operation, and publishes under it if it wrote; so does a
 * write of a static field or by reflection. It is checked as well where the location is not
 * volatile, since a plain access may race with it; two atomic ones do not race.
 *
 * <p>An operation that throws leaves its lock to the thread's next one by handle, or to whoever
 * waits for it in vain. What is known to throw takes no lock.
 */
public final class HandleHooks {
  private static final Detector DETECTOR = Detectors.installed();
  private static final boolean ON =
      DETECTOR != null && (DETECTOR.has(Capability.SYNCHRONIZATION) || AccessChecks.isOn());

  private HandleHooks() {}

  /**
   * Before an access.
   *
   * @param handle the VarHandle, MethodHandle, Field or Unsafe
   * @param target the first coordinate, or null
   * @param index the second, or 0
   */
  @ForceInline
  public static void before(Object handle, Object target, long index, int mode, int site) {
    if (ON && handle != null && !onlyReads(mode) && !isUnordered(handle, target, mode)) {
      accessing(handle, target, index, mode, site);
    }
  }

  /**
   * Returns whether an access is certain to create no edge. The mode of a reflective access depends
   * on its field, and a static access acquires the initialization of its class.
   */
  @ForceInline
  private static boolean isUnordered(Object handle, Object target, int mode) {
    return AccessModes.isPlain(mode)
        && target != null
        && !(target instanceof Class || handle instanceof Field);
  }

  /** Whether an access has nothing to do before it is over. */
  @ForceInline
  private static boolean onlyReads(int mode) {
    return (mode & (AccessModes.READ | AccessModes.WRITE)) == AccessModes.READ;
  }

  @DontInline
  private static void accessing(Object handle, Object target, long index, int mode, int site) {
    ThreadState t = Threads.current();
    if (t.inRuntime) {
      return;
    }
    try {
      leave(t);
      HandleTarget place = place(t, handle, target, index, site);
      if (place != null && place.kind == HandleTarget.Kind.SEGMENT) {
        SegmentAccess access = SegmentAccess.of(t);
        int m = mode(handle, place, mode);
        access.pendingMode = AccessModes.isPlain(m) || onlyReads(m) ? 0 : m;
        access.pendingSite = site;
      } else if (place != null) {
        before(t, handle, place, target, index, mode(handle, place, mode), site);
      }
    } catch (Throwable error) {
      Faults.lostOrder(error);
    }
  }

  /** Called by the JDK just before it accesses the memory of a segment. */
  public static void segmentResolved(Object session, Object base, long offset, int width) {
    ThreadState t = Threads.current();
    if (!ON || t.inRuntime) {
      return;
    }
    try {
      SegmentAccess access = SegmentAccess.of(t);
      access.session = session;
      access.base = base;
      access.offset = offset;
      access.width = width;
      int mode = access.pendingMode;
      if (mode != 0) {
        access.pendingMode = 0;
        mode |= width << AccessModes.WIDTH_SHIFT;
        before(t, access, HandleTarget.ofMemory(base), base, offset, mode, access.pendingSite);
      }
    } catch (Throwable error) {
      Faults.lostOrder(error);
    }
  }

  private static void afterSegment(ThreadState t, boolean wrote, int mode, int site) {
    SegmentAccess access = SegmentAccess.of(t);
    Object session = access.session;
    Object base = access.base;
    access.session = null;
    access.base = null;
    if (session == null) {
      return;
    }
    if (base != null || !AccessModes.isPlain(mode)) {
      int sized = mode | access.width << AccessModes.WIDTH_SHIFT;
      after(t, wrote, access, HandleTarget.ofMemory(base), base, access.offset, sized, site);
    } else if (AccessChecks.isOn() && (mode & AccessModes.UNCHECKED) == 0) {
      NativeSegmentChecks.check(t, session, access.offset, access.width, !onlyReads(mode), site);
    }
  }

  /** The locations of an access; null where it is not {@linkplain #isFit fit}. */
  private static HandleTarget place(
      ThreadState t, Object handle, Object target, long index, int site) {
    HandleTarget bound = BoundHandles.find(site, handle, target, index);
    return bound != null ? bound : bind(t, handle, target, index, site);
  }

  private static HandleTarget bind(
      ThreadState t, Object handle, Object target, long index, int site) {
    boolean outer = t.enterRuntime();
    try {
      HandleTarget place = HandleTargets.of(handle, target, index);
      if (!isFit(place, target, index)) {
        return null;
      }
      if (place.kind == HandleTarget.Kind.INSTANCE) {
        BoundHandles.keep(site, handle, target, index, place);
      }
      return place;
    } finally {
      t.inRuntime = outer;
    }
  }

  private static void before(
      ThreadState t,
      Object handle,
      HandleTarget place,
      Object target,
      long index,
      int mode,
      int site) {
    boolean read = (mode & AccessModes.READ) != 0;
    boolean write = (mode & AccessModes.WRITE) != 0;
    if (isCheckedAfter(handle, place, target, mode)) {
      if (write && (read || (mode & AccessModes.RELEASE) != 0)) {
        SyncObject sync = sync(place, target, index, true);
        if (sync != null) {
          sync.lock();
          t.writing = sync;
          t.writingByHandle = true;
        }
      }
      return; // checked when it is known what it did
    }
    HandleChecks.check(
        t, place, target, index, mode, write, site); // before it releases: as what it releases
    release(t, place, target, index, mode);
  }

  /** A write that releases does so. */
  private static void release(
      ThreadState t, HandleTarget place, Object target, long index, int mode) {
    if ((mode & AccessModes.WRITE) != 0 && (mode & AccessModes.RELEASE) != 0) {
      SyncObject sync = sync(place, target, index, true);
      if (sync != null) {
        DETECTOR.release(t, sync, EdgeKind.VOLATILE);
      }
    }
  }

  /**
   * Whether an access is checked when it is over, and then has not thrown: all but the simple
   * writes that release, which need no lock if they are checked before. Those of a static field,
   * whose class may not be initialized before, by reflection, and of a reference, which may be
   * refused for its type, are checked and released after, too, under the lock that updates have.
   */
  private static boolean isCheckedAfter(
      Object handle, HandleTarget place, Object target, int mode) {
    return place.kind == HandleTarget.Kind.STATIC
        || handle instanceof Field
        || (mode & AccessModes.RELEASE) == 0
        || (mode & AccessModes.READ) != 0
        || (handle instanceof VarHandle || handle instanceof MethodHandle)
            && isReference(place, target);
  }

  private static boolean isReference(HandleTarget place, Object target) {
    return switch (place.kind) {
      case INSTANCE -> place.field.field.descriptor().length() > 1;
      case ELEMENT -> !target.getClass().getComponentType().isPrimitive();
      case STATIC, OFFSET, BYTES, BUFFER, ADDRESS, SEGMENT, UNKNOWN -> false;
    };
  }

  /** What an access does: a {@code Field} has the order of its field. */
  private static int mode(Object handle, HandleTarget place, int mode) {
    if (mode == AccessModes.OF_HANDLE) {
      return place.mode;
    }
    if (handle instanceof Field && place.field.slot == Slot.VOLATILE) {
      return mode
          | AccessModes.ATOMIC
          | (mode == AccessModes.READ ? AccessModes.ACQUIRE : AccessModes.RELEASE);
    }
    return mode;
  }

  /**
   * After an access that did not throw.
   *
   * @param wrote whether an access that writes has written
   */
  @ForceInline
  public static void after(
      boolean wrote, Object handle, Object target, long index, int mode, int site) {
    if (ON
        && handle != null
        && !((mode & AccessModes.UNCHECKED) != 0 && isUnordered(handle, target, mode))
        && !(AccessChecks.EPOCHS
            && isPlainRead(mode)
            && isRedundantRead(handle, target, index, site))) {
      accessed(wrote, handle, target, index, mode, site);
    }
  }

  @ForceInline
  private static boolean isPlainRead(int mode) {
    return (mode & (1 << AccessModes.WIDTH_SHIFT) - 1) == AccessModes.READ;
  }

  /**
   * Whether a plain read is of a field that the thread has accessed plainly in its present epoch.
   */
  @DontInline
  private static boolean isRedundantRead(Object handle, Object target, long index, int site) {
    HandleTarget place = BoundHandles.find(site, handle, target, index);
    ThreadState t = Threads.current();
    if (place == null || t.writing != null) {
      return false;
    }
    long slot = place.field.slot;
    if (slot > 0) {
      return t.hasRead(
          Memory.U.getLong(target, Slot.writeOffset(slot)),
          Memory.U.getLong(target, Slot.readOffset(slot)));
    }
    return slot == Slot.VOLATILE
        && !(handle instanceof Field) // which reads it as a volatile
        && VolatileChecks.isRedundantRead(t, place.field, target);
  }

  @DontInline
  private static void accessed(
      boolean wrote, Object handle, Object target, long index, int mode, int site) {
    ThreadState t = Threads.current();
    if (t.inRuntime) {
      return;
    }
    try {
      if (onlyReads(mode)) {
        leave(t);
      }
      HandleTarget place = place(t, handle, target, index, site);
      if (place != null) {
        int m = mode(handle, place, mode);
        boolean changed = wrote || (m & AccessModes.COMPARES) == 0;
        if (place.kind == HandleTarget.Kind.SEGMENT) {
          afterSegment(t, changed, m, site);
        } else {
          after(t, changed, handle, place, target, index, m, site);
        }
      }
    } catch (Throwable error) {
      Faults.lostOrder(error);
    } finally {
      leave(t);
    }
  }

  private static void after(
      ThreadState t,
      boolean wrote,
      Object handle,
      HandleTarget place,
      Object target,
      long index,
      int mode,
      int site) {
    boolean read = (mode & AccessModes.READ) != 0;
    boolean write = (mode & AccessModes.WRITE) != 0;
    SyncObject locked = t.writing;
    if (place.kind == HandleTarget.Kind.STATIC
        && place.field.declaring != null
        && place.field.declaring.needsInitialization()) {
      ClassInitHooks.classUsed(place.field.declaring.number);
    }
    if (read && (mode & AccessModes.ACQUIRE) != 0) {
      if (locked != null) {
        DETECTOR.acquire(t, locked, EdgeKind.VOLATILE);
      } else {
        VolatileHooks.acquire(t, sync(place, target, index, false));
      }
    }
    if (isCheckedAfter(handle, place, target, mode)) {
      HandleChecks.check(t, place, target, index, mode, write && wrote, site);
      if (!wrote) {
        return;
      }
      if (locked == null) { // or taken from it by the initializer that it called
        release(t, place, target, index, mode);
      } else if ((mode & AccessModes.RELEASE) != 0) {
        DETECTOR.release(t, locked, EdgeKind.VOLATILE);
      }
    }
  }

  /** Notes what a method handle accesses that was made of a VarHandle for one access mode. */
  public static void adapted(Object made, Object handle, Object mode) {
    ThreadState t = Threads.current();
    if (!ON || t.inRuntime) {
      return;
    }
    boolean outer = t.enterRuntime();
    try {
      String name = ((VarHandle.AccessMode) mode).methodName();
      HandleTargets.adapted((MethodHandle) made, (VarHandle) handle, AccessModes.of(name));
    } catch (Throwable error) {
      Faults.lostOrder(error);
    } finally {
      t.inRuntime = outer;
    }
  }

  /**
   * Notes that a field may be accessed by a handle from now on.
   *
   * @param handle the VarHandle, or the Field whose offset is asked for
   */
  public static void made(Object handle) {
    ThreadState t = Threads.current();
    if (!HandleChecks.SEPARATES_ATOMICS || t.inRuntime || handle == null) {
      return;
    }
    boolean outer = t.enterRuntime();
    try {
      HandleTarget place = HandleTargets.of(handle, null, 0);
      if (place.field != null) {
        VolatileChecks.begin(place.field);
      }
    } catch (Throwable error) {
      Faults.lostOrder(error);
    } finally {
      t.inRuntime = outer;
    }
  }

  /** Gives back the lock of an update. */
  static void leave(ThreadState t) {
    SyncObject locked = t.writing;
    if (locked != null) {
      t.writingByHandle = false;
      t.writing = null;
      locked.unlock();
    }
  }

  /** Whether the place is known, and the access does not throw for want of a fitting target. */
  private static boolean isFit(HandleTarget place, Object target, long index) {
    return switch (place.kind) {
      case STATIC -> true;
      case INSTANCE -> {
        Class<?> owner = place.owner();
        yield owner != null && owner.isInstance(target);
      }
      case ELEMENT ->
          target != null
              && target.getClass().isArray()
              && index >= 0
              && index < java.lang.reflect.Array.getLength(target);
      case BYTES ->
          target instanceof byte[] array && index >= 0 && index <= array.length - place.bytes;
      case BUFFER -> BufferAddress.isBuffer(target) && index >= 0;
      case OFFSET, ADDRESS, SEGMENT -> true;
      case UNKNOWN -> false;
    };
  }

  /** The sync object of a location; null where nobody wrote it and {@code make} is false. */
  @DontInline
  public static SyncObject sync(HandleTarget place, Object target, long index, boolean make) {
    if (!VolatileHooks.EDGES) {
      return null;
    }
    switch (place.kind) {
      case INSTANCE -> {
        Binding b = place.field;
        if (b.field.isFinal()) {
          return null;
        }
        SyncObject sync =
            b.field.isVolatile()
                ? make ? VolatileHooks.get(target, b) : VolatileHooks.find(target, b)
                : cell(target, b.location, make);
        FieldUses.onVolatileAccess(Threads.current(), b, sync);
        return sync;
      }
      case STATIC -> {
        Binding b = place.field;
        if (b.field.isFinal()) {
          return null;
        }
        if (b.staticSync != null) {
          return b.staticSync;
        }
        Object owner = b.declaring != null ? b.declaring : place.owner();
        return owner == null ? null : cell(owner, b.location, make);
      }
      case ELEMENT, BYTES -> {
        return cell(target, index, make);
      }
      case OFFSET -> {
        return cell(target, HandleTargets.indexOf(target, index), make);
      }
      case BUFFER -> {
        Object memory = BufferAddress.memory(target);
        return memory instanceof byte[]
            ? cell(memory, BufferAddress.index(target, index), make)
            : AddressCells.of(BufferAddress.address(target, index), make);
      }
      case ADDRESS -> {
        return AddressCells.of(index, make);
      }
      case SEGMENT, UNKNOWN -> {
        return null;
      }
    }
    return null;
  }

  private static SyncObject cell(Object owner, long index, boolean make) {
    if (index < 0 || index > Integer.MAX_VALUE) {
      return null;
    }
    return make ? Cells.get(owner, (int) index) : Cells.find(owner, (int) index);
  }
}
