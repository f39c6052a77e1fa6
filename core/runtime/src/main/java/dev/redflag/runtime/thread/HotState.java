package dev.redflag.runtime.thread;

import dev.redflag.runtime.clock.Epoch;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;

/**
 * What the rules for hot sites keep per thread. Only the thread itself uses it, unless a field says
 * otherwise.
 *
 * <p>A thread's <em>phase</em> is a series of its epochs in which it neither gives work to another
 * thread nor learns anything of one. An array that is used in the next phase may have been divided
 * among threads meanwhile, so a coarse history does not simply continue there.
 */
@NullMarked
public final class HotState {
  /** The last epoch before the present phase. */
  private long beforePhase;

  /** The last epoch before the latest hand-over. */
  private long beforeHandOver;

  /** Whether the thread has given work to another one since it took its last young cell. */
  public boolean hasHandedOver;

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

  private int random;

  HotState() {}

  /** Returns a pseudo-random number below 256. Each thread gets the same sequence. */
  public int nextRandom() {
    random = random * 1_664_525 + 1_013_904_223;
    return random >>> 24;
  }

  /** Begins the thread's first phase under a thread id. */
  void begin(long firstEpoch) {
    onHandOver(firstEpoch - 1);
  }

  /** Ends the phase with an epoch in which the thread has learned something of another thread. */
  public void onNews(long epoch) {
    beforePhase = epoch;
  }

  /** Ends the phase with an epoch at whose end the thread gives work to another thread. */
  public void onHandOver(long epoch) {
    beforePhase = epoch;
    beforeHandOver = epoch;
    hasHandedOver = true;
  }

  /** Returns true if a word is of the thread's present epoch or phase. */
  @ForceInline
  public boolean isOfPhase(long word, long presentEpoch) {
    return isSince(beforePhase, word, presentEpoch);
  }

  /** Returns true if a word is of the thread's present epoch, or after its latest hand-over. */
  @ForceInline
  public boolean isSinceHandOver(long word, long presentEpoch) {
    return isSince(beforeHandOver, word, presentEpoch);
  }

  @ForceInline
  private static boolean isSince(long before, long word, long presentEpoch) {
    long epoch = word & Epoch.MASK;
    return (epoch > before && epoch < presentEpoch) || epoch == presentEpoch;
  }
}
