package dev.redflag.runtime.jdk.objects.effects;

import dev.redflag.runtime.jdk.objects.Outcome;
import dev.redflag.runtime.jdk.objects.StateAccess;
import dev.redflag.runtime.jdk.objects.StateClass;
import dev.redflag.runtime.jdk.objects.StateKind;
import dev.redflag.runtime.jdk.objects.StatePart;
import dev.redflag.runtime.jdk.objects.StateTable;
import java.lang.reflect.Method;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Derives the effect of a method on instances of a class from the table of states.
 *
 * <p>The method that the object really runs decides which row applies. The search goes from the
 * class up to the first JDK class that has a row. If a program class on the way declares the
 * method, the call has no effect here, because that method is instrumented itself.
 */
@NullMarked
final class EffectResolver {
  private static final StateTable.Method ADD = new StateTable.Method("add", "Ljava/lang/Object;");

  /** The methods through which the JDK may read an argument. */
  private static final Set<String> READERS =
      Set.of(
          "toArray",
          "iterator",
          "listIterator",
          "spliterator",
          "forEach",
          "size",
          "isEmpty",
          "get",
          "contains",
          "containsAll",
          "containsKey",
          "indexOf",
          "entrySet",
          "keySet",
          "values",
          "getTime",
          "getTimeInMillis");

  /** The methods through which the JDK may change an argument. */
  private static final Set<String> WRITERS = Set.of("set", "sort", "add", "addAll", "replaceAll");

  private EffectResolver() {}

  /**
   * Returns the effect of a method.
   *
   * @param receiver the class of the receiver
   * @param from the class at which the search starts: the receiver's class, or the class that a
   *     {@code super} call names
   */
  static StateEffect resolve(Class<?> receiver, Class<?> from, int number) {
    StateAccess whole = StateTable.whole(number);
    if (whole != null) {
      return resolveWhole(from, whole, number);
    }
    StateTable.Method method = StateTable.method(number);
    if (method.isOfObject() && !isOverridden(from, method)) {
      return StateEffect.NONE;
    }
    if (InheritedCalls.isDefaultOfProgram(from, method)) {
      return StateEffect.NONE;
    }
    for (Class<?> k = from; k != null; k = k.getSuperclass()) {
      if (ClassHierarchy.isJdk(k)) {
        StateClass row = StateTable.row(k.getName());
        if (row != null) {
          return InheritedCalls.mayCallProgram(receiver, from, method)
              ? StateEffect.NONE
              : resolveListed(from, k, row, method);
        }
      } else if (ClassHierarchy.mayDeclare(k, method)) {
        return StateEffect.NONE;
      }
    }
    return StateEffect.NONE;
  }

  /** Resolves a number that stands for an access to an argument or to the target of a view. */
  private static StateEffect resolveWhole(Class<?> from, StateAccess access, int number) {
    StateClass row = ClassHierarchy.rowOf(from);
    if (row == null || row.kind() == StateKind.ITERATOR) {
      return StateEffect.NONE;
    }
    boolean runsProgram =
        number == StateTable.ADD_TO
            ? addRunsProgram(from)
            : StateTable.isOfArgument(number) && overridesAccessor(from, access.write());
    return runsProgram ? StateEffect.NONE : create(from, row, row, access, false);
  }

  private static boolean addRunsProgram(Class<?> from) {
    for (Class<?> k = from; k != null && !ClassHierarchy.isJdk(k); k = k.getSuperclass()) {
      if (ClassHierarchy.mayDeclare(k, ADD)) {
        return true;
      }
    }
    return InheritedCalls.isDefaultOfProgram(from, ADD)
        || InheritedCalls.mayCallProgram(from, from, ADD);
  }

  private static boolean isOverridden(Class<?> from, StateTable.Method method) {
    for (Class<?> k = from; k != null && k != Object.class; k = k.getSuperclass()) {
      if (ClassHierarchy.mayDeclare(k, method)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns true if a program class declares a method through which the JDK may access an argument.
   * Such a method is instrumented itself, and may acquire a lock.
   */
  private static boolean overridesAccessor(Class<?> from, boolean write) {
    try {
      for (Class<?> k = from; k != null && !ClassHierarchy.isJdk(k); k = k.getSuperclass()) {
        for (Method m : ClassHierarchy.methodsOf(k)) {
          if (READERS.contains(m.getName()) || (write && WRITERS.contains(m.getName()))) {
            return true;
          }
        }
      }
    } catch (Throwable unknown) {
      return true; // a false negative is better than a false positive
    }
    return false;
  }

  /** Uses the first row that lists the method, from {@code start} upward. */
  private static StateEffect resolveListed(
      Class<?> from, Class<?> start, StateClass nearest, StateTable.Method method) {
    for (Class<?> k = start; k != null; k = k.getSuperclass()) {
      StateClass row = StateTable.row(k.getName());
      if (row == null) {
        continue;
      }
      boolean wrapper = row.kind() == StateKind.WRAPPER || row.kind() == StateKind.SYNCHRONIZED;
      StateAccess access = row.access(method.name(), method.parameters(), method.arity());
      if (wrapper && access == null) {
        access = StateAccess.READ;
      }
      if (access != null) {
        return access.part() == StatePart.NONE
            ? StateEffect.NONE
            : create(from, row, nearest, access, readsEntryValues(access, method));
      }
    }
    return StateEffect.NONE;
  }

  /** Returns true if the method, when called on an entry set, reads the values of all entries. */
  private static boolean readsEntryValues(StateAccess access, StateTable.Method method) {
    return access.outcome() == Outcome.EQUAL
        || method.name().equals("hashCode")
        || method.name().equals("toString");
  }

  /**
   * Returns true for a map whose values are locations, and for a view or iterator that exposes
   * values. A key set exposes none. An entry set usually leaves that to its entries.
   */
  private static boolean hasValues(Class<?> from, StateKind kind, boolean readsEntryValues) {
    String name = from.getName();
    return switch (kind) {
      case OWNER -> ClassTraits.hasValueLocations(from);
      case VIEW -> !name.contains("KeySet") && (readsEntryValues || !name.contains("EntrySet"));
      case ITERATOR -> name.contains("Value") || name.equals("java.util.AbstractMap$2$1");
      case BUFFER, ARRAY, ENTRY, WRAPPER, SYNCHRONIZED -> false;
    };
  }

  private static StateEffect create(
      Class<?> from,
      StateClass row,
      StateClass nearest,
      StateAccess access,
      boolean readsEntryValues) {
    long field = offset(from, row, row.field());
    long flag = offset(from, row, access.flag());
    StateClass.Elements elements = row.elements();
    long first = elements == null ? -1 : offset(from, row, elements.first());
    if (row.kind() == StateKind.SYNCHRONIZED) {
      first = offset(from, row, "mutex");
    }
    long second = elements == null ? -1 : offset(from, row, elements.second());
    boolean counts = access.outcome().isCounted() || access.outcome() == Outcome.MOVED;
    long count = counts ? counterOffset(from, access.outcome()) : -1;
    boolean entries = from.getName().contains("Entry");
    long entry = entries ? offset(from, row, row.entry()) : -1;
    if (entries && row.kind() == StateKind.VIEW) {
      entry = field;
    }
    boolean values = hasValues(from, row.kind(), readsEntryValues);
    return new StateEffect(
        row.kind(), access, field, flag, first, second, entry, count, values, nearest.reported());
  }

  private static long offset(Class<?> from, StateClass row, @Nullable String field) {
    return field == null ? -1 : ClassHierarchy.fieldOffset(from, row, field);
  }

  /** Returns the offset of the position, the modification count or the size, or -1. */
  private static long counterOffset(Class<?> from, Outcome outcome) {
    String[] names =
        outcome.isOn()
            ? new String[] {"position"}
            : new String[] {"modCount", "size", "wordsInUse", "count"};
    for (String name : names) {
      long found = ClassHierarchy.intFieldOffset(from, name);
      if (found >= 0) {
        return found;
      }
    }
    return -1;
  }
}
