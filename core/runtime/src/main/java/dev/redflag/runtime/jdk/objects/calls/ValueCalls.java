package dev.redflag.runtime.jdk.objects.calls;

import static dev.redflag.runtime.detector.InstalledFastPath.FAST_PATH;

import dev.redflag.runtime.hot.YoungCells;
import dev.redflag.runtime.jdk.objects.Outcome;
import dev.redflag.runtime.jdk.objects.StateKind;
import dev.redflag.runtime.jdk.objects.StatePart;
import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.jdk.objects.effects.CallEffect;
import dev.redflag.runtime.jdk.objects.effects.ProgramOverrides;
import dev.redflag.runtime.jdk.objects.effects.SiteEffects;
import dev.redflag.runtime.jdk.objects.effects.StateEffect;
import dev.redflag.runtime.jdk.objects.locations.CoarseStates;
import dev.redflag.runtime.jdk.objects.locations.StateChecks;
import dev.redflag.runtime.jdk.objects.locations.StateShadows;
import dev.redflag.runtime.jdk.objects.maps.MapPlaces;
import dev.redflag.runtime.jdk.objects.maps.MapValues;
import dev.redflag.runtime.lone.LoneThread;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.shadow.ValueShadow;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.util.Map;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/**
 * Calls on maps that read or write the value under a key: each value is a location of its own,
 * beside the structure, which each call reads or writes as well.
 */
public final class ValueCalls {
  private ValueCalls() {}

  /**
   * Before a call that may read or write the value under a key.
   *
   * @param site where it stands; 0 where it does not count, in all hooks
   */
  public static void call(Object receiver, Object key, int number, int site) {
    if (StateChecks.ON && !LoneThread.skipsAll() && receiver != null && site != 0) {
      called(Threads.current(), receiver, key, number, site);
    }
  }

  /** The same, with the thread's state at hand. */
  @ForceInline
  public static void call(Object receiver, Object key, int number, int site, ThreadState t) {
    if (StateChecks.ON
        && !t.ignoresHistory()
        && receiver != null
        && site != 0
        && !isRedundant(receiver, key, number, site, t)) {
      called(t, receiver, key, number, site);
    }
  }

  // ---- fast path --------------------------------------------------------------------------------

  /**
   * Whether a call of the kind that the site met first has to do with no state, or is a read that
   * changes nothing in the shadows now. A value that was accessed in the present epoch was so by a
   * call that has read the structure as well.
   */
  @ForceInline
  private static boolean isRedundant(
      Object receiver, Object key, int number, int site, ThreadState t) {
    CallEffect call = StateChecks.WORDS ? SiteEffects.first(site) : null;
    if (call == null || !call.isOf(receiver.getClass(), number)) {
      return false;
    }
    if (!call.inPlace()) {
      return call.way() == CallEffect.Way.NONE;
    }
    TableShadow state = t.arrays.cached(receiver);
    if (state == null) {
      return false;
    }
    if (call.way() == CallEffect.Way.READ) { // of a map whose values are one
      return FAST_PATH.isRedundantRead(t, state, 0);
    }
    return FAST_PATH.isRedundantWrite(t, state, 0) || isRedundant(t, receiver, state, key);
  }

  private static boolean isRedundant(ThreadState t, Object map, TableShadow state, Object key) {
    ValueShadow values = state.values();
    long place = values == null ? MapPlaces.UNKNOWN : MapPlaces.atHand(map, key);
    if (place == MapPlaces.UNKNOWN) {
      return false;
    }
    if (place == MapPlaces.NONE) {
      return FAST_PATH.isRedundantRead(t, state, 0);
    }
    for (ValueShadow level = values; level != null; level = level.next()) {
      int location = level.find(place);
      if (location >= 0) {
        return FAST_PATH.isRedundantRead(t, level.locations(), location);
      }
    }
    return false;
  }

  // ---- all calls --------------------------------------------------------------------------------

  @DontInline
  private static void called(ThreadState t, Object receiver, Object key, int number, int site) {
    CallEffect call = SiteEffects.cached(receiver, number, site);
    if (call == null) {
      call = SiteEffects.find(t, receiver, number, site);
    }
    if (call.way() == CallEffect.Way.NONE || t.inRuntime) {
      return;
    }
    try {
      if (call.way() == CallEffect.Way.READ_VALUE) {
        read(t, receiver, call.effect(), key, site);
      } else {
        if (call.mayBeCoarse()) {
          CoarseStates.before(t, receiver, -1, number, site);
        }
        apply(t, receiver, key, call.effect(), number & ~StateTable.EXACT, site);
      }
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }

  /** A call that reads the structure of a map and the value under a key, in a few looks. */
  @DontInline
  private static void read(ThreadState t, Object map, StateEffect effect, Object key, int site) {
    boolean isPermitted = StateChecks.tryCached(t, map, 0, site, false);
    if (!isPermitted && StateShadows.trySkip(t, map)) {
      return;
    }
    TableShadow state =
        isPermitted ? t.arrays.stateOf(map) : StateShadows.recordOrFind(t, map, false, site);
    if (state == null) {
      if (!YoungCells.isWrittenNow(t, map)) {
        MapValues.checkValue(t, map, MapPlaces.of(map, key), key, false, site);
      }
      return;
    }
    if (!isPermitted && !StateChecks.tryComplete(t, map, 0, site, false)) {
      StateChecks.check(t, state, 0, effect.reported(), false, site);
    }
    if (!MapValues.isCovered(t, state)) {
      long place = MapPlaces.of(map, key);
      if (place != MapPlaces.NONE) {
        MapValues.checkSlot(t, map, state, place, key, false, site);
      }
    }
  }

  @DontInline
  private static void apply(
      ThreadState t, Object receiver, Object key, StateEffect effect, int number, int site) {
    if (effect.kind() == StateKind.WRAPPER) {
      call(ProgramOverrides.forwardingTarget(receiver, effect, number), key, number, site);
      return;
    }
    Object map = effect.access().part() == StatePart.VALUE ? mapOf(receiver, effect, number) : null;
    if (map == null) {
      StateCalls.dispatch(t, receiver, effect, -1, number, site);
      return;
    }
    boolean certain = effect.isCertain();
    boolean readsFirst = certain || effect.isOfFunction();
    long place = readsFirst ? place(receiver, map, key) : MapPlaces.NONE;
    boolean structure = certain && place != MapPlaces.NONE && isMoving(receiver, effect);
    if (structure) {
      CoarseStates.beforeMove(t, map, site);
    }
    if (place == MapPlaces.NONE && effect.isOfFunction() && insertsAbsentKey(number)) {
      t.jdk.readsForWrite = true;
    }
    try {
      Views.accessStructure(t, receiver, effect, structure, site);
    } finally {
      t.jdk.readsForWrite = false;
    }
    if (!structure) {
      MapValues.checkValue(t, map, place, key, false, site);
    }
  }

  /** Returns true if a method with a function adds a key that the map lacks. */
  private static boolean insertsAbsentKey(int number) {
    return !StateTable.method(number).name().equals("computeIfPresent");
  }

  /** Checks a read of the value under a key. */
  static void readValue(
      ThreadState t, Object receiver, Object key, StateEffect effect, int number, int site) {
    Object map = mapOf(receiver, effect, number);
    if (map != null) {
      MapValues.checkValue(t, map, place(receiver, map, key), key, false, site);
    }
  }

  /** The place of the value that a map, or a part of it, finds under a key. */
  private static long place(Object receiver, Object map, Object key) {
    return receiver != map && MapPlaces.isOutside(receiver, map, key)
        ? MapPlaces.NONE
        : MapPlaces.of(map, key);
  }

  /** Whether what a call comes by is moved to the end: a change of the structure. */
  private static boolean isMoving(Object o, StateEffect effect) {
    return effect.flag() >= 0 && Memory.U.getBoolean(o, effect.flag()) == effect.access().when();
  }

  /** The map that a method works on whose values are told apart; null where there is none. */
  private static Object mapOf(Object o, StateEffect effect, int number) {
    return ProgramOverrides.viewRunsProgram(o, effect, number)
        ? null
        : MapValues.mapBehind(o, effect);
  }

  // ---- outcomes ---------------------------------------------------------------------------------

  /**
   * Before such a call whose outcome tells what it did.
   *
   * @return what tells it afterwards
   */
  @DontInline
  public static long count(Object receiver, Object key, int number, int site) {
    try {
      CallEffect known = receiver == null || site == 0 ? null : SiteEffects.first(site);
      if (known != null && known.isOfValue(receiver.getClass(), number)) {
        ThreadState t = Threads.current();
        if (!t.inRuntime) {
          StateChecks.checkStructure(t, receiver, known.effect().reported(), false, site);
        }
        return MapPlaces.structure(receiver);
      }
      call(receiver, key, number, site);
      return StateChecks.ON && site != 0 ? counted(receiver, key, number, site, 0) : 0;
    } catch (Throwable error) {
      Faults.caught(error);
      return 0;
    }
  }

  private static long counted(Object receiver, Object key, int number, int site, int hops) {
    if (receiver == null || hops > StateEffect.MAX_HOPS) {
      return 0;
    }
    StateEffect effect = SiteEffects.effect(receiver, number, site);
    if (effect.kind() == StateKind.WRAPPER) {
      return counted(
          ProgramOverrides.forwardingTarget(receiver, effect, number), key, number, site, hops + 1);
    }
    if (effect.kind() == null || effect.access().part() != StatePart.VALUE) {
      return (long) CountingCalls.readCounter(receiver, number, site, 0) << 32;
    }
    Object map = mapOf(receiver, effect, number & ~StateTable.EXACT);
    if (map == null) {
      return 0;
    }
    boolean isNull =
        effect.access().outcome() == Outcome.GROWN
            && MapPlaces.isNull(map, place(receiver, map, key));
    return MapPlaces.structure(map) | (isNull ? 1 : 0);
  }

  /**
   * Such a call has returned.
   *
   * @param result what it returned, if that is an object
   * @param told the same, if it is a number or a boolean
   * @param kept what {@link #count} has returned
   */
  @DontInline
  public static void returned(
      Object receiver, Object key, Object result, int told, long kept, int number, int site) {
    if (!StateChecks.ON || LoneThread.skipsAll() || receiver == null || site == 0) {
      return;
    }
    CallEffect known = SiteEffects.first(site);
    if (known != null && known.isOfValue(receiver.getClass(), number)) {
      boolean done = result != null || told != 0;
      returned(Threads.current(), receiver, key, done, kept, known, site);
      return;
    }
    StateEffect effect = SiteEffects.effect(receiver, number, site);
    if (effect.kind() == StateKind.WRAPPER) {
      returned(
          ProgramOverrides.forwardingTarget(receiver, effect, number),
          key,
          result,
          told,
          kept,
          number,
          site);
      return;
    }
    if (effect.kind() == null) {
      return;
    }
    Outcome outcome = effect.access().outcome();
    if (effect.access().part() != StatePart.VALUE && outcome != Outcome.HANDED) {
      if (outcome.isCounted()) {
        CountingCalls.after(receiver, result, (int) (kept >>> 32), number, site);
      } else {
        ResultEffects.after(receiver, key, result == null ? told : 1, number, site);
      }
      return;
    }
    ThreadState t = Threads.current();
    if (t.inRuntime) {
      return;
    }
    try {
      Object map = mapOf(receiver, effect, number & ~StateTable.EXACT);
      if (map == null) {
        return;
      }
      if (outcome == Outcome.HANDED) {
        handed(t, map, result, site);
      } else if (MapPlaces.structure(map) >>> 1 != kept >>> 1) {
        Views.accessStructure(t, receiver, effect, true, site);
      } else {
        long place = place(receiver, map, key);
        boolean done = result != null || told != 0;
        boolean wasNull = (kept & 1) != 0;
        boolean write = isWrite(outcome, place, done, wasNull, number);
        boolean comesBy = place != MapPlaces.NONE && (write || outcome != Outcome.CHANGED);
        if (comesBy && isMoving(receiver, effect)) {
          Views.accessStructure(t, receiver, effect, true, site);
        } else {
          MapValues.checkValue(t, map, place, key, write, site);
        }
      }
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }

  /** The same of a call on a map that hands nothing to the program, in a few looks. */
  private static void returned(
      ThreadState t, Object map, Object key, boolean done, long kept, CallEffect call, int site) {
    if (t.inRuntime) {
      return;
    }
    try {
      boolean changed = MapPlaces.structure(map) >>> 1 != kept >>> 1;
      TableShadow state =
          changed ? StateShadows.of(t, map, true, site) : StateShadows.ofValues(t, map);
      if (changed) {
        StateChecks.check(t, state, 0, call.effect().reported(), true, site);
        MapValues.discardIfOutgrown(state, map);
      } else if (!MapValues.isCovered(t, state)) {
        long place = MapPlaces.of(map, key);
        if (place != MapPlaces.NONE) {
          Outcome outcome = call.effect().access().outcome();
          MapValues.checkSlot(
              t, map, state, place, key, isWrite(outcome, place, done, false, call.number()), site);
        }
      }
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }

  /** Whether a call has written the value under its key, by its outcome. */
  private static boolean isWrite(
      Outcome outcome, long place, boolean done, boolean wasNull, int number) {
    return switch (outcome) {
      case RETURNED -> true;
      case ABSENT -> !done; // there was a null
      case GROWN -> done && wasNull;
      case CHANGED ->
          done // or what was replaced is a null
              || place > 0 && StateTable.method(number & ~StateTable.EXACT).arity() == 2;
      case STORED -> done;
      default -> false;
    };
  }

  /** A copy of an entry was handed out. */
  private static void handed(ThreadState t, Object map, Object entry, int site) {
    if (entry instanceof Map.Entry<?, ?> e && entry.getClass().getClassLoader() == null) {
      boolean outer = t.enterRuntime();
      Object key;
      try {
        key = e.getKey();
      } finally {
        t.inRuntime = outer;
      }
      MapValues.checkValue(t, map, MapPlaces.of(map, key), key, false, site);
    }
  }
}
