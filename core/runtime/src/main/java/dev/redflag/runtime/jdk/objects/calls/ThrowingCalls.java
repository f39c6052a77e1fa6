package dev.redflag.runtime.jdk.objects.calls;

import dev.redflag.runtime.jdk.objects.Outcome;
import dev.redflag.runtime.jdk.objects.StateKind;
import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.jdk.objects.effects.ProgramOverrides;
import dev.redflag.runtime.jdk.objects.effects.SiteEffects;
import dev.redflag.runtime.jdk.objects.effects.StateEffect;
import dev.redflag.runtime.jdk.objects.locations.StateChecks;
import dev.redflag.runtime.jdk.objects.locations.StreamParts;
import dev.redflag.runtime.jdk.objects.locations.StreamSources;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.thread.TriedCalls;
import jdk.internal.vm.annotation.DontInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Follows calls to their end, even if they throw. A call such as {@code removeIf} may change its
 * receiver before that, so the size or the elements are saved, and compared in the exception
 * handler. {@link CallbackCalls} checks the end of a call with a callback.
 */
@NullMarked
public final class ThrowingCalls {
  private static final int NOT_TRACKED = -1;

  private ThrowingCalls() {}

  /**
   * Runs before a call on a JDK object.
   *
   * @param operand the result of {@link MovingCalls#before} if the call moves elements, or its key
   * @param body the number of the calling method, which {@link #afterThrow} receives too
   * @return the argument for {@link #afterReturn}
   */
  @DontInline
  public static int before(
      @Nullable Object receiver,
      @Nullable Object operand,
      boolean hasCallback,
      int number,
      int site,
      int body) {
    if (!StateChecks.ON || receiver == null || site == 0) {
      return NOT_TRACKED;
    }
    StateEffect effect = SiteEffects.effect(receiver, number, site);
    if (effect.kind() == null || effect.kind() == StateKind.SYNCHRONIZED) {
      return NOT_TRACKED;
    } else if (effect.kind() == StateKind.WRAPPER) {
      Object inner = ProgramOverrides.forwardingTarget(receiver, effect, number);
      return before(inner, operand, hasCallback, number, site, body);
    }
    ThreadState t = Threads.current();
    if (t.inRuntime) {
      return NOT_TRACKED;
    }
    try {
      int size = comparableSize(t, receiver, effect);
      if (size < 0 && operand == null && !hasCallback) {
        return NOT_TRACKED;
      }
      TriedCalls tried = t.jdk.triedCalls();
      int token = tried.begin(receiver, operand, size, number, site, body);
      if (hasCallback) {
        tried.expectCallback(token, t);
      }
      return token;
    } catch (Throwable error) {
      Faults.caught(error);
      return NOT_TRACKED;
    }
  }

  /**
   * Runs before the terminal operation of a stream.
   *
   * @param mayStopEarly true if the operation may skip elements
   * @return the argument for {@link #afterReturn}
   */
  @DontInline
  public static int beforeStream(
      @Nullable Object stream, boolean mayStopEarly, int site, int body) {
    Object spliterator =
        (StateChecks.ON && stream != null && site != 0) ? StreamSources.spliterator(stream) : null;
    if (stream == null || spliterator == null) {
      return NOT_TRACKED;
    }
    ThreadState t = Threads.current();
    try {
      // A parallel stream ends only as a whole, which is too late for these.
      if (t.inRuntime
          || (StreamSources.isParallel(stream)
              && (StreamSources.drainsSourceFirst(stream)
                  || StreamParts.isConcatenation(spliterator)))) {
        return NOT_TRACKED;
      }
      boolean skips = mayStopEarly || StreamSources.leavesOut(stream);
      int method = skips ? CallbackCalls.PARTIAL_STREAM : CallbackCalls.STREAM;
      TriedCalls tried = t.jdk.triedCalls();
      int token = tried.begin(spliterator, stream, 0, method, site, body);
      tried.expectCallback(token, t);
      return token;
    } catch (Throwable error) {
      Faults.caught(error);
      return NOT_TRACKED;
    }
  }

  /** Runs after the call has returned normally, with the result of {@link #before}. */
  public static void afterReturn(int token) {
    if (token >= 0) {
      end(Threads.current(), token, null);
    }
  }

  /**
   * Runs in a handler that may have caught an exception of such a call. Whatever has changed since
   * {@link #before} counts as written.
   *
   * @param body the number of the method that contains the handler
   */
  @DontInline
  public static void afterThrow(Object thrown, int body) {
    ThreadState t = Threads.current();
    TriedCalls tried = t.jdk.tried;
    if (tried != null && !t.inRuntime) {
      end(t, tried.innermostOf(body), thrown);
    }
  }

  @DontInline
  private static void end(ThreadState t, int token, @Nullable Object thrown) {
    TriedCalls tried = t.jdk.triedCalls();
    TriedCalls.Call call = tried.get(token);
    if (call == null) {
      return;
    }
    try {
      CallbackCalls.checkEnd(t, call, thrown);
      if (thrown == null) {
        t.jdk.returnedCall = call;
        if (call.clock != null) {
          RemovingCalls.afterTraversal(t, call);
        }
      } else if (!CallbackCalls.isStream(call) && !call.usesIterator && call.receiver != null) {
        checkChanges(t, call.receiver, call);
      }
    } catch (Throwable error) {
      Faults.caught(error);
    } finally {
      tried.end(token);
    }
  }

  private static void checkChanges(ThreadState t, Object receiver, TriedCalls.Call call) {
    StateEffect effect = SiteEffects.effect(receiver, call.method, call.site);
    if (effect.kind() == null
        || ProgramOverrides.viewRunsProgram(receiver, effect, call.method & ~StateTable.EXACT)) {
      return;
    } else if (effect.access().outcome() == Outcome.MOVED) {
      MovingCalls.after(receiver, call.operand, call.method, call.site);
      return;
    }
    int size = comparableSize(t, receiver, effect);
    if (size >= 0 && call.size >= 0 && size != call.size) {
      Views.writeStructure(t, receiver, effect, call.site);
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
