package dev.redflag.runtime.jdk.objects.calls;

import static dev.redflag.runtime.jdk.objects.locations.StateChecks.OPEN;

import dev.redflag.runtime.jdk.objects.StateKind;
import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.jdk.objects.effects.CallEffect;
import dev.redflag.runtime.jdk.objects.effects.ClassEffects;
import dev.redflag.runtime.jdk.objects.effects.ProgramOverrides;
import dev.redflag.runtime.jdk.objects.effects.SiteEffects;
import dev.redflag.runtime.jdk.objects.effects.StateEffect;
import dev.redflag.runtime.jdk.objects.locations.ElementSearch;
import dev.redflag.runtime.jdk.objects.locations.StateChecks;
import dev.redflag.runtime.jdk.objects.maps.MapValues;
import dev.redflag.runtime.lone.LoneThread;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks the accesses to a receiver that depend on the call's result. For example, {@code Set.add}
 * writes only if it returns true. The hook before the call has already checked the read of the
 * structure. {@link Outcome} lists the cases.
 */
@NullMarked
public final class ResultEffects {
  private ResultEffects() {}

  /** Runs after a call that writes if it returns normally, whatever its result is. */
  @ForceInline
  public static void afterReturn(@Nullable Object receiver, int number, int site) {
    if (StateChecks.ON && receiver != null && site != 0 && !isComplete(receiver, number, site)) {
      afterSlow(receiver, null, 1, number, site);
    }
  }

  /**
   * Runs after a call whose accesses depend on its result.
   *
   * @param argument the first argument, if the effect depends on it
   * @param result an {@code int} result; otherwise 0 for false or null, and 1 for anything else
   */
  @ForceInline
  public static void after(
      @Nullable Object receiver, @Nullable Object argument, int result, int number, int site) {
    if (StateChecks.ON && receiver != null && site != 0 && !isComplete(receiver, number, site)) {
      afterSlow(receiver, argument, result, number, site);
    }
  }

  /** Returns true if the call matches the site's first effect, which leaves nothing to check. */
  @ForceInline
  private static boolean isComplete(Object receiver, int number, int site) {
    CallEffect call = SiteEffects.first(site);
    return call != null && call.certain() && call.isOf(receiver.getClass(), number);
  }

  @DontInline
  static void afterSlow(
      Object receiver, @Nullable Object argument, int result, int number, int site) {
    if (LoneThread.skipsAll()) {
      return;
    }
    StateEffect effect = SiteEffects.effect(receiver, number, site);
    int method = number & ~StateTable.EXACT;
    if (effect.kind() == null) {
      if (argument == null || !ClassEffects.traitsOf(receiver).readsArgument(method)) {
        return;
      }
    } else if (effect.kind() == StateKind.WRAPPER) {
      Object inner = ProgramOverrides.forwardingTarget(receiver, effect, number);
      after(inner, argument, result, number, site);
      return;
    } else if (effect.isCertain()) {
      return;
    }
    ThreadState t = Threads.current();
    if (t.inRuntime) {
      return;
    }
    try {
      if (effect.kind() == null) {
        Comparisons.checkArgument(t, receiver, effect, argument, result != 0 ? OPEN : 0, site);
      } else {
        checkOutcome(t, receiver, effect, argument, result, method, site);
      }
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }

  @DontInline
  static void checkOutcome(
      ThreadState t,
      Object o,
      StateEffect effect,
      @Nullable Object argument,
      int result,
      int number,
      int site) {
    if (effect.kind() == StateKind.SYNCHRONIZED
        || ProgramOverrides.viewRunsProgram(o, effect, number)) {
      return;
    }
    if (effect.kind() == StateKind.ITERATOR) {
      IteratorCalls.after(t, o, effect, number, site);
      return;
    }
    boolean flagged =
        effect.flag() >= 0 && Memory.U.getBoolean(o, effect.flag()) == effect.access().when();
    switch (effect.access().outcome()) {
      case READ_ON, WRITTEN_ON, COMPACTED -> Views.writeStructure(t, o, effect, site);
      case RETURNED -> writeIf(effect.flag() < 0 || flagged, t, o, effect, site);
      case CHANGED, STORED -> writeIf(flagged || result != 0, t, o, effect, site);
      case ABSENT -> writeIf(flagged || result == 0, t, o, effect, site);
      case GROWN -> writeIf(flagged, t, o, effect, site);
      case FILLED -> writeIf(CollectionSizes.mayHaveEntries(t, argument), t, o, effect, site);
      case REMOVED -> RemovingCalls.afterReturn(t, o, effect, result != 0, site);
      case FOUND -> Views.readElements(t, o, effect, 0, result < 0 ? OPEN : result + 1, site);
      case FOUND_LAST -> Views.readElements(t, o, effect, Math.max(result, 0), OPEN, site);
      case MEMBER -> checkSearch(t, o, effect, argument, result != 0, site);
      case EQUAL -> Comparisons.checkBoth(t, o, effect, argument, result != 0 ? OPEN : 0, site);
      case ORDERED -> Comparisons.checkBoth(t, o, effect, argument, result == 0 ? OPEN : 1, site);
      case MISMATCHED ->
          Comparisons.checkBoth(t, o, effect, argument, result < 0 ? OPEN : result + 1, site);
      case REFUTED -> {
        if (result == 0) {
          Views.readElements(t, o, effect, 0, OPEN, site);
        }
      }
      case ALWAYS, MOVED, HANDED -> {} // see StateCalls, MovingCalls and ValueCalls
      case HELD, TAKEN_OUT, RETAINED, DISJOINT, SOUGHT, COPIED -> {} // see ArgumentEffects
    }
  }

  private static void writeIf(
      boolean changed, ThreadState t, Object o, StateEffect effect, int site) {
    if (changed) {
      Views.writeStructure(t, o, effect, site);
    }
  }

  /** A search has read the elements up to the match, or all elements if there was none. */
  private static void checkSearch(
      ThreadState t,
      Object o,
      StateEffect effect,
      @Nullable Object sought,
      boolean found,
      int site) {
    Object map = effect.values() && effect.first() < 0 ? MapValues.mapBehind(o, effect) : null;
    if (map != null) {
      MapValues.checkSearch(t, map, sought, found, site);
    } else {
      int end = found ? ElementSearch.end(Views.backingArray(o, effect), sought) : OPEN;
      Views.readElements(t, o, effect, 0, end, site);
    }
  }
}
