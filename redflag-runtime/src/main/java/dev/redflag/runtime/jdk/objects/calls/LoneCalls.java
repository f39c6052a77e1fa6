package dev.redflag.runtime.jdk.objects.calls;

import dev.redflag.runtime.jdk.objects.StateKind;
import dev.redflag.runtime.jdk.objects.effects.CallEffect;
import dev.redflag.runtime.jdk.objects.effects.ClassEffects;
import dev.redflag.runtime.jdk.objects.effects.StateEffect;
import dev.redflag.runtime.jdk.objects.locations.StateChecks;
import dev.redflag.runtime.jdk.objects.locations.StateOwners;
import dev.redflag.runtime.lone.LoneAccesses;
import dev.redflag.runtime.lone.LoneThread;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.thread.ThreadState;
import java.util.ArrayList;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets a lone thread skip a whole call on a collection or its iterator. For other receivers, each
 * location is skipped by itself, unless the thread ignores all history.
 */
@NullMarked
final class LoneCalls {
  private LoneCalls() {}

  /** Returns true if the current thread skips every call. It costs one comparison. */
  @ForceInline
  static boolean skipsAll() {
    return StateChecks.EPOCHS && LoneThread.skipsAllObjects();
  }

  /** Returns true if the call is skipped, and counts it. */
  @ForceInline
  static boolean trySkip(ThreadState t, Object receiver, StateEffect effect, int site) {
    return LoneAccesses.isSkipping(t)
        && (t.ignoresHistory() || reachesNoShadow(receiver, effect))
        && LoneAccesses.tryCount(t, site);
  }

  /**
   * Returns true if a call on a plain collection or a list's iterator is skipped. The effect is a
   * constant in compiled code, which leaves a few loads.
   */
  @ForceInline
  static boolean skips(Object receiver, CallEffect call) {
    if (!StateChecks.EPOCHS || !LoneAccesses.skips(receiver)) {
      return false;
    }
    StateEffect effect = call.effect();
    if (effect.kind() == StateKind.OWNER) {
      return call.ofElement() || call.through() < 0; // A set's state is in another object.
    }
    return effect.kind() == StateKind.ITERATOR
        && effect.field() >= 0
        && isUnhashedList(effect.target(receiver));
  }

  @ForceInline
  private static boolean isUnhashedList(@Nullable Object o) {
    return o != null && o.getClass() == ArrayList.class && Memory.seemsUnhashed(o);
  }

  private static boolean reachesNoShadow(Object o, StateEffect effect) {
    if (effect.kind() == StateKind.OWNER) {
      return Memory.seemsUnhashed(StateOwners.of(o));
    }
    if (effect.kind() != StateKind.ITERATOR || effect.entry() >= 0 || !Memory.seemsUnhashed(o)) {
      return false;
    }
    Object traversed = effect.field() < 0 ? null : effect.target(o);
    return traversed == null
        || (Memory.seemsUnhashed(StateOwners.of(traversed))
            && ClassEffects.readOf(traversed).kind() == StateKind.OWNER);
  }
}
