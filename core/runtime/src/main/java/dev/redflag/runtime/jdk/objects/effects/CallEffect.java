package dev.redflag.runtime.jdk.objects.effects;

import dev.redflag.runtime.jdk.objects.StateAccess;
import dev.redflag.runtime.jdk.objects.StateKind;
import dev.redflag.runtime.jdk.objects.StatePart;
import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.jdk.objects.locations.CoarseStates;
import dev.redflag.runtime.jdk.objects.locations.StateChecks;
import dev.redflag.runtime.memory.Memory;
import jdk.internal.vm.annotation.ForceInline;

/**
 * What calls of one method do to the states of objects of one class, as a call site keeps it. Does
 * not keep the class alive. A record, whose fields are constants to the JIT compiler where it is
 * one.
 *
 * @param of the entry of the class
 * @param lasting the class, where it is one that never goes; else null
 * @param number the method's number, as the hook is given it
 * @param effect what the calls do
 * @param way the same, where it is one of the most frequent
 * @param ofElement whether it is to one element
 * @param inPlace whether it only reads, and one location's words tell whether it changes anything
 * @param certain whether nothing is left to tell when the call has returned
 * @param skippable whether a lone thread may skip the whole hook, which remembers nothing for later
 *     calls, such as the map of an entry
 * @param mayBeCoarse whether the model may exaggerate what the calls access
 * @param through offset of the field that leads to what has the location: where it is to one
 *     element, the array that they are in; of a set, its map; -1 where the object itself has it
 * @param size offset of the {@code int} that says how many there are
 */
public record CallEffect(
    ClassEffects of,
    Class<?> lasting,
    int number,
    StateEffect effect,
    Way way,
    boolean ofElement,
    boolean inPlace,
    boolean certain,
    boolean skippable,
    boolean mayBeCoarse,
    long through,
    long size) {

  /** The platform's loader and that of the class path, which stay as long as the JVM. */
  private static final Class<?> BUILT_IN =
      Memory.jdkClass("jdk.internal.loader.BuiltinClassLoader");

  /** What a call does to its receiver's own state. */
  public enum Way {
    /** Nothing. */
    NONE,
    /** It reads the structure. */
    READ,
    /** It writes it. */
    WRITE,
    /** It reads the structure and one element, by index. */
    READ_ELEMENT,
    /** It reads the structure and writes one element, by index. */
    WRITE_ELEMENT,
    /** It reads the structure of a map and the value under a key. */
    READ_VALUE,
    /**
     * It may write the value under a key of a map, or the structure, and its outcome tells; no
     * function of the program is called between.
     */
    WRITE_VALUE,
    /** Something else, or to the state of another object. */
    OTHER
  }

  static CallEffect of(ClassEffects of, int number, StateEffect effect) {
    Way way = way(effect);
    boolean certain =
        way == Way.NONE
            ? of == null || !of.traits.readsArgument(number & ~StateTable.EXACT)
            : way != Way.OTHER && effect.isCertain();
    boolean ofElement = way == Way.READ_ELEMENT || way == Way.WRITE_ELEMENT;
    return new CallEffect(
        of,
        of == null ? null : lasting((Class<?>) of.get()),
        number,
        effect,
        way,
        ofElement,
        way == Way.READ || (way == Way.READ_ELEMENT || way == Way.READ_VALUE) && StateChecks.EPOCHS,
        certain,
        effect.entry() < 0
            && effect.kind() != StateKind.WRAPPER
            && effect.kind() != StateKind.SYNCHRONIZED,
        way != Way.NONE
            && of != null
            && of.get() instanceof Class<?> c
            && CoarseStates.mayApply(c, number),
        ofElement ? effect.first() : of == null ? -1 : of.traits.mapOffset(),
        effect.second());
  }

  /** Returns this effect for a site whose check is not compiled into the program. */
  CallEffect outOfLine() {
    return new CallEffect(
        of,
        lasting,
        number,
        effect,
        way,
        ofElement,
        false,
        certain,
        skippable,
        mayBeCoarse,
        through,
        size);
  }

  private static Class<?> lasting(Class<?> c) {
    if (c == null || c.isHidden() || c.isArray()) {
      return null;
    }
    ClassLoader loader = c.getClassLoader();
    return loader == null || BUILT_IN.isInstance(loader) ? c : null;
  }

  private static Way way(StateEffect effect) {
    if (effect.kind() == null) {
      return Way.NONE;
    }
    StateAccess access = effect.access();
    boolean ofBuffer = effect.kind() == StateKind.BUFFER && effect.flag() < 0;
    if ((effect.isOfOwner() || ofBuffer) && access.part() == StatePart.STRUCTURE) {
      return access.write() && effect.isCertain() ? Way.WRITE : Way.READ;
    }
    if (effect.isOfOwner() && access.part() == StatePart.ELEMENT && effect.first() >= 0) {
      return access.write() ? Way.WRITE_ELEMENT : Way.READ_ELEMENT;
    }
    if (effect.isPlain() && access.part() == StatePart.VALUE && effect.values()) {
      if (!access.write() && effect.isCertain()) {
        return Way.READ_VALUE;
      }
      return access.write() && !effect.isOfFunction() ? Way.WRITE_VALUE : Way.OTHER;
    }
    return Way.OTHER;
  }

  /** Whether it is of such calls, and they may write the value under a key of a map. */
  public boolean isOfValue(Class<?> c, int method) {
    return way == Way.WRITE_VALUE && isOf(c, method);
  }

  /** Whether it is of calls of that method on objects of that class. */
  @ForceInline
  public boolean isOf(Class<?> c, int method) {
    return number == method && (lasting != null ? lasting == c : of.refersTo(c));
  }
}
