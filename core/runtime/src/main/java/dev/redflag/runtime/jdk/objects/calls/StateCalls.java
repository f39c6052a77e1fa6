package dev.redflag.runtime.jdk.objects.calls;

import static dev.redflag.runtime.detector.InstalledFastPath.FAST_PATH;
import static dev.redflag.runtime.jdk.objects.locations.StateChecks.OPEN;

import dev.redflag.runtime.jdk.objects.StateAccess;
import dev.redflag.runtime.jdk.objects.StateKind;
import dev.redflag.runtime.jdk.objects.StatePart;
import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.jdk.objects.buffers.BufferElements;
import dev.redflag.runtime.jdk.objects.effects.CallEffect;
import dev.redflag.runtime.jdk.objects.effects.ProgramOverrides;
import dev.redflag.runtime.jdk.objects.effects.SiteEffects;
import dev.redflag.runtime.jdk.objects.effects.StateEffect;
import dev.redflag.runtime.jdk.objects.locations.CoarseStates;
import dev.redflag.runtime.jdk.objects.locations.StateChecks;
import dev.redflag.runtime.lone.LoneThread;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.LateTracking;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The hook that runs before a call on a non-thread-safe JDK object. It finds the effect of the
 * call, and dispatches on the kind of the receiver.
 */
@NullMarked
public final class StateCalls {
  private StateCalls() {}

  /**
   * Runs before a call that may read or write a state.
   *
   * @param index the first argument, or -1
   */
  public static void call(@Nullable Object receiver, int index, int number, int site) {
    if (StateChecks.ON && receiver != null && site != 0 && !needsNoCheck(receiver, number, site)) {
      callSlow(receiver, index, number, site);
    }
  }

  /**
   * Runs before a call that may read or write a state, in a method that has the thread's state.
   *
   * @param index the first argument, or -1
   */
  @ForceInline
  public static void call(
      @Nullable Object receiver, int index, int number, int site, ThreadState t) {
    if (StateChecks.ON
        && receiver != null
        && site != 0
        && !isRedundant(receiver, index, number, site, t)) {
      callSlow(receiver, index, number, site, t);
    }
  }

  /**
   * The fast path. Returns true if the call matches the site's first effect, and either accesses no
   * state or is a redundant read. For an element, the element's shadow is enough: the call that
   * accessed it in the current epoch has also read the structure.
   */
  @ForceInline
  private static boolean isRedundant(
      Object receiver, int index, int number, int site, ThreadState t) {
    CallEffect call = StateChecks.WORDS ? SiteEffects.first(site) : null;
    if (call == null || !call.isOf(receiver.getClass(), number)) {
      return false;
    }
    if (call.skippable() && t.ignoresHistory()) {
      return true;
    }
    if (!call.inPlace()) {
      return call.way() == CallEffect.Way.NONE;
    }
    Object owner = call.through() < 0 ? receiver : Memory.U.getReference(receiver, call.through());
    TableShadow shadow = t.arrays.cached(owner);
    int location = call.ofElement() ? index : 0;
    return shadow != null && FAST_PATH.isRedundantRead(t, shadow, location);
  }

  /** Returns true if the call matches the site's first effect, and needs no check. */
  @ForceInline
  private static boolean needsNoCheck(Object receiver, int number, int site) {
    CallEffect call = SiteEffects.first(site);
    return call != null
        && call.isOf(receiver.getClass(), number)
        && (call.way() == CallEffect.Way.NONE || (call.skippable() && LoneThread.skipsAll()));
  }

  @DontInline
  private static void callSlow(Object receiver, int index, int number, int site) {
    check(Threads.current(), receiver, index, number, site);
  }

  @DontInline
  private static void callSlow(Object receiver, int index, int number, int site, ThreadState t) {
    check(t, receiver, index, number, site);
  }

  private static void check(ThreadState t, Object receiver, int index, int number, int site) {
    CallEffect call = SiteEffects.cached(receiver, number, site);
    if (call == null) {
      call = SiteEffects.find(t, receiver, number, site);
    }
    if (call.way() == CallEffect.Way.NONE
        || t.inRuntime
        || (call.skippable() && t.ignoresHistory())) {
      return;
    }
    try {
      if (call.mayBeCoarse()) {
        CoarseStates.before(t, receiver, index, number, site);
      }
      if (call.way() == CallEffect.Way.OTHER) {
        dispatch(t, receiver, call.effect(), index, number & ~StateTable.EXACT, site);
      } else {
        checkOwner(t, receiver, call, index, site);
      }
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }

  /** The most frequent case: an unconditional access to the receiver's own state. */
  private static void checkOwner(ThreadState t, Object o, CallEffect call, int index, int site) {
    String name = call.effect().reported();

    StateChecks.checkStructure(t, o, name, call.way() == CallEffect.Way.WRITE, site);
    if (call.ofElement() && index >= 0 && index < Memory.U.getInt(o, call.size())) {
      Object array = Memory.U.getReference(o, call.through());
      boolean write = call.way() == CallEffect.Way.WRITE_ELEMENT;
      StateChecks.checkElements(t, array, name, write, index, index + 1, site);
    }
  }

  /** Checks the accesses that are known before the call, for any kind of receiver. */
  @DontInline
  static void dispatch(
      ThreadState t, Object receiver, StateEffect effect, int index, int number, int site) {
    switch (effect.kind()) {
      case OWNER, ARRAY -> checkPart(t, receiver, effect, index, site);
      case BUFFER -> {
        checkPart(t, receiver, effect, index, site);
        if (effect.access().part() == StatePart.ELEMENT) {
          BufferElements.at(t, receiver, effect, index, StateTable.method(number).name(), site);
        }
      }
      case VIEW -> {
        if (!ProgramOverrides.viewRunsProgram(receiver, effect, number)) {
          checkPart(t, receiver, effect, index, site);
        }
        if (effect.entry() >= 0) {
          t.jdk.recentIterators().addView(receiver);
        }
      }
      case ITERATOR -> IteratorCalls.before(t, receiver, effect, number, site);
      case ENTRY -> IteratorCalls.beforeEntryCall(t, receiver, effect, site);
      case WRAPPER ->
          call(ProgramOverrides.forwardingTarget(receiver, effect, number), index, number, site);
      case SYNCHRONIZED -> SynchronizedCalls.before(t, receiver, effect, number, site);
    }
  }

  /** Translates the part of the state that a method accesses into a range of elements. */
  private static void checkPart(ThreadState t, Object o, StateEffect effect, int index, int site) {
    if (effect.kind() == StateKind.OWNER && LateTracking.trySkip(t, o)) {
      return;
    }
    StateAccess access = effect.access();
    boolean write = access.write() && effect.isCertain();
    if (effect.flag() >= 0 && Memory.U.getBoolean(o, effect.flag()) != access.when()) {
      write = false;
    }
    switch (access.part()) {
      case NONE, LATER -> {}
      case STRUCTURE -> Views.accessStructure(t, o, effect, write, site);
      case VALUE -> Views.readStructure(t, o, effect, site); // the key is not known here
      case ELEMENT -> Views.accessElements(t, o, effect, write, index, index + 1, site);
      case FIRST -> Views.accessElements(t, o, effect, write, 0, 1, site);
      case LAST -> Views.accessElements(t, o, effect, write, Views.LAST, 0, site);
      case EACH -> Views.accessElements(t, o, effect, write, 0, OPEN, site);
    }
  }
}
