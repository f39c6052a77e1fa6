package dev.redflag.runtime.mode.sampling;

import dev.redflag.runtime.jdk.objects.Outcome;
import dev.redflag.runtime.jdk.objects.StateAccess;
import dev.redflag.runtime.jdk.objects.StateKind;
import dev.redflag.runtime.jdk.objects.StatePart;
import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.jdk.objects.effects.ClassEffects;
import dev.redflag.runtime.jdk.objects.effects.StateEffect;
import dev.redflag.runtime.jdk.objects.locations.StateOwners;
import dev.redflag.runtime.memory.Memory;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the non-thread-safe JDK object that a call is about to access.
 *
 * <p>Two calls race for certain only if one of them always writes. A call such as {@code put}
 * writes the structure only sometimes. It counts as a write if the object's {@linkplain
 * #fingerprint fingerprint} changes while the other thread waits.
 */
@NullMarked
public final class CallPlaces {
  /** The index that the hook of a call passes. */
  public static final int INDEX = -2;

  /** What a call does to the structure of its object. */
  enum Effect {
    READS,
    MAY_WRITE,
    WRITES
  }

  private CallPlaces() {}

  /**
   * Returns the place that a call accesses, or null if the receiver is thread-safe or may run the
   * program's code first.
   */
  static @Nullable Place of(Object receiver, int method, StateEffect effect) {
    StateAccess access = effect.access();
    if (effect.kind() == StateKind.ITERATOR && method == StateTable.NEXT) {
      return traversed(effect.field() < 0 ? null : effect.target(receiver));
    }
    if (effect.kind() != StateKind.OWNER
        || access == null
        || access.part() == StatePart.NONE
        || access.part() == StatePart.LATER) {
      return null;
    }
    boolean always =
        access.outcome() == Outcome.ALWAYS
            && access.flag() == null
            && access.part() == StatePart.STRUCTURE;
    if (!access.write() && access.flag() != null && access.part() != StatePart.VALUE) {
      return null; // whether it reads depends on the object's state
    }
    // In a map that is ordered by access, reading a value moves its entry.
    boolean reorders = effect.flag() >= 0 && Memory.U.getBoolean(receiver, effect.flag());
    Effect does =
        !(access.write() || reorders) ? Effect.READS : always ? Effect.WRITES : Effect.MAY_WRITE;
    return new Place(StateOwners.of(receiver), effect.reported(), does);
  }

  private static @Nullable Place traversed(@Nullable Object collection) {
    if (collection == null || collection.getClass().getClassLoader() != null) {
      return null;
    }
    StateEffect effect = ClassEffects.readOf(collection);
    return effect.kind() == StateKind.OWNER
        ? new Place(StateOwners.of(collection), effect.reported(), Effect.READS)
        : null;
  }

  /**
   * Combines the counters that a collection changes with its structure. Reading them calls none of
   * its methods.
   */
  static Long fingerprint(Object collection) {
    long sum = 0;
    for (Class<?> c = collection.getClass(); c != null; c = c.getSuperclass()) {
      if (c.getClassLoader() != null) {
        continue; // A subclass may protect counters of its own.
      }
      for (Field field : c.getDeclaredFields()) {
        if (field.getType() == int.class
            && !Modifier.isStatic(field.getModifiers())
            && isCounter(field.getName())) {
          sum = sum * 31 + Memory.U.getIntVolatile(collection, Memory.U.objectFieldOffset(field));
        }
      }
    }
    return sum;
  }

  private static boolean isCounter(String field) {
    return field.equals("modCount")
        || field.equals("size")
        || field.equals("head")
        || field.equals("tail");
  }
}
