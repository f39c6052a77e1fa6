package dev.redflag.predict.runtime.race;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An access that a later one may race with, and the head of a variable's history: a list that runs
 * from the newest access to the oldest.
 *
 * <p>A list is immutable and does not name its variable. Variables that were accessed alike, such
 * as the elements of an array, therefore share one list.
 */
@NullMarked
public final class PastAccess {
  final Span span;

  /** The epoch and site. */
  public final long word;

  public final AccessKind kind;

  /** At most the position of the access in its thread. */
  final int index;

  final @Nullable PastAccess older;

  /** The newest write in {@link #older}. */
  final @Nullable PastAccess olderWrite;

  /** The thread of all accesses in the list, if there is only one and they are not atomic. */
  private final @Nullable Timeline owner;

  /** How many more accesses can be added before the list is shortened. */
  final int room;

  /**
   * The threads with small ids, and the latest other one, that can never race with this access.
   * Updated without a lock: a lost update costs one more search.
   */
  private int excluded;

  private int lastExcluded = -1;

  PastAccess(
      Span span, long word, AccessKind kind, int index, @Nullable PastAccess older, int room) {
    this.span = span;
    this.word = word;
    this.kind = kind;
    this.index = index;
    this.older = older;
    this.olderWrite = lastWrite(older);
    this.room = room;
    boolean isPlain = kind == AccessKind.READ || kind == AccessKind.WRITE;
    this.owner = (isPlain && (older == null || older.owner == span.thread)) ? span.thread : null;
  }

  /** Returns this access in front of another list. */
  PastAccess before(@Nullable PastAccess list, int newRoom) {
    PastAccess copy = new PastAccess(span, word, kind, index, list, newRoom);
    copy.excluded = excluded;
    copy.lastExcluded = lastExcluded;
    return copy;
  }

  static @Nullable PastAccess lastWrite(@Nullable PastAccess history) {
    return (history == null || history.kind.write) ? history : history.olderWrite;
  }

  /** Returns true if a history, which may be empty, has only plain accesses of one thread. */
  public static boolean isOwnedBy(@Nullable PastAccess history, Timeline thread) {
    return history == null || history.owner == thread;
  }

  /**
   * Returns the part of a history that matters to a thread's next access. Outside all critical
   * sections, a plain write replaces the thread's own accesses, and a plain read its latest reads.
   */
  public static @Nullable PastAccess relevantTo(
      @Nullable PastAccess history, Timeline thread, AccessKind next) {
    if (!isOwnedBy(history, thread) || thread.held.length > 0) {
      return history;
    }
    return next == AccessKind.WRITE ? null : next == AccessKind.READ ? lastWrite(history) : history;
  }

  /** Returns whether a thread made this access in its current span and epoch. */
  boolean isCurrent(Timeline thread, long epoch) {
    return span == thread.span && Epoch.same(word, epoch);
  }

  /** Returns whether another access by a thread would add nothing to this history. */
  public boolean covers(Timeline thread, long epoch, AccessKind next) {
    if (next.write) {
      return isCurrent(thread, epoch) && kind.includes(next);
    }
    for (PastAccess access = this; access != null; access = access.older) {
      if (access.isCurrent(thread, epoch) && access.kind.includes(next)) {
        return true;
      }
      if (access.kind.write) {
        break;
      }
    }
    return false;
  }

  /** Returns an access of this history that races with a thread's in the observed schedule. */
  public @Nullable PastAccess findUnordered(ThreadState t, AccessKind next) {
    for (PastAccess access = lastWrite(this); access != null; access = access.olderWrite) {
      if (!t.knows(access.word) && access.kind.conflictsWith(next)) {
        return access;
      }
    }
    for (PastAccess access = this; next.write && access != null; access = access.older) {
      if (!t.knows(access.word) && access.kind.conflictsWith(next)) {
        return access;
      }
    }
    return null;
  }

  /** Returns whether no schedule can move this access after a thread's latest event. */
  boolean isHardBefore(Timeline thread) {
    return span.thread == thread || span.hardTime <= thread.hardOrder.clock().get(span.thread.id);
  }

  /** Returns whether every schedule that reaches a thread's latest event contains this access. */
  boolean isNeededBy(Timeline thread) {
    return index <= thread.others.get(span.thread.id);
  }

  void exclude(Timeline other) {
    if (other.id < Integer.SIZE) {
      excluded |= 1 << other.id;
    } else {
      lastExcluded = other.id;
    }
  }

  boolean excludes(Timeline other) {
    return other.id < Integer.SIZE ? ((excluded >>> other.id) & 1) != 0 : lastExcluded == other.id;
  }
}
