package dev.redflag.detectors.multirace;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.site.SideAccess;
import dev.redflag.runtime.thread.ThreadState;
import java.util.Arrays;
import jdk.internal.vm.annotation.ForceInline;

/** The detection units of an object or array, where a unit can be more than one location. */
final class MultiRaceUnits {
  private static final long LOCK = Memory.offset(MultiRaceUnits.class, "lock");
  private static final int WHOLE = Integer.MAX_VALUE;

  @SuppressWarnings("unused") // through LOCK
  private volatile int lock;

  /**
   * By number; null until first accessed. Elements are set once, under the lock; the array is
   * replaced, under the lock, to grow.
   */
  private volatile MultiRaceVarState[] units = new MultiRaceVarState[1];

  /** The number of locations in a unit. */
  private final int unitLength;

  /** The allocation site as a setting names it; null if it is not known. */
  private final String origin;

  /** Cached without a lock, because a unit can warn in every time frame. */
  private String splittingSetting;

  MultiRaceUnits(Object side, Granularity granularity, String origin) {
    this.unitLength = unitLength(side, granularity);
    this.origin = origin;
  }

  private static int unitLength(Object side, Granularity granularity) {
    int ofFields = granularity.wholeObjects() ? WHOLE : 1;
    if (!(side instanceof TableShadow shadow)) {
      return ofFields;
    }
    int block = granularity.arrayBlock() == 0 ? WHOLE : granularity.arrayBlock();
    return switch (shadow.holds()) {
      case ELEMENTS -> shadow.length() == 1 ? 1 : block;
      case FIELDS -> ofFields;
      case STATICS, STATE -> 1;
    };
  }

  /** Returns the units of a side, or null if it has none yet. */
  @ForceInline
  static MultiRaceUnits find(Object side, int site) {
    return (MultiRaceUnits) SideAccess.unit(side, site);
  }

  /** Returns the object or array of a side, or null if there is none, as in a replay. */
  static Object objectOf(Object side) {
    return side instanceof TableShadow shadow ? shadow.get() : SideAccess.owner(side);
  }

  /** Returns true if all locations are one unit. */
  boolean isWhole() {
    return unitLength == WHOLE;
  }

  /** Returns the first location of a location's unit. */
  int startOf(int ordinal) {
    return number(ordinal) * unitLength;
  }

  /** Returns the location after a location's unit, which is at most {@code length}. */
  int endOf(int ordinal, int length) {
    return (int) Math.min((long) startOf(ordinal) + unitLength, length);
  }

  /** Returns the unit of a location, which is created at its first access. */
  MultiRaceVarState unitOf(int ordinal) {
    return get(number(ordinal));
  }

  /** Returns true if an access repeats one to the same unit in the thread's time frame. */
  @ForceInline
  boolean covers(ThreadState t, int ordinal, boolean write) {
    MultiRaceVarState[] u = units;
    int number = number(ordinal);
    MultiRaceVarState unit = ordinal >= 0 && number < u.length ? element(u, number) : null;
    return unit != null && unit.covers(t, write);
  }

  @ForceInline
  private int number(int ordinal) {
    return unitLength == 1 ? ordinal : isWhole() ? 0 : ordinal / unitLength;
  }

  /**
   * Returns the setting that makes each location of this side a unit, for the objects of its
   * allocation site or else of its type. Returns null if neither is known.
   */
  String splittingSetting(Object side) {
    String known = splittingSetting;
    if (known == null) {
      known = settingFor(side);
      splittingSetting = known;
    }
    return known;
  }

  private String settingFor(Object side) {
    Object object = objectOf(side);
    if (object == null) {
      return null;
    }
    boolean hasElements =
        side instanceof TableShadow shadow && shadow.holds() == TableShadow.Holds.ELEMENTS;
    return (hasElements ? "array=1@" : "fields@")
        + (origin != null
            ? AllocationSelector.PREFIX + origin
            : MultiRaceSettings.withoutDollars(object.getClass().getTypeName()));
  }

  private MultiRaceVarState get(int number) {
    MultiRaceVarState[] u = units;
    MultiRaceVarState there = number < u.length ? element(u, number) : null;
    return there != null ? there : make(number);
  }

  private static MultiRaceVarState element(MultiRaceVarState[] u, int number) {
    return (MultiRaceVarState) Memory.U.getReferenceAcquire(u, offset(number));
  }

  private static long offset(int number) {
    return Memory.REFERENCES + ((long) number << Memory.REFERENCE_SHIFT);
  }

  private MultiRaceVarState make(int number) {
    Memory.lock(this, LOCK);
    try {
      MultiRaceVarState[] u = units;
      if (number >= u.length) {
        u = Arrays.copyOf(units, Math.max(number + 1, u.length << 1));
        units = u;
      }
      if (u[number] == null) {
        MultiRaceVarState made = new MultiRaceVarState();
        made.coarse = unitLength > 1;
        Memory.U.putReferenceRelease(u, offset(number), made);
      }
      return u[number];
    } finally {
      Memory.unlock(this, LOCK);
    }
  }
}
