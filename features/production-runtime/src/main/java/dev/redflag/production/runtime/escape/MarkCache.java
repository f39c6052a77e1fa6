package dev.redflag.production.runtime.escape;

import dev.redflag.runtime.memory.Memory;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.Stable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Inline caches for the offset of an object's mark. Each barrier has a slot, which remembers the
 * first class that it sees. The JIT compiler treats a filled slot as a constant, so a barrier on
 * that class, or on any other with the same mark field, becomes a type check and a field load.
 *
 * <p>Every use compares the class, so barriers may share a slot and threads may race to fill it.
 */
@NullMarked
public final class MarkCache {
  /** The number of slots, a power of two. */
  public static final int SLOTS = 1 << 15;

  @Stable private static final @Nullable Entry[] ENTRIES = new Entry[SLOTS];

  /**
   * The compiler trusts the final fields of a record.
   *
   * @param mark the offset of the mark in {@code type}, or -1 if its objects are not tracked
   * @param top the superclass that declares the mark
   * @param place the offset in all subclasses of {@code top}, or -1 if there is no mark. The mark
   *     of an object that is not tracked is never set.
   */
  private record Entry(Class<?> type, long mark, Class<?> top, long place) {}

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
    if (entry != null) {
      if (entry.place < 0) {
        if (entry.type == object.getClass()) {
          return false;
        }
      } else if (entry.top.isInstance(object)) {
        return Memory.U.getBoolean(object, entry.place);
      }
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
    TrackedClass found = TrackedClass.ofClass(type);
    if (ENTRIES[slot] == null && TrackedClass.isPermanent(type)) { // A slot is never cleared.
      ENTRIES[slot] = new Entry(type, found.mark, TrackedClass.topOf(type), found.place);
    }
    return found.mark;
  }
}
