package dev.redflag.runtime.jdk.objects.calls;

import dev.redflag.runtime.jdk.objects.effects.ClassEffects;
import dev.redflag.runtime.jdk.objects.locations.StateChecks;
import dev.redflag.runtime.jdk.objects.locations.StreamParts;
import dev.redflag.runtime.jdk.objects.locations.StreamSources;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.thread.TriedCalls.Call;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Ends a traversal at the point where the JDK's code has finished with the source. Callbacks can
 * still run after that point, and they may hand the source to another thread.
 */
@NullMarked
@SuppressWarnings("ReferenceEquality") // equals would run the program's code
public final class TraversalEnds {
  private TraversalEnds() {}

  /**
   * Runs in a default method such as {@code Iterable.forEach}, between {@code next} and the
   * callback.
   *
   * @param traversed the receiver of that method
   */
  public static void afterNext(Object iterator, Object traversed) {
    if (!StateChecks.ON) {
      return;
    }
    ThreadState t = Threads.current();
    Call call = openCall(t);
    if (call == null || (call.receiver != traversed && !CallbackCalls.isStream(call))) {
      return;
    }
    call.usesIterator = true;
    try {
      if (!ClassEffects.traitsOf(iterator).hasLeftSource(iterator)) {
        return;
      } else if (!CallbackCalls.isStream(call)) {
        end(t, call);
      } else if (!isParallel(call)) {
        List<Object> parts = CallbackCalls.partsOf(call);
        for (int i = 0; i < parts.size(); i++) {
          if (StreamParts.iteratorOf(parts.get(i)) == iterator) {
            CallbackCalls.checkParts(t, call, parts, i + 1, null);
          }
        }
      }
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }

  /**
   * Runs in the JDK when a spliterator has delivered its last element, or when a stream has been
   * evaluated. A collector's finisher and the stages after {@code sorted} run later.
   */
  public static void afterSource(Object spliteratorOrStream) {
    if (!StateChecks.ON) {
      return;
    }
    ThreadState t = Threads.current();
    Call call = openCall(t);
    if (call == null || !CallbackCalls.isStream(call)) {
      return;
    }
    try {
      if (spliteratorOrStream == call.operand) {
        end(t, call);
      } else if (isParallel(call)) {
        return; // Other threads may still be traversing what was split off.
      } else if (spliteratorOrStream == call.receiver) {
        end(t, call);
      } else if (call.receiver != null && StreamParts.isConcatenation(call.receiver)) {
        endPart(t, call, spliteratorOrStream);
      }
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }

  /** Returns the thread's innermost call with a callback, unless its traversal has ended. */
  private static @Nullable Call openCall(ThreadState t) {
    Call call = (t.jdk.callbacks == null || t.inRuntime) ? null : t.jdk.triedCalls().innermost();
    return (call == null || call.clock == null) ? null : call;
  }

  private static boolean isParallel(Call call) {
    return call.operand != null && StreamSources.isParallel(call.operand);
  }

  private static void end(ThreadState t, Call call) {
    CallbackCalls.checkEnd(t, call, null);
    RemovingCalls.afterTraversal(t, call);
    call.clock = null;
  }

  private static void endPart(ThreadState t, Call call, Object spliterator) {
    List<Object> ended = StreamParts.of(spliterator, false);
    List<Object> parts = CallbackCalls.partsOf(call);
    for (int i = 0; i < parts.size() && !ended.isEmpty(); i++) {
      if (parts.get(i) == ended.get(ended.size() - 1)) {
        CallbackCalls.checkParts(t, call, parts, i + 1, null);
      }
    }
  }
}
