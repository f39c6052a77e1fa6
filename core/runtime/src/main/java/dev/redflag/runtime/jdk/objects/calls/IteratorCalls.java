package dev.redflag.runtime.jdk.objects.calls;

import static dev.redflag.runtime.jdk.objects.locations.StateChecks.OPEN;

import dev.redflag.runtime.hot.YoungCells;
import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.jdk.objects.effects.ClassEffects;
import dev.redflag.runtime.jdk.objects.effects.ClassTraits;
import dev.redflag.runtime.jdk.objects.effects.ProgramOverrides;
import dev.redflag.runtime.jdk.objects.effects.StateEffect;
import dev.redflag.runtime.jdk.objects.locations.StateChecks;
import dev.redflag.runtime.jdk.objects.maps.EntryMaps;
import dev.redflag.runtime.jdk.objects.maps.MapValues;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.DontInline;
import org.jspecify.annotations.NullMarked;

/**
 * Checks calls on iterators, and on the map entries that they return. A call on an iterator
 * accesses both the iterator's own position and the traversed collection.
 */
@NullMarked
final class IteratorCalls {
  private IteratorCalls() {}

  /** Checks the accesses that are known before the call. */
  static void before(ThreadState t, Object iterator, StateEffect effect, int number, int site) {
    String method = StateTable.method(number).name();
    if (effect.access().write() && effect.isCertain()) {
      checkMove(t, iterator, effect.reported(), method, site);
    } else {
      StateChecks.checkStructure(t, iterator, effect.reported(), false, site);
    }
    if (method.equals("hasNext") && ClassEffects.traitsOf(iterator).knowsItsEnd()) {
      return;
    }
    if (effect.field() >= 0) {
      // A method that writes only if it returns, such as remove, just reads the structure for now.
      beforeTraversal(t, iterator, effect, effect.isOnReturn() ? "" : method, site);
    }
  }

  /** Checks the writes that a method makes only if it returns. */
  static void after(ThreadState t, Object iterator, StateEffect effect, int number, int site) {
    if (effect.isOnReturn()) {
      StateChecks.checkStructure(t, iterator, effect.reported(), true, site);
      if (effect.field() >= 0) {
        checkTraversed(t, iterator, effect, StateTable.method(number).name(), site);
      }
    }
  }

  /** Checks the access to the traversed collection, and remembers an iterator over map entries. */
  static void beforeTraversal(
      ThreadState t, Object iterator, StateEffect effect, String method, int site) {
    checkTraversed(t, iterator, effect, method, site);
    if (effect.entry() >= 0 && method.equals("next")) {
      t.jdk.recentIterators().add(iterator);
    }
  }

  /** Checks a read of the structure of the traversed collection. */
  static void readTraversed(ThreadState t, Object iterator, StateEffect effect, int site) {
    if (effect.field() >= 0) {
      checkTraversed(t, iterator, effect, "hasNext", site);
    }
  }

  /** Checks a call on an entry: it reads the map's structure, and reads or writes one value. */
  static void beforeEntryCall(ThreadState t, Object entry, StateEffect effect, int site) {
    boolean write = effect.access().write();
    Object map = EntryMaps.find(t, entry, effect, write);
    if (map != null) {
      Views.accessTargetStructure(t, map, false, site);
      MapValues.checkEntry(t, map, entry, write, site);
    }
  }

  /** A move writes the position, except at the end, where the iterator throws and only reads it. */
  private static void checkMove(
      ThreadState t, Object iterator, String name, String method, int site) {
    TableShadow cached = t.arrays.cached(iterator);
    if (cached != null
        ? StateChecks.isRedundant(t, cached, 0, true)
        : YoungCells.isWrittenNow(t, iterator)) {
      return;
    }
    boolean write = !ClassEffects.traitsOf(iterator).isAtEnd(iterator, method);
    StateChecks.checkStructure(t, iterator, name, write, site);
  }

  @DontInline
  private static void checkTraversed(
      ThreadState t, Object iterator, StateEffect effect, String method, int site) {
    Object traversed = effect.target(iterator);
    if (ProgramOverrides.iteratorRunsProgram(iterator, traversed, method)
        || (ClassTraits.traversesCopy(iterator) && !method.equals("remove"))) {
      return;
    }
    int next = effect.first() < 0 ? 0 : Memory.U.getInt(iterator, effect.first());
    switch (method) {
      case "remove", "add" -> Views.accessTargetStructure(t, traversed, true, site);
      case "set" -> {
        int last = effect.first() < 0 ? 0 : Memory.U.getInt(iterator, effect.second());
        Views.accessTargetElements(t, traversed, true, last, last + 1, site);
      }
      case "next" -> {
        Views.accessTargetElements(t, traversed, false, next, next + 1, site);
        if (effect.values()) {
          MapValues.checkNext(t, iterator, traversed, site);
        }
      }
      case "previous" -> Views.accessTargetElements(t, traversed, false, next - 1, next, site);
      case "forEachRemaining" -> {
        boolean structureOnly = effect.first() < 0 && !effect.values();
        Views.accessTargetElements(t, traversed, false, next, structureOnly ? next : OPEN, site);
      }
      default -> Views.accessTargetStructure(t, traversed, false, site);
    }
  }
}
