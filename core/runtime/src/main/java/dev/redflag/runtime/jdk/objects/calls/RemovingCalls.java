package dev.redflag.runtime.jdk.objects.calls;

import static dev.redflag.runtime.jdk.objects.locations.StateChecks.OPEN;

import dev.redflag.runtime.jdk.objects.Outcome;
import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.jdk.objects.effects.ProgramOverrides;
import dev.redflag.runtime.jdk.objects.effects.SiteEffects;
import dev.redflag.runtime.jdk.objects.effects.StateEffect;
import dev.redflag.runtime.jdk.objects.locations.StateChecks;
import dev.redflag.runtime.lone.LoneThread;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.thread.TriedCalls;
import dev.redflag.runtime.thread.TriedCalls.Call;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks the calls that write only if they remove something. The callbacks of {@code removeIf} may
 * hand the collection to another thread, so its accesses are recorded when the JDK makes them.
 */
@NullMarked
@SuppressWarnings("ReferenceEquality") // equals would run the program's code
public final class RemovingCalls {
  private RemovingCalls() {}

  /** Runs in {@code Collection.removeIf} after its iterator has removed an element. */
  public static void afterRemove(Object collection) {
    if (!StateChecks.ON) {
      return;
    }
    ThreadState t = Threads.current();
    TriedCalls tried = t.jdk.tried;
    Call call = (tried == null || t.inRuntime) ? null : tried.innermost();
    if (call == null || !call.usesIterator || call.receiver != collection) {
      return;
    }
    try {
      StateEffect effect = effectOfRemoveIf(call, collection);
      if (effect != null) {
        Views.writeStructure(t, collection, effect, call.site);
      }
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }

  /** If a call is one of {@code removeIf}, checks the elements that it has now gone through. */
  static void afterTraversal(ThreadState t, Call call) {
    Object collection = call.receiver;
    if (collection == null || collection instanceof Set) {
      return; // A set has only its structure, which CallbackCalls reads.
    }
    StateEffect effect = effectOfRemoveIf(call, collection);
    if (effect == null) {
      return;
    } else if (CallbackCalls.hasSignalled(t, call)) {
      CallbackCalls.suspectElements(t, collection, effect, call.site);
    } else {
      Views.readElements(t, collection, effect, 0, OPEN, call.site);
    }
  }

  /** Checks what is left to check after a call has returned. */
  static void afterReturn(
      ThreadState t, Object collection, StateEffect effect, boolean hasRemoved, int site) {
    Call call = t.jdk.returnedCall;
    t.jdk.returnedCall = null;
    boolean isFollowed = call != null && call.site == site && isRemoveIf(call);
    if (hasRemoved && !(call != null && isFollowed && call.usesIterator)) {
      Views.writeStructure(t, collection, effect, site);
    } else if (!isFollowed) {
      Views.readElements(t, collection, effect, 0, collection instanceof Map ? 0 : OPEN, site);
    }
  }

  private static boolean isRemoveIf(Call call) {
    return !CallbackCalls.isStream(call)
        && StateTable.method(call.method & ~StateTable.EXACT).name().equals("removeIf");
  }

  /** Returns null if the call is another one, or is not to be checked. */
  private static @Nullable StateEffect effectOfRemoveIf(Call call, Object collection) {
    if (!isRemoveIf(call) || LoneThread.skipsAll()) {
      return null;
    }
    StateEffect effect = SiteEffects.effect(collection, call.method, call.site);
    boolean isChecked =
        effect.kind() != null
            && effect.access().outcome() == Outcome.REMOVED
            && !ProgramOverrides.viewRunsProgram(
                collection, effect, call.method & ~StateTable.EXACT);
    return isChecked ? effect : null;
  }
}
