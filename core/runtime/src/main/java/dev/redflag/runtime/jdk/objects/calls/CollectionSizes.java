package dev.redflag.runtime.jdk.objects.calls;

import dev.redflag.runtime.jdk.objects.StateClass;
import dev.redflag.runtime.jdk.objects.StateKind;
import dev.redflag.runtime.jdk.objects.effects.ClassEffects;
import dev.redflag.runtime.jdk.objects.effects.ClassHierarchy;
import dev.redflag.runtime.jdk.objects.effects.ProgramOverrides;
import dev.redflag.runtime.jdk.objects.effects.StateEffect;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.thread.ThreadState;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds the size of a collection or map without running program code or acquiring a lock. */
@NullMarked
final class CollectionSizes {
  private CollectionSizes() {}

  /** Follows views to the owner of the state, and returns its size, or -1 if that is unknown. */
  static int ofOwner(ThreadState t, Object start, StateEffect startEffect) {
    Object o = start;
    StateEffect effect = startEffect;
    for (int hops = 0; effect.kind() == StateKind.VIEW && hops < StateEffect.MAX_HOPS; hops++) {
      o = effect.target(o);
      if (o == null) {
        return -1;
      }
      effect = ClassEffects.readOf(o);
    }
    if (effect.kind() != StateKind.OWNER) {
      return -1;
    }
    if (o.getClass().getClassLoader() != null) { // the program may override size()
      long offset = ClassEffects.traitsOf(o).sizeOffset();
      return offset < 0 ? InnerSize.of(o) : Memory.U.getInt(o, offset);
    }
    return callSize(t, o);
  }

  /** Returns false only for a map that is known to be empty. */
  static boolean mayHaveEntries(ThreadState t, @Nullable Object map) {
    return !(map instanceof Map<?, ?> m) || !canCallSize(m) || callSize(t, m) > 0;
  }

  /** Returns true only for a collection that is known to have an element. */
  static boolean isKnownNonEmpty(ThreadState t, Object o) {
    return canCallSize(o) ? callSize(t, o) > 0 : isViewOfNonEmptyProgramMap(o);
  }

  /** Returns true if the object's {@code size} method is JDK code that acquires no lock. */
  static boolean canCallSize(Object o) {
    Class<?> c = o.getClass();
    if (c.getClassLoader() != null) {
      return false;
    }
    StateClass row = ClassHierarchy.rowOf(c);
    if (row != null) {
      return row.kind() == StateKind.OWNER
          || row.kind() == StateKind.ARRAY
          || (row.kind() == StateKind.VIEW && !(o instanceof List) && isViewOfJdkMap(o));
    }
    String name = c.getName();
    return name.startsWith("java.util.ImmutableCollections$")
        || name.startsWith("java.util.Collections$Empty")
        || name.startsWith("java.util.Collections$Singleton");
  }

  /** Calls {@code size} on a JDK collection or map. Returns -1 for other objects. */
  static int callSize(ThreadState t, Object o) {
    boolean outer = t.enterRuntime();
    try {
      if (o instanceof Collection<?> collection) {
        return collection.size();
      }
      return o instanceof Map<?, ?> map ? map.size() : -1;
    } finally {
      t.inRuntime = outer;
    }
  }

  private static boolean isViewOfJdkMap(Object view) {
    Object map = ClassEffects.targetOfView(view);
    if (map == null || map.getClass().getClassLoader() != null) {
      return false;
    }
    StateClass row = ClassHierarchy.rowOf(map.getClass());
    return row != null && row.kind() == StateKind.OWNER;
  }

  /** The map's class must override none of the methods that its views call. */
  private static boolean isViewOfNonEmptyProgramMap(Object o) {
    StateEffect effect = ClassEffects.readOf(o);
    if (o.getClass().getClassLoader() != null || effect.kind() != StateKind.VIEW) {
      return false;
    }
    if (!(effect.target(o) instanceof Map<?, ?> map) || map.getClass().getClassLoader() == null) {
      return false;
    }
    long offset = ClassEffects.traitsOf(map).sizeOffset();
    return offset >= 0
        && !ProgramOverrides.anyViewMayCall(map.getClass())
        && Memory.U.getInt(map, offset) > 0;
  }
}
