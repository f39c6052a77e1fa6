package dev.redflag.runtime.jdk.objects.locations;

import dev.redflag.runtime.memory.Memory;

/**
 * Leads from a set that is made of a map to that map, which has its state: the iterators and
 * streams of the set go through the map, and parts of a {@code TreeSet} are sets of their own, made
 * of parts of one map. By the fields of the JDK's own classes (JDK 17 to 25).
 */
public final class StateOwners {
  private static final Class<?> HASHED = Memory.jdkClass("java.util.HashSet");
  private static final long HASHED_MAP = Memory.U.objectFieldOffset(HASHED, "map");
  private static final Class<?> SORTED = Memory.jdkClass("java.util.TreeSet");
  private static final long SORTED_MAP = Memory.U.objectFieldOffset(SORTED, "m");
  private static final Class<?> PART = Memory.jdkClass("java.util.TreeMap$NavigableSubMap");
  private static final long WHOLE = Memory.U.objectFieldOffset(PART, "m");

  private StateOwners() {}

  /** The object that has the state which an object owns or shows: mostly that itself. */
  public static Object of(Object o) {
    if (HASHED.isInstance(o)) {
      return known(Memory.U.getReference(o, HASHED_MAP), o);
    }
    if (SORTED.isInstance(o)) {
      Object map = Memory.U.getReference(o, SORTED_MAP);
      return known(PART.isInstance(map) ? Memory.U.getReference(map, WHOLE) : map, o);
    }
    return o;
  }

  private static Object known(Object map, Object set) {
    return map == null ? set : map; // a set that is not made yet
  }

  /** Offset of the field of a set of a class that leads to its map; -1 of all other classes. */
  public static long field(Class<?> c) {
    return HASHED.isAssignableFrom(c) ? HASHED_MAP : SORTED.isAssignableFrom(c) ? SORTED_MAP : -1;
  }
}
