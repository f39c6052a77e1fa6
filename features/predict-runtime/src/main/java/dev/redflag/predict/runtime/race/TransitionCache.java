package dev.redflag.predict.runtime.race;

import dev.redflag.runtime.clock.Epoch;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What one thread's recent race-free accesses made of the histories that they found. An equal
 * access in the same span gets the same result, without a check or an allocation. Owned by its
 * thread.
 */
@NullMarked
public final class TransitionCache {
  private static final int MAX_LENGTH = 2_048;

  /** Pairs of a history before and after an access. It starts small, for short-lived threads. */
  private @Nullable PastAccess[] pairs = new PastAccess[8];

  private int misses;

  private int slot(@Nullable PastAccess before, long word) {
    int hash = Epoch.site(word) + (before == null ? 0 : 0x9E3779B9 * before.index);
    return ((hash ^ (hash >>> 16)) << 1) & (pairs.length - 1);
  }

  /** Returns the history after an access, or null if it is not cached. */
  public @Nullable PastAccess find(
      Timeline thread, @Nullable PastAccess before, AccessKind kind, long word) {
    int slot = slot(before, word);
    PastAccess after = pairs[slot + 1];
    boolean matches =
        after != null
            && pairs[slot] == before
            && after.span == thread.span
            && after.word == word
            && after.kind == kind;
    return matches ? after : null;
  }

  /** Remembers the result of an access, unless the write that it found may still be repeated. */
  public void put(@Nullable PastAccess before, PastAccess after) {
    PastAccess write = PastAccess.lastWrite(before);
    if (write != null && write.span.thread != after.span.thread && !write.span.isClosed()) {
      return;
    }
    if (pairs.length < MAX_LENGTH && ++misses > 8 * pairs.length) {
      pairs = new PastAccess[4 * pairs.length];
    }
    int slot = slot(before, after.word);
    pairs[slot] = before;
    pairs[slot + 1] = after;
  }
}
