package dev.redflag.detectors.goldilocks;

import dev.redflag.detectors.state.VarState;
import dev.redflag.runtime.thread.PriorAccess;
import dev.redflag.runtime.thread.ThreadState;

/**
 * A location's last write, and the last read of each thread since, with their permits. An access is
 * entered under the lock, and checked against what it found there without it: that may take long.
 */
final class GoldilocksVarState extends VarState {
  private static final int PRUNE_FROM = 4;

  /** The last read of a thread, in a list. */
  private static final class Read {
    Permit permit;

    /** Epoch and site. */
    long word;

    boolean isAtomic;

    Read next;
  }

  /** Of the last write; null where there was none. */
  private Permit write;

  /** Epoch and site of that write. */
  private long written;

  private boolean isWriteAtomic;

  /** The reads since, less those that no longer matter; null where there are none. */
  private Read reads;

  /**
   * The paper's short circuit for the same thread. An atomic access has fewer races, so covers
   * none.
   */
  @Override
  public boolean covers(ThreadState t, boolean write) {
    if (t.isPresent(written) && !isWriteAtomic) {
      return true;
    }
    for (Read r = write ? null : reads; r != null; r = r.next) {
      if (t.isPresent(r.word)) {
        return !r.isAtomic;
      }
    }
    return false;
  }

  /** Enters a read; whether it races, with what is then told in {@code prior}. */
  boolean read(Permit mine, long word, boolean atomic, PriorAccess prior) {
    lock();
    Permit earlier = write;
    long earlierWord = written;
    Permit[] others;
    try {
      others = enter(mine, word, atomic);
    } finally {
      unlock();
    }
    if (others != null) {
      prune(others, mine.owner);
    }
    return forbids(earlier, mine.owner) && prior.set(earlierWord, true);
  }

  /** The same of a read that is not entered. */
  boolean checkRead(GoldilocksThread reader, PriorAccess prior) {
    lock();
    Permit earlier = write;
    long earlierWord = written;
    unlock();
    return forbids(earlier, reader) && prior.set(earlierWord, true);
  }

  /** The same of a write. */
  boolean write(Permit mine, long word, boolean atomic, PriorAccess prior) {
    lock();
    Permit earlier = write;
    long earlierWord = written;
    Read taken = reads;
    write = mine;
    written = word;
    isWriteAtomic = atomic;
    reads = null;
    unlock();
    Permit.replace(earlier, mine);
    boolean race = forbids(earlier, mine.owner) && prior.set(earlierWord, true);
    for (Read r = taken; r != null; r = r.next) {
      Permit.replace(r.permit, null);
      race = race || forbids(r.permit, mine.owner) && prior.set(r.word, false);
    }
    return race;
  }

  private static boolean forbids(Permit earlier, GoldilocksThread thread) {
    return earlier != null && !earlier.permits(thread);
  }

  /**
   * Puts a read in the place of the last one of its thread.
   *
   * @return the permits of the other reads where it is time to prune them, else null
   */
  private Permit[] enter(Permit permit, long word, boolean atomic) {
    Read own = reads;
    int others = 0;
    for (; own != null && own.permit.owner != permit.owner; own = own.next) {
      others++;
    }
    Permit[] due = null;
    if (own == null) {
      due = others >= PRUNE_FROM && Integer.bitCount(others) == 1 ? permits(others) : null;
      own = new Read();
      own.next = reads;
      reads = own;
    }
    if (own.permit != permit) {
      Permit.replace(own.permit, permit);
      own.permit = permit;
    }
    own.word = word;
    own.isAtomic = atomic;
    return due;
  }

  private Permit[] permits(int count) {
    Permit[] all = new Permit[count];
    int i = 0;
    for (Read r = reads; r != null; r = r.next) {
      all[i++] = r.permit;
    }
    return all;
  }

  /**
   * Drops the reads that a thread's read is ordered after: a later write that races with one of
   * them races with that read too.
   */
  private void prune(Permit[] others, GoldilocksThread reader) {
    for (Permit other : others) {
      if (other.permits(reader)) {
        drop(other);
      }
    }
  }

  private void drop(Permit permit) {
    lock();
    for (Read r = reads; r != null && r.next != null; r = r.next) { // the first is a later one
      if (r.next.permit == permit) {
        r.next = r.next.next;
        Permit.replace(permit, null);
        break;
      }
    }
    unlock();
  }
}
