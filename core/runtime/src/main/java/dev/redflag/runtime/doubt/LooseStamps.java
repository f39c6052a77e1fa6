package dev.redflag.runtime.doubt;

import dev.redflag.runtime.thread.HeldReads;
import dev.redflag.runtime.thread.Stamp;
import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.Nullable;

/**
 * Doubts about reads under an optimistic stamp whose validations cannot be followed, because the
 * stamp leaves the method that took it.
 */
public final class LooseStamps {
  /** The doubt about a read that was checked before its stamp was known to be given up. */
  public static final String DOUBT =
      "The read was made under an optimistic stamp of a StampedLock that leaves the method that"
          + " took it, so Redflag cannot see whether the read is validated later.";

  private LooseStamps() {}

  /** Returns the doubt about a read that the thread is making now, or null. */
  static @Nullable String doubt(ThreadState t) {
    if (t.jdk.looseStampEpoch == t.epoch) {
      return DOUBT;
    }
    HeldReads held = t.heldReads;
    for (Stamp s = held == null ? null : held.innermost(); s != null; s = s.outer) {
      if (s.isOpen && s.value != 0) {
        return DOUBT; // there was no room to hold the read back
      }
    }
    return null;
  }
}
