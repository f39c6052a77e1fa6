package dev.redflag.runtime.jdk.objects.calls;

import static dev.redflag.runtime.jdk.objects.locations.StateChecks.OPEN;

import dev.redflag.runtime.jdk.objects.Outcome;
import dev.redflag.runtime.jdk.objects.StateKind;
import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.jdk.objects.effects.ProgramOverrides;
import dev.redflag.runtime.jdk.objects.effects.SiteEffects;
import dev.redflag.runtime.jdk.objects.effects.StateEffect;
import dev.redflag.runtime.jdk.objects.locations.StateChecks;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import jdk.internal.vm.annotation.DontInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks calls that move elements, such as {@code sort}. The elements are copied before the call,
 * and only those that differ afterward count as written. The structure is written if the list has
 * counted a modification, as {@code ArrayList.sort} does even if nothing moves.
 */
@NullMarked
public final class MovingCalls {
  private MovingCalls() {}

  /**
   * Runs before the call.
   *
   * @return a copy of the elements, followed by the modification count, for {@link #after}; null if
   *     the elements are not separate locations
   */
  @DontInline
  public static @Nullable Object before(@Nullable Object receiver, int number, int site) {
    if (!StateChecks.ON || receiver == null || site == 0) {
      return null;
    }
    StateEffect effect = SiteEffects.effect(receiver, number, site);
    ThreadState t = Threads.current();
    if (effect.kind() == null || t.inRuntime) {
      return null;
    }
    try {
      int method = number & ~StateTable.EXACT;
      return switch (effect.kind()) {
        case WRAPPER ->
            before(ProgramOverrides.forwardingTarget(receiver, effect, number), number, site);
        case SYNCHRONIZED -> {
          SynchronizedCalls.before(t, receiver, effect, method, site);
          yield null;
        }
        case ITERATOR, ENTRY -> null;
        case OWNER, BUFFER, ARRAY, VIEW -> checkAndCopy(t, receiver, effect, method, site);
      };
    } catch (Throwable error) {
      Faults.caught(error);
      return null;
    }
  }

  private static @Nullable Object checkAndCopy(
      ThreadState t, Object receiver, StateEffect effect, int number, int site) {
    if (ProgramOverrides.viewRunsProgram(receiver, effect, number)) {
      return null;
    }
    if (effect.access().outcome() != Outcome.MOVED) {
      StateCalls.dispatch(t, receiver, effect, -1, number, site);
      return null;
    }
    if (!(Views.backingArray(receiver, effect) instanceof Object[] elements)) {
      Views.accessElements(t, receiver, effect, true, 0, OPEN, site);
      return null;
    }
    int size =
        effect.kind() == StateKind.ARRAY
            ? elements.length
            : Memory.U.getInt(receiver, effect.second());
    if (size < 0 || size > elements.length) {
      Views.readStructure(t, receiver, effect, site);
      return null;
    }
    Views.readElements(t, receiver, effect, 0, OPEN, site);
    Object[] copy = new Object[size + 1];
    System.arraycopy(elements, 0, copy, 0, size);
    copy[size] = modifications(receiver, effect);
    return copy;
  }

  private static int modifications(Object list, StateEffect effect) {
    return effect.count() < 0 ? 0 : Memory.U.getInt(list, effect.count());
  }

  /** Runs after the call, with the result of {@link #before}. */
  @DontInline
  @SuppressWarnings("ReferenceEquality") // an equal element that has moved was still written
  public static void after(@Nullable Object receiver, @Nullable Object copy, int number, int site) {
    if (receiver == null || !(copy instanceof Object[] previous)) {
      return;
    }
    StateEffect effect = SiteEffects.effect(receiver, number, site);
    if (effect.kind() == StateKind.WRAPPER) {
      after(ProgramOverrides.forwardingTarget(receiver, effect, number), copy, number, site);
      return;
    }
    ThreadState t = Threads.current();
    if (effect.kind() == null || t.inRuntime) {
      return;
    }
    try {
      int size = previous.length - 1;
      if ((int) previous[size] != modifications(receiver, effect)) {
        Views.writeStructure(t, receiver, effect, site);
      } else if (Views.backingArray(receiver, effect) instanceof Object[] elements) {
        int end = Math.min(size, elements.length);
        for (int i = 0; i < end; i++) {
          if (previous[i] != elements[i]) {
            Views.accessElements(t, receiver, effect, true, i, i + 1, site);
          }
        }
      }
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }
}
