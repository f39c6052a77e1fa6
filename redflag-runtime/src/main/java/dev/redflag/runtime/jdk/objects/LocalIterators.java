package dev.redflag.runtime.jdk.objects;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.ThreadState;
import java.util.ArrayList;
import java.util.Set;
import jdk.internal.vm.annotation.DontInline;

/**
 * Calls on iterators that never leave the method which asks for them. Where the collection is known
 * to make a new one, no other thread has it: what it goes through is checked, its own place is not,
 * and it gets no shadow. See docs/internals/decisions/local-iterators.md.
 */
public final class LocalIterators {
  /**
   * Classes that make a new iterator each time, or have one without a state, and hand it to nobody
   * else; so do the collections that are nested in them.
   */
  private static final Set<String> MAKERS =
      Set.of(
          "java.util.ArrayDeque",
          "java.util.ArrayList",
          "java.util.Arrays$ArrayList",
          "java.util.Collections$EmptyList",
          "java.util.Collections$EmptySet",
          "java.util.Collections$SingletonList",
          "java.util.Collections$SingletonSet",
          "java.util.EnumMap",
          "java.util.HashMap",
          "java.util.HashSet",
          "java.util.IdentityHashMap",
          "java.util.ImmutableCollections",
          "java.util.JumboEnumSet",
          "java.util.LinkedHashMap",
          "java.util.LinkedHashSet",
          "java.util.LinkedList",
          "java.util.PriorityQueue",
          "java.util.RegularEnumSet",
          "java.util.TreeMap",
          "java.util.TreeSet",
          "java.util.Vector",
          "java.util.WeakHashMap",
          "java.util.concurrent.ConcurrentHashMap",
          "java.util.concurrent.ConcurrentLinkedDeque",
          "java.util.concurrent.ConcurrentLinkedQueue",
          "java.util.concurrent.ConcurrentSkipListMap",
          "java.util.concurrent.ConcurrentSkipListSet",
          "java.util.concurrent.CopyOnWriteArrayList",
          "java.util.concurrent.CopyOnWriteArraySet");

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

  /** Whether the iterator that an object of a class is asked for is nobody else's. */
  static boolean areMadeBy(Class<?> c) {
    String name = c.getName();
    int nested = name.indexOf('$');
    return MAKERS.contains(name)
        || nested > 0
            && MAKERS.contains(name.substring(0, nested))
            && !name.contains("Reverse"); // which asks what it shows
  }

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
          || c.getClassLoader() == null && StateEffects.of(c).makesIterators();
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
    StateEffect effect = StateCalls.effect(iterator, number, site);
    if (effect.kind() == null) {
      return;
    }
    try {
      if (isDoubted(loop)) {
        StateCalls.call(iterator, -1, number, site);
      } else if (effect.kind() == StateKind.WRAPPER) {
        step(StateCalls.passedTo(iterator, effect, number), loop, number, site, t);
      } else if (effect.field() >= 0 && !isRedundant(t, iterator, effect)) {
        StateCalls.wentThrough(t, iterator, effect, StateTable.method(number).name(), site);
      }
    } catch (Throwable error) {
      Faults.caught("call on an iterator", error);
    }
  }

  /** Whether it is seen at a glance that a step changes no shadow of what it goes through. */
  private static boolean isRedundant(ThreadState t, Object iterator, StateEffect effect) {
    Object through = StateCalls.next(iterator, effect);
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
    return shadow != null && StateCalls.isRedundant(t, shadow, location, false);
  }
}
