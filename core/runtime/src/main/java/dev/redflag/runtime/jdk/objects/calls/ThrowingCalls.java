package dev.redflag.runtime.jdk.objects.calls;

import dev.redflag.runtime.jdk.objects.StateKind;
import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.jdk.objects.effects.ProgramOverrides;
import dev.redflag.runtime.jdk.objects.effects.SiteEffects;
import dev.redflag.runtime.jdk.objects.effects.StateEffect;
import dev.redflag.runtime.jdk.objects.locations.StateChecks;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.thread.TriedCalls;
import jdk.internal.vm.annotation.DontInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks calls that may change their receiver and then throw, such as {@code removeIf}. The size or
 * the elements are saved before the call, and compared in the exception handler.
 */
@NullMarked
public final class ThrowingCalls {
  private static final int NOT_TRACKED = -1;

  private ThrowingCalls() {}

  /**
   * Runs before the call.
   *
   * @param copy the result of {@link MovingCalls#before}, if the call moves elements
   * @param body the number of the calling method, which {@link #afterThrow} receives too
   * @return the argument for {@link #afterReturn}
   */
  @DontInline
  public static int before(
      @Nullable Object receiver, @Nullable Object copy, int number, int site, int body) {
    if (!StateChecks.ON || receiver == null || site == 0) {
      return NOT_TRACKED;
    }
    StateEffect effect = SiteEffects.effect(receiver, number, site);
    if (effect.kind() == StateKind.WRAPPER) {
      Object inner = ProgramOverrides.forwardingTarget(receiver, effect, number);
      return before(inner, copy, number, site, body);
    }
    ThreadState t = Threads.current();
    if (effect.kind() == null || t.inRuntime) {
      return NOT_TRACKED;
    }
    try {
      int size = copy == null ? comparableSize(t, receiver, effect) : 0;
      if (size < 0) {
        return NOT_TRACKED;
      }
      TriedCalls.Call call = new TriedCalls.Call(receiver, copy, size, number, site, body);
      return t.jdk.triedCalls().begin(call);
    } catch (Throwable error) {
      Faults.caught("call that may throw", error);
      return NOT_TRACKED;
    }
  }

  /** Runs after the call has returned normally, with the result of {@link #before}. */
  public static void afterReturn(int call) {
    if (call >= 0) {
      Threads.current().jdk.triedCalls().end(call);
    }
  }

  /**
   * Runs in a handler that may have caught an exception of such a call. Whatever has changed since
   * {@link #before} counts as written.
   *
   * @param body the number of the method that contains the handler
   */
  @DontInline
  public static void afterThrow(int body) {
    ThreadState t = Threads.current();
    TriedCalls tried = t.jdk.tried;
    TriedCalls.Call call = tried == null || t.inRuntime ? null : tried.thrown(body);
    if (call == null) {
      return;
    }
    Object receiver = call.receiver();
    try {
      if (call.copy() != null) {
        MovingCalls.after(receiver, call.copy(), call.method(), call.site());
        return;
      }
      StateEffect effect = SiteEffects.effect(receiver, call.method(), call.site());
      int number = call.method() & ~StateTable.EXACT;
      if (effect.kind() == null || ProgramOverrides.viewRunsProgram(receiver, effect, number)) {
        return;
      }
      int size = comparableSize(t, receiver, effect);
      if (size >= 0 && size != call.size()) {
        Views.writeStructure(t, receiver, effect, call.site());
      }
    } catch (Throwable error) {
      Faults.caught("call that threw", error);
    }
  }

  /** Returns the size if it is known and the call's writes depend on its result, or else -1. */
  private static int comparableSize(ThreadState t, Object o, StateEffect effect) {
    return switch (effect.access().outcome()) {
      case CHANGED, REMOVED, FILLED -> CollectionSizes.ofOwner(t, o, effect);
      default -> -1;
    };
  }
}
