package dev.redflag.explore.runtime.model;

import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/**
 * The latest few distinct objects, compared by identity. It keeps none of them alive, and gives
 * none a hash code. Threads may use it without a lock, but may then lose an entry.
 */
public final class RecentObjects {
  private final @Nullable WeakReference<?>[] ring;
  private int next;

  public RecentObjects(int capacity) {
    this.ring = new WeakReference<?>[capacity];
  }

  /** Returns the reference to an object, if it is among the latest. */
  @SuppressWarnings("ReferenceEquality")
  public @Nullable WeakReference<?> find(Object object) {
    for (WeakReference<?> known : ring) {
      if (known != null && known.get() == object) {
        return known;
      }
    }
    return null;
  }

  /** Adds an object in place of the oldest one, and returns the reference to it. */
  public WeakReference<?> add(Object object) {
    WeakReference<?> added = new WeakReference<>(object);
    ring[next] = added;
    next = (next + 1) % ring.length;
    return added;
  }
}
