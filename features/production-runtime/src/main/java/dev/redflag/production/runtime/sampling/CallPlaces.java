package dev.redflag.production.runtime.sampling;

import dev.redflag.runtime.jdk.objects.Outcome;
import dev.redflag.runtime.jdk.objects.StateAccess;
import dev.redflag.runtime.jdk.objects.StateKind;
import dev.redflag.runtime.jdk.objects.StatePart;
import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.jdk.objects.effects.ClassEffects;
import dev.redflag.runtime.jdk.objects.effects.ClassTraits;
import dev.redflag.runtime.jdk.objects.effects.StateEffect;
import dev.redflag.runtime.jdk.objects.locations.StateOwners;
import dev.redflag.runtime.jdk.objects.locations.StreamSources;
import dev.redflag.runtime.memory.Memory;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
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
  /** The index that the hook of a call passes with its receiver. */
  public static final int INDEX = -2;

  /** The index for an argument whose elements the call reads. */
  public static final int ARGUMENT = -3;

  /** The index for an argument that the call converts to a string. */
  public static final int TEXT = -4;

  private static final int TO_STRING = StateTable.number("toString", "");

  private static final Set<String> WITHOUT_LOCK =
      Set.of(
          "java.lang.StringBuilder",
          "java.io.PrintStream",
          "java.io.PrintWriter",
          "java.util.ArrayList",
          "java.util.LinkedList",
          "java.util.ArrayDeque",
          "java.util.HashSet",
          "java.util.LinkedHashSet",
          "java.util.TreeSet",
          "java.util.HashMap",
          "java.util.LinkedHashMap",
          "java.util.TreeMap");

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
      boolean reads = effect.field() >= 0 && !ClassTraits.traversesCopy(receiver);
      return traversed(reads ? effect.target(receiver) : null);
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

  /**
   * Returns the place that the terminal operation of a stream reads, if that is a JDK collection.
   */
  static @Nullable Place ofStream(Object stream) {
    Object spliterator = StreamSources.spliterator(stream);
    Object source = spliterator == null ? null : StreamSources.source(spliterator);
    return source instanceof Collection || source instanceof Map ? traversed(source) : null;
  }

  /** Returns true if the methods of an object read their arguments before they take any lock. */
  public static boolean takesNoLock(@Nullable Object receiver) {
    return receiver != null && WITHOUT_LOCK.contains(receiver.getClass().getName());
  }

  /** Returns the place that a call reads through an argument, if that is a JDK collection. */
  static @Nullable Place ofArgument(Object argument, int index) {
    if (argument.getClass().getClassLoader() != null
        || !(argument instanceof Collection || argument instanceof Map)) {
      return null;
    }
    boolean isRead = index == ARGUMENT || ClassEffects.effectOn(argument, TO_STRING).kind() != null;
    return isRead ? traversed(argument) : null;
  }

  /** Follows views and wrappers to their collection, but never into the program's classes. */
  private static @Nullable Place traversed(@Nullable Object collection) {
    Object at = collection;
    for (int hops = 0;
        at != null && at.getClass().getClassLoader() == null && hops < StateEffect.MAX_HOPS;
        hops++) {
      StateEffect effect = ClassEffects.readOf(at);
      if (effect.kind() == StateKind.OWNER) {
        return new Place(StateOwners.of(at), effect.reported(), Effect.READS);
      }
      boolean forwards = effect.kind() == StateKind.VIEW || effect.kind() == StateKind.WRAPPER;
      at = forwards ? ClassEffects.targetOfView(at) : null;
    }
    return null;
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
