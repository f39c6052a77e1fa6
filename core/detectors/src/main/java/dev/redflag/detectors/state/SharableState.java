package dev.redflag.detectors.state;

import org.jspecify.annotations.NullMarked;

/**
 * A state that several locations may have at once. It starts as the state of one location. From
 * there it becomes either shared, and never changes again, or private, and changes under its lock.
 */
@NullMarked
public abstract class SharableState extends VarState {
  private static final byte UNDECIDED = 0;
  private static final byte SHARED = 1;
  private static final byte PRIVATE = 2;

  /** Written once, under the lock. */
  private byte sharing = UNDECIDED;

  /** A hash code for {@link Transitions}, which sets it before the state is published. */
  short serial;

  /** Returns an equal, unpublished state. The caller holds the lock. */
  protected abstract SharableState copy();

  /** Returns true if this state stays with its location for good. */
  final boolean isPrivate() {
    return sharing == PRIVATE;
  }

  /** Returns true if another location may take this state. */
  final boolean tryShare() {
    if (sharing == UNDECIDED) {
      lock();
      sharing = sharing == UNDECIDED ? SHARED : sharing;
      unlock();
    }
    return sharing == SHARED;
  }

  /**
   * Returns true if this state may change. The caller holds the lock.
   *
   * @param mayStillBeShared whether an undecided state should stay so
   */
  final boolean tryClaim(boolean mayStillBeShared) {
    if (sharing == UNDECIDED && !mayStillBeShared) {
      sharing = PRIVATE;
    }
    return sharing == PRIVATE;
  }
}
