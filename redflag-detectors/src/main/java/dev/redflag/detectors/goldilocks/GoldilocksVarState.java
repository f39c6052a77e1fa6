package dev.redflag.detectors.goldilocks;

import dev.redflag.detectors.state.VarState;

/** A location's last write, and the last read of each thread since, with their permits. */
final class GoldilocksVarState extends VarState {
  private static final int PRUNE_FROM = 4;

  /** The last read of a thread, in a list. */
  static final class Read {
    Permit permit;

    /** Epoch and site. */
    long word;

    Read next;
  }

  /** Of the last write; null where there was none. */
  Permit write;

  /** Epoch and site of that write. */
  long written;

  /** The reads since, less those that no longer matter; null where there are none. */
  Read reads;

  /** Enters a read in the place of the last one of its thread. */
  void read(Permit permit, long word) {
    Read own = reads;
    int others = 0;
    for (; own != null && own.permit.owner != permit.owner; own = own.next) {
      others++;
    }
    if (own == null) {
      own = new Read();
      own.permit = permit;
      own.next = reads;
      reads = own;
      if (others >= PRUNE_FROM && Integer.bitCount(others) == 1) {
        prune(own);
      }
    } else if (own.permit != permit) {
      own.permit = permit;
    }
    own.word = word;
  }

  /**
   * Drops the reads that the first one is ordered after: a later write that races with one of them
   * races with that read too.
   */
  private static void prune(Read first) {
    Read kept = first;
    while (kept.next != null) {
      if (kept.next.permit.permits(first.permit.owner)) {
        kept.next = kept.next.next;
      } else {
        kept = kept.next;
      }
    }
  }
}
