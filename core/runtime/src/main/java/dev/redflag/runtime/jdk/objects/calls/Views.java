package dev.redflag.runtime.jdk.objects.calls;

import static dev.redflag.runtime.jdk.objects.locations.StateChecks.OPEN;

import dev.redflag.runtime.jdk.objects.StateKind;
import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.jdk.objects.buffers.BufferElements;
import dev.redflag.runtime.jdk.objects.effects.ClassEffects;
import dev.redflag.runtime.jdk.objects.effects.StateEffect;
import dev.redflag.runtime.jdk.objects.locations.StateChecks;
import dev.redflag.runtime.jdk.objects.locations.StateShadows;
import dev.redflag.runtime.jdk.objects.maps.MapValues;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.DontInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Follows an access through views and wrappers to the object that owns the state, and checks the
 * locations of that object. Each sublist on the way shifts the range of elements.
 *
 * <p>An access to elements also reads the structure. If the elements are not separate locations, a
 * write of elements counts as a write of the structure.
 */
@NullMarked
final class Views {
  /** The start of a range that consists of the last element. */
  static final int LAST = Integer.MIN_VALUE;

  private Views() {}

  static void readStructure(ThreadState t, Object o, StateEffect effect, int site) {
    accessStructure(t, o, effect, false, site);
  }

  static void writeStructure(ThreadState t, Object o, StateEffect effect, int site) {
    StateKind kind = effect.kind();
    if (kind == StateKind.BUFFER || (kind == StateKind.OWNER && !effect.values())) {
      StateChecks.checkStructure(t, o, effect.reported(), true, site); // a shortcut
    } else {
      accessStructure(t, o, effect, true, site);
    }
  }

  static void accessStructure(
      ThreadState t, Object o, StateEffect effect, boolean write, int site) {
    access(t, o, effect, write, write, 0, 0, site, 0);
  }

  static void readElements(
      ThreadState t, Object o, StateEffect effect, int from, int to, int site) {
    access(t, o, effect, false, false, from, to, site, 0);
  }

  static void accessElements(
      ThreadState t, Object o, StateEffect effect, boolean write, int from, int to, int site) {
    access(t, o, effect, false, write, from, to, site, 0);
  }

  /** Accesses the structure of what an iterator, an entry or a stream refers to. */
  static void accessTargetStructure(
      ThreadState t, @Nullable Object target, boolean write, int site) {
    accessTarget(t, target, write, write, 0, 0, site, 0);
  }

  /** Accesses elements of the collection or array that an iterator or a stream refers to. */
  static void accessTargetElements(
      ThreadState t, @Nullable Object target, boolean write, int from, int to, int site) {
    accessTarget(t, target, false, write, from, to, site, 0);
  }

  /** Returns the array that holds a list's elements from index 0, if there is one. */
  static @Nullable Object backingArray(Object o, StateEffect effect) {
    if (effect.kind() == StateKind.ARRAY) {
      return effect.target(o);
    }
    return effect.kind() == StateKind.OWNER && effect.first() >= 0
        ? Memory.U.getReference(o, effect.first())
        : null;
  }

  @DontInline
  private static void accessTarget(
      ThreadState t,
      @Nullable Object target,
      boolean structure,
      boolean write,
      int from,
      int to,
      int site,
      int hops) {
    if (target == null || hops > StateEffect.MAX_HOPS) {
      return;
    }
    if (target.getClass().isArray()) {
      StateChecks.checkElements(t, target, null, write, from, to, site);
      return;
    }
    int number = structure || write ? StateTable.WRITE_SHOWN : StateTable.READ_SHOWN;
    StateEffect effect = ClassEffects.effectOn(target, number);
    if (effect.kind() != null) {
      access(t, target, effect, structure, write, from, to, site, hops);
    }
  }

  /**
   * Checks an access to an object, or passes it on to the object's target.
   *
   * @param structure true if the structure is written, false if it is read
   * @param write true if the elements in the range are written, false if they are read
   */
  @DontInline
  private static void access(
      ThreadState t,
      Object o,
      StateEffect effect,
      boolean structure,
      boolean write,
      int from,
      int to,
      int site,
      int hops) {
    switch (effect.kind()) {
      case BUFFER -> {
        StateChecks.checkStructure(t, o, effect.reported(), structure, site);
        if (!structure && to == OPEN) { // the dispatcher checks an access at an index
          BufferElements.ahead(t, o, effect, OPEN, write, site);
        }
      }
      case OWNER -> {
        if (effect.first() < 0) { // no backing array
          boolean ofValues = effect.values() && !structure;
          boolean writesStructure = structure || (write && !ofValues);
          StateChecks.checkStructure(t, o, effect.reported(), writesStructure, site);
          if (effect.values() && structure) {
            MapValues.discardIfOutgrown(StateShadows.of(t, o, true, site), o);
          } else if (ofValues && from < to && to == OPEN) {
            MapValues.checkAll(t, o, write, site);
          }
          return;
        }
        StateChecks.checkStructure(t, o, effect.reported(), structure, site);
        if (!structure && (from == LAST || from < to)) {
          int size = Memory.U.getInt(o, effect.second());
          int first = from == LAST ? size - 1 : from;
          int end = from == LAST ? size : Math.min(to, size);
          Object array = Memory.U.getReference(o, effect.first());
          StateChecks.checkElements(t, array, effect.reported(), write, first, end, site);
        }
      }
      case ARRAY -> {
        Object array = effect.target(o);
        int first = from == LAST && array != null ? ((Object[]) array).length - 1 : from;
        StateChecks.checkElements(t, array, null, write, first, from == LAST ? OPEN : to, site);
      }
      case VIEW -> {
        int offset = 0;
        int start = from;
        int end = effect.first() < 0 && !effect.values() ? from : to;
        if (effect.first() >= 0 && (from == LAST || from < to)) {
          offset = Memory.U.getInt(o, effect.first());
          int size = Memory.U.getInt(o, effect.second());
          start = from == LAST ? size - 1 : from;
          end = from == LAST ? size : Math.min(to, size);
        }
        Object target = effect.target(o);
        accessTarget(t, target, structure, write, start + offset, end + offset, site, hops + 1);
      }
      case WRAPPER -> accessTarget(t, effect.target(o), structure, write, from, to, site, hops + 1);
      case ITERATOR, ENTRY, SYNCHRONIZED -> {}
    }
  }
}
