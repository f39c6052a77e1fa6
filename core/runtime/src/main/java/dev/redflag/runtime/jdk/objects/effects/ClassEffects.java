package dev.redflag.runtime.jdk.objects.effects;

import dev.redflag.runtime.jdk.objects.StateClass;
import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.IdentityEntry;
import dev.redflag.runtime.shadow.IdentityTable;
import java.util.Arrays;
import jdk.internal.vm.annotation.DontInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Caches, per class, what its methods do. An entry does not keep its class alive, so its methods
 * take the class as a parameter. Effects are immutable, and two threads may resolve the same one.
 */
@NullMarked
public final class ClassEffects extends IdentityEntry {
  /** {@link ClassValue} cannot be used, because it is instrumented. */
  private static final class ByClass extends IdentityTable<ClassEffects> {
    @Override
    protected ClassEffects create(Object referent, int hash) {
      return new ClassEffects((Class<?>) referent, hash);
    }
  }

  private static final ByClass BY_CLASS = new ByClass();

  /** A cache in front of the table. An entry is complete before the table returns it. */
  private static final @Nullable ClassEffects[] RECENT = new ClassEffects[1 << 10];

  /** The properties of the class that do not depend on the method. */
  public final ClassTraits traits;

  /** Whether each method accesses its arguments. {@code CallReceivers} defines the answers. */
  public final MethodAnswers arguments = new MethodAnswers();

  /** Whether each method of a view may call a method that this class overrides. */
  final MethodAnswers calledFromView = new MethodAnswers();

  /** Whether each method of an {@code ArrayList} sublist or iterator may call an override. */
  final MethodAnswers calledFromSublist = new MethodAnswers();

  /** True if the class or a superclass has a row in the table. */
  private final boolean modelled;

  /** Indexed by method number. */
  private volatile @Nullable CallEffect[] calls = new CallEffect[32];

  private ClassEffects(Class<?> c, int hash) {
    super(c, hash);
    StateClass row = ClassHierarchy.rowOf(c);
    modelled = row != null;
    traits = new ClassTraits(c, row);
  }

  /** Returns the entry of a class. */
  public static ClassEffects of(Class<?> c) {
    ClassEffects recent = RECENT[Memory.peekHash(c) & (RECENT.length - 1)];
    return recent != null && recent.isFor(c) ? recent : lookUp(c);
  }

  @DontInline
  private static ClassEffects lookUp(Class<?> c) {
    ClassEffects found = BY_CLASS.get(c);
    RECENT[System.identityHashCode(c) & (RECENT.length - 1)] = found;
    return found;
  }

  /** Returns the traits of an object's class. */
  public static ClassTraits traitsOf(Object o) {
    return of(o.getClass()).traits;
  }

  /** Returns the effect of a method on an object. */
  public static StateEffect effectOn(Object o, int number) {
    Class<?> c = o.getClass();
    ClassEffects effects = of(c);
    return effects.modelled ? effects.call(c, number).effect() : StateEffect.NONE;
  }

  /**
   * Returns the effect of a read through a view. It describes how the object relates to a state.
   */
  public static StateEffect readOf(Object o) {
    return effectOn(o, StateTable.READ_SHOWN);
  }

  /** Returns the object behind a view or a wrapper, if it is known. */
  public static @Nullable Object targetOfView(Object view) {
    return targetOrNull(view, readOf(view));
  }

  /** Returns the object that an iterator traverses, if it is known. */
  public static @Nullable Object targetOfIterator(Object iterator) {
    return targetOrNull(iterator, effectOn(iterator, StateTable.NEXT));
  }

  private static @Nullable Object targetOrNull(Object o, StateEffect effect) {
    return effect.field() < 0 ? null : effect.target(o);
  }

  /** Returns the effect of a method in the form that a call site caches. */
  CallEffect call(Class<?> c, int number) {
    CallEffect known = cachedCall(number);
    if (known != null) {
      return known;
    }
    StateEffect effect = modelled ? EffectResolver.resolve(c, c, number) : StateEffect.NONE;
    return remember(number, CallEffect.of(this, number, effect));
  }

  /** Returns the effect of a method if it has been resolved. */
  @Nullable CallEffect cachedCall(int number) {
    @Nullable CallEffect[] known = calls;
    return number < known.length ? known[number] : null;
  }

  private synchronized CallEffect remember(int number, CallEffect effect) {
    @Nullable CallEffect[] known = calls;
    if (number >= known.length) {
      known = Arrays.copyOf(known, Math.max(number + 1, known.length << 1));
    }
    known[number] = effect;
    calls = known;
    return effect;
  }
}
