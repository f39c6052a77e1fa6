package dev.redflag.runtime.jdk.objects.calls;

import dev.redflag.runtime.jdk.objects.StateKind;
import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.jdk.objects.buffers.BufferElements;
import dev.redflag.runtime.jdk.objects.effects.ProgramOverrides;
import dev.redflag.runtime.jdk.objects.effects.SiteEffects;
import dev.redflag.runtime.jdk.objects.effects.StateEffect;
import dev.redflag.runtime.jdk.objects.locations.StateChecks;
import dev.redflag.runtime.lone.LoneThread;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import jdk.internal.vm.annotation.DontInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks calls whose result does not show whether they wrote. A counter in the receiver, such as
 * its modification count or its position, is read before and after the call.
 */
@NullMarked
public final class CountingCalls {
  private CountingCalls() {}

  /** Runs before the call, and returns the counter for {@link #after}. */
  @DontInline
  public static int before(@Nullable Object receiver, int number, int site) {
    StateCalls.call(receiver, -1, number, site);
    return readCounter(receiver, number, site, 0);
  }

  /** Returns the counter of the receiver or of the object that it wraps, or 0 if there is none. */
  static int readCounter(@Nullable Object receiver, int number, int site, int hops) {
    if (!StateChecks.ON || receiver == null || hops > StateEffect.MAX_HOPS) {
      return 0;
    }
    StateEffect effect = SiteEffects.effect(receiver, number, site);
    if (effect.kind() == StateKind.WRAPPER) {
      Object inner = ProgramOverrides.forwardingTarget(receiver, effect, number);
      return readCounter(inner, number, site, hops + 1);
    }
    return hasCounter(effect) ? Memory.U.getInt(receiver, effect.count()) : 0;
  }

  /**
   * Runs after the call has returned. If the receiver has no counter, the call counts as a write.
   */
  @DontInline
  public static void after(
      @Nullable Object receiver, @Nullable Object result, int counter, int number, int site) {
    if (!StateChecks.ON || LoneThread.skipsAll() || receiver == null || site == 0) {
      return;
    }
    StateEffect effect = SiteEffects.effect(receiver, number, site);
    if (effect.kind() == StateKind.WRAPPER) {
      Object inner = ProgramOverrides.forwardingTarget(receiver, effect, number);
      after(inner, result, counter, number, site);
      return;
    }
    if (effect.kind() == null) {
      return;
    }
    int nonNull = result == null ? 0 : 1;
    if (!effect.access().outcome().isCounted()) {
      ResultEffects.afterSlow(receiver, null, nonNull, number, site);
      return;
    }
    ThreadState t = Threads.current();
    if (t.inRuntime) {
      return;
    }
    try {
      int method = number & ~StateTable.EXACT;
      boolean counted = hasCounter(effect);
      if (counted && effect.access().outcome().isOn()) {
        Views.writeStructure(t, receiver, effect, site);
        BufferElements.passed(t, receiver, effect, counter, site);
      } else if (counted && Memory.U.getInt(receiver, effect.count()) == counter) {
        ResultEffects.checkOutcome(t, receiver, effect, null, nonNull, method, site);
      } else if (effect.kind() != StateKind.SYNCHRONIZED
          && effect.kind() != StateKind.ITERATOR
          && !ProgramOverrides.viewRunsProgram(receiver, effect, method)) {
        Views.writeStructure(t, receiver, effect, site);
      }
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }

  private static boolean hasCounter(StateEffect effect) {
    return (effect.kind() == StateKind.OWNER || effect.kind() == StateKind.BUFFER)
        && effect.count() >= 0;
  }
}
