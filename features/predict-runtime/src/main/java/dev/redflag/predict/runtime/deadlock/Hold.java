package dev.redflag.predict.runtime.deadlock;

import org.jspecify.annotations.NullMarked;

/**
 * A lock that a thread holds or requests.
 *
 * @param site where the thread took it; 0 if that is not known
 */
@NullMarked
record Hold(LockNode lock, boolean shared, int site) {
  /** Returns whether two threads cannot have these holds at the same time. */
  boolean excludes(Hold other) {
    return lock == other.lock && !(shared && other.shared);
  }

  boolean is(LockNode otherLock, boolean otherShared, int otherSite) {
    return lock == otherLock && shared == otherShared && site == otherSite;
  }
}
