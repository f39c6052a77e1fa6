package java.redflag;

import dev.redflag.runtime.handle.AccessModes;
import dev.redflag.runtime.hook.VolatileHooks;
import dev.redflag.runtime.jdk.arrays.LockedArrays;
import dev.redflag.runtime.mode.fast.ColdWrites;
import dev.redflag.runtime.mode.fast.HotClasses;
import dev.redflag.runtime.mode.fast.Retirement;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.site.SiteBindings;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Field;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.Hidden;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The hooks that retire in fast mode. Each public method stands in for the method of {@link Hook}
 * with the same signature, and calls it while the site is armed. All other hooks are called
 * directly, so synchronization is never skipped, except as {@link HotClasses} describes.
 *
 * <p>If a hook passes a value to the hook after the call, that value also says whether it ran.
 */
@NullMarked
public final class FastHook {
  /** If a real counter has this value, one check is lost. */
  private static final int SKIPPED = Integer.MIN_VALUE;

  private static final long SKIPPED_ON_MAP = Long.MIN_VALUE + 1;

  private FastHook() {}

  // ---- fields -----------------------------------------------------------------------------------

  /** Before a read of a plain field. */
  @Hidden
  @ForceInline
  public static void readField(@Nullable Object target, int site) {
    if (!Retirement.skips(site)) {
      checkRead(target, site);
    }
  }

  /** Before a write of a plain field. */
  @Hidden
  @ForceInline
  public static void writeField(@Nullable Object target, int site) {
    if (!Retirement.skips(site)) {
      checkWrite(target, site);
    }
  }

  /** After a read of a field that may be volatile. */
  @Hidden
  @ForceInline
  public static void afterReadField(@Nullable Object target, int site) {
    long slot = SiteBindings.slot(site);
    if (Slot.isPlain(slot)) {
      readField(target, site);
    } else if (target != null && onlySynchronizes(site)) {
      VolatileHooks.acquireField(target, SiteBindings.syncOffset(site));
    } else if (slot != Slot.UNTRACKED) {
      finishRead(target, site);
    }
  }

  /** Before a write of a field that may be volatile. */
  @Hidden
  @ForceInline
  public static void beforeWriteField(@Nullable Object target, int site) {
    long slot = SiteBindings.slot(site);
    if (Slot.isPlain(slot)) {
      writeField(target, site);
    } else if (target != null && onlySynchronizes(site)) {
      VolatileHooks.releaseField(target, SiteBindings.syncOffset(site));
    } else if (slot != Slot.UNTRACKED) {
      startWrite(target, site);
    }
  }

  /**
   * Returns whether a site accesses a volatile field, and is not checked against plain handles now.
   */
  @ForceInline
  private static boolean onlySynchronizes(int site) {
    return SiteBindings.syncOffset(site) > 0 && Retirement.skips(site);
  }

  @Hidden
  @DontInline
  private static void checkRead(@Nullable Object target, int site) {
    if (Retirement.spend(site) != 0) {
      Hook.readField(target, site);
    }
  }

  @Hidden
  @DontInline
  private static void checkWrite(@Nullable Object target, int site) {
    if (ColdWrites.admit(site)) {
      Hook.writeField(target, site);
    }
  }

  /** Handles a read that is volatile, or the first one at its site. */
  @Hidden
  @DontInline
  private static void finishRead(@Nullable Object target, int site) {
    Hook.afterReadField(target, site);
    if (SiteBindings.syncOffset(site) > 0) {
      Retirement.spend(site);
    }
  }

  /** Handles a write that is volatile, or the first one at its site, which may be a cold write. */
  @Hidden
  @DontInline
  private static void startWrite(@Nullable Object target, int site) {
    Hook.beforeWriteField(target, site);
    if (Slot.isPlain(SiteBindings.slot(site))) {
      ColdWrites.admit(site);
    } else if (SiteBindings.syncOffset(site) > 0) {
      Retirement.spend(site);
    }
  }

  // ---- static fields ----------------------------------------------------------------------------

  /** Before a read of a plain static field. */
  @Hidden
  @ForceInline
  public static void readStatic(int site) {
    if (!Retirement.skips(site)) {
      checkStaticRead(site);
    }
  }

  /** Before a write of a plain static field. */
  @Hidden
  @ForceInline
  public static void writeStatic(int site) {
    if (!Retirement.skips(site)) {
      checkStaticWrite(site);
    }
  }

  /** After a read of a static field that may be volatile, or whose class has an initializer. */
  @Hidden
  @ForceInline
  public static void afterReadStatic(int site) {
    if (onlyUsesClass(site)) {
      useClass(site);
    } else {
      finishStaticRead(site);
    }
  }

  /** After a write of a static field that may be volatile, or whose class has an initializer. */
  @Hidden
  @ForceInline
  public static void afterWriteStatic(int site) {
    if (onlyUsesClass(site)) {
      useClass(site);
    } else {
      finishStaticWrite(site);
    }
  }

  /** Returns whether a site is bound to a field that is not volatile and is not checked now. */
  @ForceInline
  private static boolean onlyUsesClass(int site) {
    long slot = SiteBindings.slot(site);
    return SiteBindings.usedClass(site) != 0
        && (slot == Slot.UNTRACKED || (slot > 0 && Retirement.skips(site)));
  }

  @Hidden
  @ForceInline
  private static void useClass(int site) {
    int used = SiteBindings.usedClass(site);
    if (used != SiteBindings.NO_CLASS) {
      classUsed(used);
    }
  }

  @Hidden
  @DontInline
  private static void finishStaticRead(int site) {
    Hook.afterReadStatic(site);
    if (SiteBindings.slot(site) > 0) {
      Retirement.spend(site);
    }
  }

  @Hidden
  @DontInline
  private static void finishStaticWrite(int site) {
    Hook.afterWriteStatic(site);
    if (SiteBindings.slot(site) > 0) {
      ColdWrites.admit(site);
    }
  }

  @Hidden
  @DontInline
  private static void checkStaticRead(int site) {
    if (Retirement.spend(site) != 0) {
      Hook.readStatic(site);
    }
  }

  @Hidden
  @DontInline
  private static void checkStaticWrite(int site) {
    if (ColdWrites.admit(site)) {
      Hook.writeStatic(site);
    }
  }

  /** At the start of a static method or constructor of a class that may have an initializer. */
  @Hidden
  @ForceInline
  public static void classUsed(int classNumber) {
    if (!HotClasses.isRetired(classNumber)) {
      Hook.classUsed(classNumber);
      HotClasses.count(classNumber);
    }
  }

  // ---- arrays -----------------------------------------------------------------------------------

  /** Before an array load. */
  @Hidden
  @ForceInline
  public static void readArray(@Nullable Object array, int index, int site) {
    if (!Retirement.skips(site)) {
      checkElementRead(array, index, site);
    }
  }

  /** Before an array store. */
  @Hidden
  @ForceInline
  public static void writeArray(@Nullable Object array, int index, int site) {
    if (!Retirement.skips(site)) {
      checkElementWrite(array, index, site);
    }
  }

  @Hidden
  @DontInline
  private static void checkElementRead(@Nullable Object array, int index, int site) {
    if (Retirement.spend(site) != 0) {
      Hook.readArray(array, index, site);
    }
  }

  @Hidden
  @DontInline
  private static void checkElementWrite(@Nullable Object array, int index, int site) {
    if (Retirement.spend(site) != 0) {
      Hook.writeArray(array, index, site);
    }
  }

  /** At a JDK call that accesses a range. A receiver that takes a lock also synchronizes. */
  @Hidden
  @ForceInline
  public static void elements(
      @Nullable Object receiver, Object array, int a, int b, int effect, int site) {
    if (Retirement.admits(site) || (receiver != null && LockedArrays.isLocking(receiver))) {
      Hook.elements(receiver, array, a, b, effect, site);
    }
  }

  /** After a call that compared ranges of two arrays. */
  @Hidden
  @ForceInline
  public static void compared(
      Object one,
      int fromOne,
      int toOne,
      Object other,
      int fromOther,
      int toOther,
      int result,
      int how,
      int site) {
    if (Retirement.admits(site)) {
      Hook.compared(one, fromOne, toOne, other, fromOther, toOther, result, how, site);
    }
  }

  /** After a call that may have filled an array. */
  @Hidden
  @ForceInline
  public static void shown(
      @Nullable Object receiver, Object array, Object result, int effect, int site) {
    if (Retirement.admits(site) || (receiver != null && LockedArrays.isLocking(receiver))) {
      Hook.shown(receiver, array, result, effect, site);
    }
  }

  /** After a binary search. */
  @Hidden
  @ForceInline
  public static void searched(Object array, int from, int to, int result, int site) {
    if (Retirement.admits(site)) {
      Hook.searched(array, from, to, result, site);
    }
  }

  /** Before a call that moves array elements. The hook after it ignores null. */
  @Hidden
  @ForceInline
  public static @Nullable Object changing(Object array, int from, int to, int site) {
    return Retirement.admits(site) ? Hook.changing(array, from, to, site) : null;
  }

  /** Before an array is cloned. */
  @Hidden
  @ForceInline
  public static void readWholeArray(Object array, int site) {
    if (Retirement.admits(site)) {
      Hook.readWholeArray(array, site);
    }
  }

  /** After an object was cloned. The clone's shadows are reset in any case. */
  @Hidden
  @ForceInline
  public static void cloned(Object original, Object clone, int site) {
    Hook.cloned(original, clone, Retirement.admits(site) ? site : 0);
  }

  /** After a call of {@code clone()} on an object of any class. */
  @Hidden
  @ForceInline
  public static void clonedByCall(Object original, Object clone, int site) {
    Hook.clonedByCall(original, clone, Retirement.admits(site) ? site : 0);
  }

  // ---- non-thread-safe JDK objects --------------------------------------------------------------

  /** Before a call on a JDK object. */
  @Hidden
  @ForceInline
  public static void stateCall(Object receiver, int method, int site) {
    if (Retirement.admits(site)) {
      Hook.stateCall(receiver, method, site);
    }
  }

  /** Before a call on a JDK object with an index. */
  @Hidden
  @ForceInline
  public static void stateCall(Object receiver, int index, int method, int site) {
    if (Retirement.admits(site)) {
      Hook.stateCall(receiver, index, method, site);
    }
  }

  /** After a call whose accesses depend on its primitive result. */
  @Hidden
  @ForceInline
  public static void stateAfter(
      Object receiver, Object argument, int result, int method, int site) {
    if (Retirement.continues(site)) {
      Hook.stateAfter(receiver, argument, result, method, site);
    }
  }

  /** After a call whose accesses depend on whether it returned null. */
  @Hidden
  @ForceInline
  public static void stateAfter(Object receiver, Object result, int method, int site) {
    if (Retirement.continues(site)) {
      Hook.stateAfter(receiver, result, method, site);
    }
  }

  /** After {@code Objects.equals} on a JDK object. */
  @Hidden
  @ForceInline
  public static void stateCompared(
      Object receiver, Object argument, int result, int method, int site) {
    if (Retirement.admits(site)) {
      Hook.stateCompared(receiver, argument, result, method, site);
    }
  }

  /** After a call that writes unless it throws. */
  @Hidden
  @ForceInline
  public static void stateReturned(Object receiver, int method, int site) {
    if (Retirement.continues(site)) {
      Hook.stateReturned(receiver, method, site);
    }
  }

  /** Before a call whose accesses show in a counter of the receiver. */
  @Hidden
  @ForceInline
  public static int stateCount(Object receiver, int method, int site) {
    return Retirement.admits(site) ? Hook.stateCount(receiver, method, site) : SKIPPED;
  }

  /** After a call whose accesses show in a counter of the receiver. */
  @Hidden
  @ForceInline
  public static void stateGrown(Object receiver, Object result, int count, int method, int site) {
    if (count != SKIPPED) {
      Hook.stateGrown(receiver, result, count, method, site);
    }
  }

  /** Before a call that moves the elements of a list. The hook after it ignores null. */
  @Hidden
  @ForceInline
  public static @Nullable Object stateChanging(Object receiver, int method, int site) {
    return Retirement.admits(site) ? Hook.stateChanging(receiver, method, site) : null;
  }

  /** Before a call that runs a callback, or may change its receiver and then throw. */
  @Hidden
  @ForceInline
  public static int stateTrying(
      Object receiver, Object operand, boolean hasCallback, int method, int site, int body) {
    return Retirement.continues(site)
        ? Hook.stateTrying(receiver, operand, hasCallback, method, site, body)
        : -1;
  }

  /** Before the terminal operation of a stream. */
  @Hidden
  @ForceInline
  public static int streamTrying(Object stream, boolean some, int site, int body) {
    return Retirement.admits(site) ? Hook.streamTrying(stream, some, site, body) : -1;
  }

  /** Before a call that accesses a range of a buffer. */
  @Hidden
  @ForceInline
  public static void bufferRange(
      Object buffer, int index, Object other, int offset, int length, int how, int site) {
    if (Retirement.admits(site)) {
      Hook.bufferRange(buffer, index, other, offset, length, how, site);
    }
  }

  /** Before a call that traverses a stream. */
  @Hidden
  @ForceInline
  public static void streamed(Object stream, boolean some, int site) {
    if (Retirement.admits(site)) {
      Hook.streamed(stream, some, site);
    }
  }

  /** Before a call on a map with a key. */
  @Hidden
  @ForceInline
  public static void stateValue(Object receiver, Object key, int method, int site) {
    if (Retirement.admits(site)) {
      Hook.stateValue(receiver, key, method, site);
    }
  }

  /** Before a call on a map whose accesses depend on its outcome. */
  @Hidden
  @ForceInline
  public static long stateValueCount(Object receiver, Object key, int method, int site) {
    return Retirement.admits(site)
        ? Hook.stateValueCount(receiver, key, method, site)
        : SKIPPED_ON_MAP;
  }

  /** After a call on a map whose accesses depend on its outcome. */
  @Hidden
  @ForceInline
  public static void stateValueReturned(
      Object receiver,
      Object key,
      Object result,
      int primitiveResult,
      long before,
      int method,
      int site) {
    if (before != SKIPPED_ON_MAP) {
      Hook.stateValueReturned(receiver, key, result, primitiveResult, before, method, site);
    }
  }

  /** After a call whose accesses to an argument depend on its result. It may be the only hook. */
  @Hidden
  @ForceInline
  public static void stateLooked(Object by, Object argument, int result, int method, int site) {
    if (Retirement.admits(site)) {
      Hook.stateLooked(by, argument, result, method, site);
    }
  }

  /** Before a call that may access its arguments. Returns 0 if they are not checked. */
  @Hidden
  @ForceInline
  public static int stateArguments(Object receiver, int method, int site) {
    return Retirement.admits(site) ? Hook.stateArguments(receiver, method, site) : 0;
  }

  // ---- handles ----------------------------------------------------------------------------------

  /** Before an access through a handle. */
  @Hidden
  @ForceInline
  public static void beforeHandle(Object handle, Object target, long index, int mode, int site) {
    if (!hasFixedMode(handle, target) || !Retirement.skips(site)) {
      Hook.beforeHandle(handle, target, index, mode, site);
    } else if (!AccessModes.isPlain(mode)) {
      Hook.beforeHandle(handle, target, index, mode | AccessModes.UNCHECKED, site);
    }
  }

  /** After an access through a handle. */
  @Hidden
  @ForceInline
  public static void afterHandle(
      boolean wrote, Object handle, Object target, long index, int mode, int site) {
    if (!hasFixedMode(handle, target) || Retirement.admits(site)) {
      Hook.afterHandle(wrote, handle, target, index, mode, site);
    } else if (!AccessModes.isPlain(mode)) {
      Hook.afterHandle(wrote, handle, target, index, mode | AccessModes.UNCHECKED, site);
    }
  }

  /**
   * Returns whether the mode of the call says how an access synchronizes. The mode of a reflective
   * access or a method handle depends on its field, and a static access also acquires the
   * initialization of its class.
   */
  @ForceInline
  private static boolean hasFixedMode(@Nullable Object handle, @Nullable Object target) {
    return target != null
        && !(target instanceof Class || handle instanceof Field || handle instanceof MethodHandle);
  }
}
