package dev.redflag.runtime.jdk.objects.calls;

import dev.redflag.runtime.jdk.objects.StateKind;
import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.jdk.objects.effects.ClassEffects;
import dev.redflag.runtime.jdk.objects.effects.ProgramOverrides;
import dev.redflag.runtime.jdk.objects.effects.SiteEffects;
import dev.redflag.runtime.jdk.objects.effects.StateEffect;
import dev.redflag.runtime.jdk.objects.locations.StateChecks;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.ThreadState;
import java.util.ArrayList;
import jdk.internal.vm.annotation.DontInline;

/**
 * Calls on iterators that never leave the method which asks for them. Where the collection is known
 * to make a new one, no other thread has it: what it goes through is checked, its own place is not,
 * and it gets no shadow. See docs/internals/decisions/pruning.md.
 */
public final class LocalIterators {
  private static final Class<?> UNMODIFIABLE =
      Memory.jdkClass("java.util.Collections$UnmodifiableCollection");
  private static final long WRAPPED = Memory.offset(UNMODIFIABLE, "c");
  private static final long ELEMENTS = Memory.offset(ArrayList.class, "elementData");

  /**
   * By the low bits of its site, whether a loop has ever asked another collection. Never taken
   * back; plain, since the thread that needs to see it has set it, or seen it set.
   */
  private static final boolean[] DOUBTED = new boolean[1 << 16];

  private LocalIterators() {}

  /**
   * Before a method asks for an iterator that it keeps to itself.
   *
   * @param loop the site of that call
   */
  @DontInline
  public static void asking(Object iterable, int loop) {
    if (iterable != null && !isDoubted(loop) && !makesNew(iterable)) {
      DOUBTED[loop & DOUBTED.length - 1] = true;
    }
  }

  private static boolean isDoubted(int loop) {
    return DOUBTED[loop & DOUBTED.length - 1];
  }

  private static boolean makesNew(Object iterable) {
    try {
      Object asked =
          UNMODIFIABLE.isInstance(iterable) ? Memory.U.getReference(iterable, WRAPPED) : iterable;
      Class<?> c = asked.getClass();
      return c == ArrayList.class
          || c.getClassLoader() == null && ClassEffects.of(c).traits.createsFreshIterators();
    } catch (Throwable error) {
      Faults.caught("loop over a collection", error);
      return false;
    }
  }

  /**
   * Before {@code hasNext} or {@code next} of such an iterator.
   *
   * @param loop the site at which it was asked for
   */
  @DontInline
  public static void step(Object iterator, int loop, int number, int site, ThreadState t) {
    if (iterator == null || t.inRuntime) {
      return;
    }
    StateEffect effect = SiteEffects.effect(iterator, number, site);
    if (effect.kind() == null) {
      return;
    }
    try {
      if (isDoubted(loop)) {
        StateCalls.call(iterator, -1, number, site);
      } else if (effect.kind() == StateKind.WRAPPER) {
        step(ProgramOverrides.forwardingTarget(iterator, effect, number), loop, number, site, t);
      } else if (effect.field() >= 0 && !isRedundant(t, iterator, effect)) {
        IteratorCalls.beforeTraversal(t, iterator, effect, StateTable.method(number).name(), site);
      }
    } catch (Throwable error) {
      Faults.caught("call on an iterator", error);
    }
  }

  /** Whether it is seen at a glance that a step changes no shadow of what it goes through. */
  private static boolean isRedundant(ThreadState t, Object iterator, StateEffect effect) {
    Object through = effect.target(iterator);
    boolean moves = effect.access().write();
    if (!moves || effect.first() < 0 && effect.entry() < 0 && !effect.values()) {
      return wasRead(t, through, 0);
    }
    return through.getClass() == ArrayList.class
        && wasRead(t, through, 0)
        && wasRead(
            t, Memory.U.getReference(through, ELEMENTS), Memory.U.getInt(iterator, effect.first()));
  }

  private static boolean wasRead(ThreadState t, Object owner, int location) {
    TableShadow shadow = t.arrays.cached(owner);
    return shadow != null && StateChecks.isRedundant(t, shadow, location, false);
  }
}
