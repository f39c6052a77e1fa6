package dev.redflag.runtime.jdk.objects.calls;

import dev.redflag.runtime.jdk.objects.StateClass;
import dev.redflag.runtime.jdk.objects.StateKind;
import dev.redflag.runtime.jdk.objects.StatePart;
import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.jdk.objects.buffers.BufferElements;
import dev.redflag.runtime.jdk.objects.effects.ClassEffects;
import dev.redflag.runtime.jdk.objects.effects.ClassHierarchy;
import dev.redflag.runtime.jdk.objects.effects.StateEffect;
import dev.redflag.runtime.thread.ThreadState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks the reads of {@code equals}, {@code compareTo} and {@code mismatch}. In each method,
 * {@code count} is the number of elements that were certainly compared, or {@code OPEN} for all.
 */
@NullMarked
@SuppressWarnings("ReferenceEquality") // a comparison of an object with itself reads nothing
final class Comparisons {
  private static final String ENUM_SET = "java.util.EnumSet";

  private Comparisons() {}

  /** Checks the reads of the receiver and of the argument. */
  static void checkBoth(
      ThreadState t, Object o, StateEffect effect, @Nullable Object argument, int count, int site) {
    if (argument == null || argument == o) {
      return;
    }
    StateEffect other = ClassEffects.effectOn(argument, StateTable.READ_WHOLE);
    if (effect.access().part() == StatePart.LATER) {
      if (!haveComparableTypes(o, effect, argument, other)) {
        return; // the class of the argument decided the result
      }
      Views.readStructure(t, o, effect, site);
    }
    readPrefix(t, o, effect, count, site);
    readArgument(t, o, effect, argument, other, count, site);
  }

  /** Checks the reads of the argument, for a JDK receiver that has no state in the model. */
  static void checkArgument(
      ThreadState t, Object o, StateEffect effect, @Nullable Object argument, int count, int site) {
    if (argument != null && argument != o) {
      StateEffect other = ClassEffects.effectOn(argument, StateTable.READ_WHOLE);
      readArgument(t, o, effect, argument, other, count, site);
    }
  }

  private static void readArgument(
      ThreadState t,
      Object o,
      StateEffect effect,
      Object argument,
      StateEffect other,
      int count,
      int site) {
    if (other.kind() == null) {
      return;
    }
    if (effect.kind() == StateKind.OWNER && effect.reported().equals(ENUM_SET) && count == 0) {
      return; // different element types may have decided the result
    }
    if (haveComparableTypes(o, effect, argument, other)) {
      Views.readStructure(t, argument, other, site);
      readPrefix(t, argument, other, count, site);
    }
  }

  private static void readPrefix(ThreadState t, Object o, StateEffect effect, int count, int site) {
    if (effect.kind() == StateKind.BUFFER) {
      BufferElements.ahead(t, o, effect, count, false, site);
    } else if (count > 0) {
      Views.readElements(t, o, effect, 0, count, site);
    }
  }

  /** Returns true if the comparison gets past its initial type check. */
  private static boolean haveComparableTypes(
      Object o, StateEffect effect, Object argument, StateEffect other) {
    if ((o instanceof List && argument instanceof List)
        || (o instanceof Set && argument instanceof Set)
        || (o instanceof Map && argument instanceof Map)) {
      return true;
    }
    String name = effect.reported();
    String otherName = other.reported();
    if (other.kind() == null) {
      StateClass row = ClassHierarchy.rowOf(argument.getClass());
      otherName = row == null ? null : row.reported();
    }
    return name != null
        && name.equals(otherName)
        && ClassEffects.traitsOf(o).isComparable(o, argument);
  }
}
