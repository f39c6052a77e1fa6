package dev.redflag.runtime.jdk.objects.calls;

import dev.redflag.runtime.jdk.objects.effects.ClassTraits;
import dev.redflag.runtime.jdk.objects.locations.StateOwners;
import dev.redflag.runtime.jdk.objects.maps.MapPlaces;
import dev.redflag.runtime.memory.Memory;

/**
 * How many elements a collection of the program holds whose superclass in the JDK keeps no size
 * itself, by the fields of that class (JDK 17 to 25): methods of the program are not asked.
 */
final class InnerSize {
  private static final Class<?> DEQUE = Memory.jdkClass("java.util.ArrayDeque");
  private static final long ELEMENTS = Memory.U.objectFieldOffset(DEQUE, "elements");
  private static final long HEAD = Memory.U.objectFieldOffset(DEQUE, "head");
  private static final long TAIL = Memory.U.objectFieldOffset(DEQUE, "tail");

  private InnerSize() {}

  /** The number; -1 where it is not known. */
  static int of(Object o) {
    Object map = StateOwners.of(o);
    if (map != o) {
      return ofMap(map);
    }
    if (DEQUE.isInstance(o)) {
      Object[] elements = (Object[]) Memory.U.getReference(o, ELEMENTS);
      int size = Memory.U.getInt(o, TAIL) - Memory.U.getInt(o, HEAD);
      return elements == null ? -1 : size < 0 ? size + elements.length : size;
    }
    return -1;
  }

  private static int ofMap(Object map) {
    boolean told =
        map.getClass().getClassLoader() == null && ClassTraits.hasValueLocations(map.getClass());
    return told ? MapPlaces.size(map) : -1;
  }
}
