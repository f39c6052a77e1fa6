package dev.redflag.runtime.jdk.objects.effects;

import dev.redflag.runtime.jdk.objects.Outcome;
import dev.redflag.runtime.jdk.objects.StateAccess;
import dev.redflag.runtime.jdk.objects.StateKind;
import dev.redflag.runtime.memory.Memory;
import org.jspecify.annotations.Nullable;

/**
 * What a call of one method on objects of one class does to a state.
 *
 * @param kind how the object relates to the state; null where the call does nothing
 * @param access what is done
 * @param field offset of the field that leads to the state; -1 where there is none
 * @param flag offset of the boolean field that the access depends on; -1 where it does not
 * @param first offset of the first field by which elements are found; -1 where there are none; of a
 *     synchronized wrapper, that of the object whose monitor is its lock
 * @param second offset of the second one
 * @param entry offset of the field of an iterator through a map that its last entry is in; of a set
 *     of entries, the field that leads to the map; -1 where there is none
 * @param count offset of an int field that changes when the object comes to hold more or less; -1
 *     where there is none
 * @param values whether the values of such a map are told apart, or are what such a view or
 *     iterator shows
 * @param reported the name of the object's own state
 */
public record StateEffect(
    StateKind kind,
    StateAccess access,
    long field,
    long flag,
    long first,
    long second,
    long entry,
    long count,
    boolean values,
    String reported) {
  /** Whether it is of the object's own state, and depends on nothing but that the call returns. */
  boolean isOfOwner() {
    return isPlain() && (isCertain() || isOnReturn());
  }

  /** Whether it is of the object's own state, whatever a field of it says. */
  boolean isPlain() {
    return kind == StateKind.OWNER && flag < 0;
  }

  /**
   * Whether the call may hand what it finds to a function of the program, which may synchronize.
   */
  public boolean isOfFunction() {
    return access.outcome() == Outcome.STORED || access.outcome() == Outcome.GROWN;
  }

  /** Whether a call that is made does it, however it ends. */
  public boolean isCertain() {
    return access.outcome() == Outcome.ALWAYS;
  }

  /** Whether a call that is made reads, and writes where it returns. */
  public boolean isOnReturn() {
    return access.outcome() == Outcome.RETURNED;
  }

  /** Returns the object that {@link #field} refers to in the receiver, such as a view's map. */
  public @Nullable Object target(Object receiver) {
    return Memory.U.getReference(receiver, field);
  }

  /** The maximum number of nested views and wrappers that are followed. */
  public static final int MAX_HOPS = 8;

  static final StateEffect NONE = new StateEffect(null, null, -1, -1, -1, -1, -1, -1, false, null);
}
