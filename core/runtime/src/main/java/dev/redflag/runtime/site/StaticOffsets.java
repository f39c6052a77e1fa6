package dev.redflag.runtime.site;

import dev.redflag.runtime.memory.Memory;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the offset of a static field in its {@code Class} object.
 *
 * <p>Up to JDK 25, {@code Unsafe.objectFieldOffset(Class, String)} also finds static fields. Later
 * JDKs refuse them (JDK-8361300). Reflection works everywhere, but it loads the types of all fields
 * of the class, so it is only the fallback.
 */
@NullMarked
public final class StaticOffsets {
  private static final boolean FOUND_BY_NAME = isFoundByName();

  private StaticOffsets() {}

  /** Runs while the agent starts, because a refusal would clear a thread's scoped values. */
  private static boolean isFoundByName() {
    try {
      return Memory.offset(StaticOffsets.class, "FOUND_BY_NAME") >= 0;
    } catch (InternalError | IllegalArgumentException refused) {
      return false;
    }
  }

  /**
   * Returns the offset.
   *
   * @throws LinkageError if the field, or the type of another field of the class, is missing
   */
  public static long of(Class<?> declaring, String name) {
    if (FOUND_BY_NAME && ClassRecords.declares(declaring, name)) {
      return Memory.offset(declaring, name);
    }
    try {
      return Memory.U.staticFieldOffset(declaring.getDeclaredField(name));
    } catch (NoSuchFieldException e) {
      throw new NoSuchFieldError(name);
    }
  }
}
