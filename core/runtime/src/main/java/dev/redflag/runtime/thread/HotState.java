package dev.redflag.runtime.thread;

import org.jspecify.annotations.NullMarked;

/**
 * What the rules for hot sites keep per thread. Only the thread itself uses it, unless a field says
 * otherwise.
 */
@NullMarked
public final class HotState {
  /** The young objects to which the thread has given table entries before its first cells. */
  public int objectsWithoutCells;

  /** The number of the thread's next young cell. */
  public long nextCell;

  /** The number after the thread's block of cells, or 0 if it has no block. */
  public long blockEnd;

  /** The shared reads that pass before the thread considers freezing a variable. */
  public int readsUntilFreeze;

  /** The reads of frozen variables that the thread has made without a plane. */
  public int readsWithoutPlane;

  /** One bit per site for which the thread has a pass. Any thread may replace it by no passes. */
  public long[] grantedPasses = ThreadState.EMPTY;

  /** The accesses at hot sites that the thread has made without a table of passes. */
  public int accessesWithoutPasses;

  HotState() {}
}
