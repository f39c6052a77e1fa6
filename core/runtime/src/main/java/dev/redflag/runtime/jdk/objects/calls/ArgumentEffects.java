package dev.redflag.runtime.jdk.objects.calls;

import static dev.redflag.runtime.jdk.objects.locations.StateChecks.OPEN;

import dev.redflag.runtime.jdk.objects.Outcome;
import dev.redflag.runtime.jdk.objects.StateAccess;
import dev.redflag.runtime.jdk.objects.StatePart;
import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.jdk.objects.effects.ClassEffects;
import dev.redflag.runtime.jdk.objects.effects.StateEffect;
import dev.redflag.runtime.jdk.objects.locations.StateChecks;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import jdk.internal.vm.annotation.DontInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks the accesses to an argument that depend on the call's result. For example, {@code
 * containsAll} has read all elements of its argument only if it returns true.
 */
@NullMarked
public final class ArgumentEffects {
  private static final StateAccess READ_EACH = StateAccess.of(false, StatePart.EACH);
  private static final StateAccess WRITE_EACH = StateAccess.of(true, StatePart.EACH);

  private ArgumentEffects() {}

  /**
   * Runs after such a call has returned.
   *
   * @param other the receiver, or the other argument of a static method
   * @param result the result as an {@code int}
   * @param number the number that stands for the access to the argument
   */
  @DontInline
  public static void after(
      Object other, @Nullable Object argument, int result, int number, int site) {
    if (!StateChecks.ON || argument == null || site == 0) {
      return;
    }
    ThreadState t = Threads.current();
    if (t.inRuntime) {
      return;
    }
    try {
      checkOutcome(t, other, argument, result, StateTable.whole(number).outcome(), site);
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }

  private static void checkOutcome(
      ThreadState t, Object other, Object argument, int result, Outcome outcome, int site) {
    boolean isTrue = result != 0;
    switch (outcome) {
      case HELD -> {
        if (isTrue) {
          access(t, argument, false, 0, OPEN, site);
        } else {
          boolean empty = other.getClass().getName().startsWith("java.util.Collections$Empty");
          access(t, argument, false, 0, empty ? 0 : 1, site);
        }
      }
      case TAKEN_OUT -> {
        if (isTrue || CollectionSizes.isKnownNonEmpty(t, other)) {
          access(t, argument, false, 0, isTrue ? 1 : OPEN, site);
        }
      }
      case RETAINED -> {
        if (isTrue || CollectionSizes.isKnownNonEmpty(t, other)) {
          access(t, argument, false, 0, isTrue ? OPEN : 1, site);
        }
      }
      case DISJOINT -> {
        if (!isTrue
            || (CollectionSizes.isKnownNonEmpty(t, other)
                && CollectionSizes.isKnownNonEmpty(t, argument))) {
          access(t, argument, false, 0, isTrue ? OPEN : 1, site);
          access(t, other, false, 0, isTrue ? OPEN : 1, site);
        }
      }
      case SOUGHT -> {
        int at = result < 0 ? -result - 1 : result;
        access(t, argument, false, result < 0 ? Math.max(at - 1, 0) : at, at + 1, site);
      }
      case COPIED -> {
        access(t, other, false, 0, OPEN, site);
        if (CollectionSizes.canCallSize(other)) {
          access(t, argument, true, 0, CollectionSizes.callSize(t, other), site);
        }
      }
      default -> {}
    }
  }

  /** Checks a read of an argument's structure, and an access to a range of its elements. */
  static void access(ThreadState t, Object argument, boolean write, int from, int to, int site) {
    int number = StateTable.whole(write ? WRITE_EACH : READ_EACH);
    Object o = argument;
    for (int hops = 0; o != null && hops < StateEffect.MAX_HOPS; hops++) {
      StateEffect effect = ClassEffects.effectOn(o, number);
      if (effect.kind() == null) {
        return;
      }
      switch (effect.kind()) {
        case WRAPPER -> o = effect.target(o);
        case OWNER, BUFFER, ARRAY, VIEW -> {
          Views.readStructure(t, o, effect, site);
          if (from < to) {
            Views.accessElements(t, o, effect, write, from, to, site);
          }
          return;
        }
        case ITERATOR, ENTRY, SYNCHRONIZED -> {
          return;
        }
      }
    }
  }
}
