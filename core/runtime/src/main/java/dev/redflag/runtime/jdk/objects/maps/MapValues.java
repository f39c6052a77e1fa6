package dev.redflag.runtime.jdk.objects.maps;

import static dev.redflag.runtime.detector.InstalledFastPath.FAST_PATH;

import dev.redflag.runtime.doubt.OpaqueKeys;
import dev.redflag.runtime.jdk.objects.StateKind;
import dev.redflag.runtime.jdk.objects.effects.ClassEffects;
import dev.redflag.runtime.jdk.objects.effects.StateEffect;
import dev.redflag.runtime.jdk.objects.locations.CoarseStates;
import dev.redflag.runtime.jdk.objects.locations.StateChecks;
import dev.redflag.runtime.jdk.objects.locations.StateShadows;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.race.Stacks;
import dev.redflag.runtime.shadow.ShadowRoom;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.shadow.ValueShadow;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.DontInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks accesses to the values of a map. Each value is a location, identified by its slot in the
 * map ({@link MapPlaces}). Every call that accesses a value also accesses the structure.
 *
 * <p>A thread that has written the structure in its current epoch records no accesses to values. An
 * access that races with one of them also reads or writes the structure, so it races with that
 * write of the structure.
 */
@NullMarked
public final class MapValues {
  private MapValues() {}

  /**
   * Follows views and wrappers to a map whose values are locations. Returns null for other maps.
   */
  public static @Nullable Object mapBehind(Object start, StateEffect startEffect) {
    Object o = start;
    StateEffect effect = startEffect;
    for (int hops = 0; hops < StateEffect.MAX_HOPS; hops++) {
      if (effect.kind() == StateKind.OWNER) {
        return effect.values() ? o : null;
      }
      if (effect.kind() != StateKind.VIEW && effect.kind() != StateKind.WRAPPER) {
        return null;
      }
      o = effect.target(o);
      if (o == null) {
        return null;
      }
      effect = ClassEffects.readOf(o);
    }
    return null;
  }

  /** Checks an access to the value of an entry that belongs to a map or a view of a map. */
  public static void checkEntry(ThreadState t, Object view, Object entry, boolean write, int site) {
    Object map = mapBehind(view, ClassEffects.readOf(view));
    if (map != null) {
      checkValue(t, map, MapPlaces.ofEntry(map, entry), null, write, site);
    }
  }

  /** Checks the read of the value that an iterator is about to return. */
  public static void checkNext(ThreadState t, Object iterator, @Nullable Object view, int site) {
    Object map = view == null ? null : mapBehind(view, ClassEffects.readOf(view));
    if (map != null) {
      checkValue(t, map, MapPlaces.next(iterator, map), null, false, site);
    }
  }

  /** Checks the reads of a search for a value: up to the match if there was one, otherwise all. */
  public static void checkSearch(
      ThreadState t, Object map, @Nullable Object value, boolean found, int site) {
    checkWalk(t, map, value, found, false, site);
  }

  /** Checks an access to all values of a map. */
  public static void checkAll(ThreadState t, Object map, boolean write, int site) {
    checkWalk(t, map, null, false, write, site);
  }

  private static void checkWalk(
      ThreadState t, Object map, @Nullable Object sought, boolean stops, boolean write, int site) {
    TableShadow state = StateShadows.ofValues(t, map);
    if (!isCovered(t, state)) {
      MapPlaces.Walk walk = new MapPlaces.Walk(map, sought, stops);
      for (int i = 0; i < walk.count(); i++) {
        checkSlot(t, map, state, walk.place(i), null, write, site);
      }
    }
  }

  /** Checks an access to the value in a slot, unless the slot is {@link MapPlaces#NONE}. */
  public static void checkValue(
      ThreadState t, Object map, long slot, @Nullable Object key, boolean write, int site) {
    if (slot != MapPlaces.NONE) {
      TableShadow state = StateShadows.ofValues(t, map);
      if (!isCovered(t, state)) {
        checkSlot(t, map, state, slot, key, write, site);
      }
    }
  }

  /** Returns true if the thread has written the map's structure in its current epoch. */
  public static boolean isCovered(ThreadState t, TableShadow state) {
    return StateChecks.EPOCHS && FAST_PATH.isRedundantWrite(t, state, 0);
  }

  /** Checks an access to the value in an existing slot, given the shadow of the map's structure. */
  @DontInline
  public static void checkSlot(
      ThreadState t,
      Object map,
      TableShadow state,
      long slot,
      @Nullable Object key,
      boolean write,
      int site) {
    ValueShadow level = state.values();
    if (!state.isKept() || (level == null && ShadowRoom.isShort())) {
      ShadowRoom.leftOut();
      return;
    }
    if (level == null) {
      level = state.makeValues(MapPlaces.size(map));
    }
    int location = level.enter(slot);
    while (location < 0) {
      level = level.next(MapPlaces.size(map));
      location = level.enter(slot);
    }
    TableShadow locations = level.locations();
    if (StateChecks.needsNames(t)) {
      locations.name(ClassEffects.readOf(map).reported());
    }
    Object opaqueKey = slot == MapPlaces.OTHER ? key : null;
    if (opaqueKey != null && !StateChecks.isRedundant(t, locations, location, write)) {
      OpaqueKeys.record(t, map, site, opaqueKey);
    }
    int added = t.history.added();
    if (StateChecks.recordAccess(t, locations, location, write, site)) {
      if (opaqueKey != null && t.prior.doubt == null) {
        t.prior.doubt = OpaqueKeys.doubt(t, map, opaqueKey);
      }
      if (t.prior.doubt == null) {
        t.prior.doubt = CoarseStates.doubtOfValue(t, site);
      }
      Races.state(t, map, ClassEffects.readOf(map).reported(), site, write);
    }
    Stacks.noteObject(t, added, map);
  }

  /** After a write of the structure, discards the shadows of the values if the map outgrew them. */
  public static void discardIfOutgrown(TableShadow state, Object map) {
    ValueShadow values = state.values();
    if (values != null && values.isOutgrown(MapPlaces.size(map))) {
      state.forgetValues();
    }
  }
}
