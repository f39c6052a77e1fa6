package dev.redflag.runtime.jdk.objects.effects;

import dev.redflag.runtime.jdk.objects.StateKind;
import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a call on a JDK view, iterator or wrapper may run a method that the program
 * overrides in the underlying collection. Such a method is instrumented itself and may acquire a
 * lock, so the outer call must not count as an access.
 */
@NullMarked
public final class ProgramOverrides {
  /** In place of a method number: any method of the view. */
  private static final int ANY_METHOD = 0;

  private ProgramOverrides() {}

  /**
   * Returns the object to which a wrapper forwards a call. Returns null if the wrapper calls a
   * method of another name, which the program may override.
   */
  public static @Nullable Object forwardingTarget(Object wrapper, StateEffect effect, int number) {
    Object inner = effect.target(wrapper);
    if (inner == null || inner.getClass().getClassLoader() == null) {
      return inner;
    }
    boolean renames = ClassEffects.traitsOf(wrapper).renamesCall(number & ~StateTable.EXACT);
    return renames && anyViewMayCall(inner.getClass()) ? null : inner;
  }

  /** Returns true if the receiver is a view, and the method may run an override in its target. */
  public static boolean viewRunsProgram(Object receiver, StateEffect effect, int number) {
    if (effect.kind() != StateKind.VIEW) {
      return false;
    }
    Object target = firstProgramObject(effect.target(receiver));
    if (target == null) {
      return false;
    }
    Class<?> c = target.getClass();
    String name = receiver.getClass().getName();
    boolean reversed = name.startsWith("java.util.Reverse");
    if (target instanceof Map) {
      return mayCall(c, reversed ? ANY_METHOD : number, false);
    }
    if (name.startsWith("java.util.ArrayList$")) {
      return mayCall(c, number, true);
    }
    boolean sublist = name.startsWith("java.util.AbstractList$");
    return ((sublist && !isSizeQuery(number)) || reversed) && anyViewMayCall(c);
  }

  /**
   * Returns true if a method of an iterator may run an override in the traversed collection. A list
   * iterator changes its list through the list's methods. Most others access the fields directly.
   */
  public static boolean iteratorRunsProgram(
      Object iterator, @Nullable Object traversed, String method) {
    boolean changes =
        switch (method) {
          case "remove", "set", "add" -> true;
          default -> false;
        };
    if (!changes && (traversed == null || traversed.getClass().getClassLoader() == null)) {
      return false;
    }
    Object target = firstProgramObject(traversed);
    if (target == null) {
      return false;
    }
    Class<?> c = target.getClass();
    String name = iterator.getClass().getName();
    if (name.startsWith("java.util.ArrayList$")) {
      return mayCall(c, StateTable.number(method, ""), true);
    }
    if (name.startsWith("java.util.WeakHashMap$")) {
      return method.equals("remove") && mayCall(c, StateTable.number(method, ""), false);
    }
    return name.startsWith("java.util.AbstractList$") && anyViewMayCall(c);
  }

  /** Returns true if any method of a view or wrapper may call a method that the class overrides. */
  public static boolean anyViewMayCall(Class<?> c) {
    return mayCall(c, ANY_METHOD, false);
  }

  /** Follows views and wrappers to the first instance of a program class. */
  private static @Nullable Object firstProgramObject(@Nullable Object start) {
    Object o = start;
    for (int hops = 0; o != null && hops < StateEffect.MAX_HOPS; hops++) {
      if (o.getClass().getClassLoader() != null) {
        return o;
      }
      StateEffect effect = ClassEffects.readOf(o);
      if (effect.kind() != StateKind.VIEW && effect.kind() != StateKind.WRAPPER) {
        return null;
      }
      o = effect.target(o);
    }
    return null;
  }

  /** A sublist answers these calls itself, after a check for concurrent modification. */
  private static boolean isSizeQuery(int number) {
    String name = StateTable.method(number).name();
    return name.equals("size") || name.equals("isEmpty");
  }

  /**
   * Returns true if a method of a view may call a method that the class overrides.
   *
   * @param direct true for an {@code ArrayList} sublist or iterator, which reads elements directly
   */
  private static boolean mayCall(Class<?> c, int number, boolean direct) {
    ClassEffects effects = ClassEffects.of(c);
    MethodAnswers answers = direct ? effects.calledFromSublist : effects.calledFromView;
    byte known = answers.get(number);
    return known != 0 ? known > 0 : resolve(c, number, direct, answers);
  }

  private static boolean resolve(Class<?> c, int number, boolean direct, MethodAnswers answers) {
    ThreadState t = Threads.current();
    boolean outer = t.enterRuntime();
    try {
      String name = number == ANY_METHOD ? null : StateTable.method(number).declaredName();
      boolean called =
          direct
              ? InheritedCalls.mayCallFromPart(c, name)
              : InheritedCalls.mayCallFromView(c, name);
      answers.put(number, (byte) (called ? 1 : -1));
      return called;
    } finally {
      t.inRuntime = outer;
    }
  }
}
