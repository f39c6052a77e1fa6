package dev.redflag.runtime.jdk.objects.maps;

import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.jdk.objects.effects.ClassEffects;
import dev.redflag.runtime.jdk.objects.effects.StateEffect;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.thread.RecentIterators;
import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds the map of an entry. Most entries have no reference to their map. */
@NullMarked
public final class EntryMaps {
  private EntryMaps() {}

  /**
   * Returns the map that contains an entry, or a view of that map.
   *
   * @param write true to search the recent iterators of other threads too, because one of them may
   *     have passed the entry to this thread
   */
  public static @Nullable Object find(
      ThreadState t, Object entry, StateEffect effect, boolean write) {
    RecentIterators own = t.jdk.iterators;
    Object iterator = effect.field() < 0 ? iteratorAt(own, entry) : effect.target(entry);
    if (iterator != null) {
      return ClassEffects.targetOfIterator(iterator);
    }
    Object map = search(own, entry);
    for (int i = 0; write && map == null && i < RecentIterators.KNOWN; i++) {
      map = search(RecentIterators.of(i), entry);
    }
    return map;
  }

  /** Returns the recent iterator that returned the entry last. */
  @SuppressWarnings("ReferenceEquality")
  private static @Nullable Object iteratorAt(@Nullable RecentIterators recent, Object entry) {
    for (int i = 0; recent != null && i < RecentIterators.COUNT; i++) {
      Object iterator = recent.latest(i);
      if (iterator != null) {
        StateEffect effect = ClassEffects.effectOn(iterator, StateTable.NEXT);
        if (effect.entry() >= 0 && Memory.U.getReference(iterator, effect.entry()) == entry) {
          return iterator;
        }
      }
    }
    return null;
  }

  /** Searches the maps behind one thread's recent iterators and entry sets. */
  private static @Nullable Object search(@Nullable RecentIterators recent, Object entry) {
    for (int i = 0; recent != null && i < RecentIterators.COUNT; i++) {
      Object iterator = recent.get(i);
      Object view = recent.view(i);
      Object map = iterator == null ? null : ClassEffects.targetOfIterator(iterator);
      if (map != null && EntryOwners.has(map, entry)) {
        return map;
      }
      map = view == null ? null : ClassEffects.targetOfView(view);
      if (map != null && EntryOwners.has(map, entry)) {
        return map;
      }
    }
    return null;
  }
}
