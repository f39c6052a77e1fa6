package dev.redflag.runtime.mode.escape;

import dev.redflag.runtime.memory.Memory;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.Stable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Inline caches for the offset of an object's mark. Each barrier has a slot, which remembers the
 * first class that it sees. The JIT compiler treats a filled slot as a constant, so a barrier on
 * that class becomes a class comparison and a field load.
 *
 * <p>Every use compares the class, so barriers may share a slot and threads may race to fill it.
 */
@NullMarked
public final class MarkCache {
  /** The number of slots, a power of two. */
  public static final int SLOTS = 1 << 15;

  private static final ClassLoader APPLICATION = ClassLoader.getSystemClassLoader();

  @Stable private static final @Nullable Entry[] ENTRIES = new Entry[SLOTS];

  /** The compiler trusts the final fields of a record. */
  private record Entry(Class<?> type, long mark) {}

  private MarkCache() {}

  /** Whether an object has a mark that the barriers maintain. */
  @ForceInline
  public static boolean isTracked(Object object, int slot) {
    Entry entry = ENTRIES[slot];
    Class<?> type = object.getClass();
    return (entry != null && entry.type == type ? entry.mark : lookUp(type, slot)) >= 0;
  }

  /** Whether an object is marked as local to its thread. */
  @ForceInline
  public static boolean isLocal(Object object, int slot) {
    Entry entry = ENTRIES[slot];
    if (entry != null && entry.type == object.getClass()) {
      return entry.mark >= 0 && Memory.U.getBoolean(object, entry.mark);
    }
    return isLocalUncached(object, slot);
  }

  @DontInline
  private static boolean isLocalUncached(Object object, int slot) {
    long mark = lookUp(object.getClass(), slot);
    return mark >= 0 && Memory.U.getBoolean(object, mark);
  }

  @DontInline
  private static long lookUp(Class<?> type, int slot) {
    long mark = TrackedClass.ofClass(type).mark;
    if (ENTRIES[slot] == null) {
      // A slot is never cleared, so it must not keep a class loader alive that could be unloaded.
      ClassLoader loader = type.getClassLoader();
      if (loader == null || loader == APPLICATION) {
        ENTRIES[slot] = new Entry(type, mark);
      }
    }
    return mark;
  }
}
