package dev.redflag.predict.runtime.deadlock;

import dev.redflag.runtime.sync.SyncObject;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A lock in the lock-order graph. */
@NullMarked
public final class LockNode {
  /** Accessed racily, because two nodes may have the same hash. */
  private static int created;

  final SyncObject sync;
  final int hash;

  /**
   * The requests that were made while this lock was held, by requested lock. Guarded by the graph's
   * lock; other threads may only test it for null.
   */
  @Nullable Map<LockNode, List<Dependency>> requests;

  public LockNode(SyncObject sync) {
    this.sync = sync;
    this.hash = (++created * 0x9E3779B9) >>> 8;
  }

  /** Avoids the first identity hash of each node, which is a call into the JVM. */
  @Override
  @SuppressWarnings("EqualsHashCode") // Equality stays identity.
  public int hashCode() {
    return hash;
  }

  /** Returns whether the lock was collected and leads nowhere, so that no cycle can contain it. */
  boolean isDeadEnd() {
    return requests == null && sync.refersTo(null);
  }
}
