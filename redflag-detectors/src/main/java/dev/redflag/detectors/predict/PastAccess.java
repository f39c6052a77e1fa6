package dev.redflag.detectors.predict;

import dev.redflag.runtime.clock.VectorClock;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An access that a later one may race with. It also stands for the earlier accesses at its site
 * that depend on the same events. Guarded by the lock of its variable.
 */
@NullMarked
public final class PastAccess {
  final Timeline thread;
  final boolean write;
  final VectorClock others;
  int index;
  int hardTime;
  long word;
  Section[] held;

  /** The threads with small ids, and the latest other one, that can never race with this access. */
  private long excluded;

  private int lastExcluded = -1;

  @Nullable PastAccess older;

  PastAccess(Timeline thread, boolean write, long word) {
    this.thread = thread;
    this.write = write;
    this.others = thread.others;
    this.held = thread.held;
    moveToPresent(word);
  }

  void moveToPresent(long newWord) {
    index = thread.index;
    hardTime = thread.hardOrder.stamp();
    word = newWord;
    held = thread.held;
    excluded = 0;
    lastExcluded = -1;
  }

  void exclude(Timeline other) {
    if (other.id < Long.SIZE) {
      excluded |= 1L << other.id;
    } else {
      lastExcluded = other.id;
    }
  }

  boolean excludes(Timeline other) {
    return other.id < Long.SIZE ? ((excluded >>> other.id) & 1) != 0 : lastExcluded == other.id;
  }

  boolean sharesLockWith(Timeline other) {
    for (Section mine : held) {
      for (Section theirs : other.held) {
        if (mine.lock == theirs.lock) {
          return true;
        }
      }
    }
    return false;
  }
}
