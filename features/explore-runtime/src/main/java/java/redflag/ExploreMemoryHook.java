package java.redflag;

import dev.redflag.explore.runtime.hook.MemoryHooks;
import dev.redflag.explore.runtime.memory.PlainObjects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What application code calls if reads may be stale; see {@link MemoryHooks}. */
@NullMarked
public final class ExploreMemoryHook {
  private ExploreMemoryHook() {}

  /** Runs before an instruction accesses an element at an index, or a field of a type. */
  public static void access(@Nullable Object holder, int indexOrType, int mode, String point) {
    MemoryHooks.beforeAccess(holder, null, indexOrType, mode, point);
  }

  /** Runs before an access through a handle or an atomic class. */
  public static void call(
      @Nullable Object receiver, @Nullable Object target, long index, int mode, String point) {
    MemoryHooks.beforeAccess(receiver, target, index, mode, point);
  }

  /** Runs after an access. */
  public static void accessed() {
    MemoryHooks.afterAccess();
  }

  /** Runs before a fence. */
  public static void fence(boolean acquires, boolean releases) {
    MemoryHooks.onFence(acquires, releases);
  }

  /** Runs after code whose accesses have no hooks. */
  public static void unobserved() {
    MemoryHooks.onUnobserved();
  }

  /** Returns true if a call of the JDK is unobserved, because of this operand or an earlier one. */
  public static boolean operand(@Nullable Object operand, boolean unobserved) {
    return unobserved || (operand != null && !PlainObjects.isPlain(operand));
  }

  /** Runs before and after a call of the JDK. */
  public static void unobservedIf(boolean unobserved) {
    if (unobserved) {
      MemoryHooks.onUnobserved();
    }
  }

  /** Runs at the end of a constructor, with the value of a final field. */
  public static void frozen(@Nullable Object value) {
    MemoryHooks.onConstructed(value, true);
  }

  /** Runs after a call of the JDK, with its result. */
  public static void constructed(@Nullable Object result) {
    MemoryHooks.onConstructed(result, false);
  }
}
