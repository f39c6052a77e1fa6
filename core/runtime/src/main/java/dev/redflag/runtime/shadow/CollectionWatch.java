package dev.redflag.runtime.shadow;

import dev.redflag.runtime.memory.Memory;
import java.lang.ref.SoftReference;
import org.jspecify.annotations.NullMarked;

/**
 * Notices garbage collections by the clock of {@link SoftReference}, which the JVM sets whenever it
 * has processed references. A weak reference would miss them after it has been promoted to the old
 * generation.
 */
@NullMarked
public final class CollectionWatch {
  private static final long CLOCK = findClock();

  private volatile long seen = clock();

  private static long findClock() {
    try {
      return Memory.U.staticFieldOffset(SoftReference.class.getDeclaredField("clock"));
    } catch (NoSuchFieldException e) {
      throw new IllegalStateException("this JDK's soft references have no clock", e);
    }
  }

  private static long clock() {
    return Memory.U.getLongVolatile(SoftReference.class, CLOCK);
  }

  /** Returns true if there has been a collection since the last {@link #reset}. */
  public boolean hasCollected() {
    return clock() != seen;
  }

  /** Forgets the collections so far. */
  public void reset() {
    seen = clock();
  }
}
