package dev.redflag.predict.runtime.race;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.thread.ThreadState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Adds accesses to the histories of variables, and decides which older ones are dropped. A history
 * always keeps the last write, and the reads that happens-before needs to find a race.
 */
@NullMarked
final class Histories {
  /** How many of the newest accesses are examined for one that a new access replaces. */
  private static final int EXAMINED = 6;

  private static final int KINDS = AccessKind.values().length;

  private final int capacity;

  /** Whether an access is replaced only if that can hide no race. */
  boolean exact;

  /** Updated without a lock, so that it may be too low. */
  long dropped;

  Histories(int capacity, boolean exact) {
    this.capacity = capacity;
    this.exact = exact;
  }

  /**
   * Returns a history that starts with a thread's latest event.
   *
   * @param observed the thread's state in the observed schedule, if races are detected there too
   */
  PastAccess add(
      @Nullable PastAccess history,
      Timeline thread,
      AccessKind kind,
      long word,
      @Nullable ThreadState observed) {
    PastAccess older = withoutReplaced(history, EXAMINED, thread, kind, word, observed);
    PastAccess added =
        new PastAccess(thread.openSpan(), word, kind, thread.index, older, roomBefore(older));
    return added.room > 0 ? added : shorten(added, observed);
  }

  private int roomBefore(@Nullable PastAccess older) {
    return older == null ? 2 * capacity : older.room - 1;
  }

  private @Nullable PastAccess withoutReplaced(
      @Nullable PastAccess list,
      int examined,
      Timeline thread,
      AccessKind kind,
      long word,
      @Nullable ThreadState observed) {
    if (list == null || examined == 0) {
      return list;
    }
    PastAccess rest = withoutReplaced(list.older, examined - 1, thread, kind, word, observed);
    if (isReplaced(list, thread, kind, word, observed)) {
      return rest;
    }
    return rest == list.older ? list : list.before(rest, Math.max(list.room, roomBefore(rest)));
  }

  /**
   * An access that races with the earlier one also races with a later one that conflicts no less,
   * holds no more locks, and cannot be moved before it. Only the witness may be lost.
   */
  @SuppressWarnings("ReferenceEquality") // a clock is replaced only when it grows
  private boolean isReplaced(
      PastAccess earlier,
      Timeline thread,
      AccessKind kind,
      long word,
      @Nullable ThreadState observed) {
    if (exact) {
      return earlier.span.thread == thread
          && earlier.kind == kind
          && Epoch.site(earlier.word) == Epoch.site(word)
          && earlier.span.dependencies() == thread.others
          && earlier.index > thread.lastAcquire;
    }
    return kind.includes(earlier.kind)
        && (earlier.isHardBefore(thread) || earlier.isNeededBy(thread))
        && earlier.span.holdsAllLocksOf(thread)
        && (observed == null || observed.knows(earlier.word));
  }

  /** Keeps the newest accesses. A repetition of a newer one is the first to go. */
  @SuppressWarnings("EnumOrdinal") // the key is never stored
  private PastAccess shorten(PastAccess history, @Nullable ThreadState observed) {
    List<PastAccess> kept = new ArrayList<>();
    Map<Integer, PastAccess> unordered = new HashMap<>(); // the newest by thread and kind
    PastAccess lastWrite = PastAccess.lastWrite(history);
    for (PastAccess access = history.older; access != null; access = access.older) {
      boolean mayRace = observed != null && !observed.knows(access.word);
      int key = (access.span.thread.id * KINDS) + access.kind.ordinal();
      boolean needed = mayRace && !unordered.containsKey(key);
      if (needed) {
        unordered.put(key, access);
      }
      if (needed || access == lastWrite || (kept.size() < capacity && !repeats(kept, access))) {
        kept.add(access);
      } else {
        dropped++;
      }
    }
    int room = Math.max(capacity, kept.size()); // so that each access pays for one copy
    PastAccess list = null;
    for (int i = kept.size() - 1; i >= 0; i--) {
      list = kept.get(i).before(list, room + i + 1);
    }
    return history.before(list, room);
  }

  private static boolean repeats(List<PastAccess> newer, PastAccess access) {
    for (PastAccess other : newer) {
      if (other.span.thread == access.span.thread
          && other.kind == access.kind
          && Epoch.site(other.word) == Epoch.site(access.word)) {
        return true;
      }
    }
    return false;
  }
}
