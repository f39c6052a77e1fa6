package dev.redflag.scan;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The synchronization around an access.
 *
 * @param publishes whether it is part of code that runs once, or that then signals other threads
 * @param hasAcquired whether the thread has passed a lock, a volatile read or a wait before it
 */
record Guards(Set<Held> locks, boolean publishes, boolean hasAcquired) {
  static final Guards NONE = new Guards(Set.of(), false, false);

  private static final Guards ANY_LOCK = NONE.with(Held.UNKNOWN);

  /** A lock. One without a path may be any lock, so it protects but is no sign of sharing. */
  record Held(@Nullable ObjectPath path, boolean isRead) {
    static final Held UNKNOWN = new Held(null, false);

    @Override
    public String toString() {
      return (isRead ? "the read lock " : "") + (path == null ? "(unknown lock)" : path);
    }
  }

  Guards with(Held lock) {
    if (locks.contains(lock)) {
      return this;
    }
    Set<Held> more = new HashSet<>(locks);
    more.add(lock);
    return new Guards(Set.copyOf(more), publishes, hasAcquired);
  }

  Guards publishing() {
    return new Guards(locks, true, hasAcquired);
  }

  Guards acquired() {
    return hasAcquired ? this : new Guards(locks, publishes, true);
  }

  /** Returns the guards for a call of unrelated code, for which all locks are alike. */
  Guards blurred() {
    return locks.isEmpty() ? NONE : ANY_LOCK;
  }
}
