package dev.redflag.detectors.fasttrack;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.hot.HotSites;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Stacks;
import dev.redflag.runtime.shadow.ElementRuns;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.DontInline;
import org.jspecify.annotations.NullMarked;

/**
 * The exclusive rules for many elements of a chunk at a constant distance, with one lock in place
 * of a compare-and-set and a second look per element.
 *
 * <p>The thread locks and opens the chunk's {@link ElementRuns}, as for a range. A thread that
 * starts an access later waits for that lock. One that had started before sees that the state has
 * changed, and repeats its access afterwards. So it does not matter if a plain store overwrites
 * that thread's read word. The write word is still replaced by compare-and-set, because that thread
 * may hold the location's lock in it, and would then overwrite the new word.
 */
@NullMarked
final class StridedAccesses {
  /** The fewest elements that are worth the lock. */
  private static final int MIN_COUNT = 16;

  private StridedAccesses() {}

  /**
   * Records accesses to the elements {@code from}, {@code from + stride} and so on.
   *
   * @return the first of them that is not recorded yet, which may be {@code to} or more
   */
  @DontInline
  static int record(
      ThreadState t, TableShadow shadow, int from, int to, int stride, int site, boolean write) {
    int end = Math.min(to - 1, from | (TableShadow.CHUNK - 1)) + 1;
    long[] words = shadow.words(from);
    if (words == null || t.heldReads != null) {
      return from;
    }
    int done = from;
    if ((stride > 1 || HotSites.isHot(site)) && end - from >= (long) MIN_COUNT * stride) {
      done = storeLocked(t, shadow, words, from, end, stride, site, write);
    }
    if (done != from) {
      Stacks.remember(t, site);
    }
    return done;
  }

  @SuppressWarnings("ReferenceEquality")
  private static int storeLocked(
      ThreadState t,
      TableShadow shadow,
      long[] words,
      int from,
      int end,
      int stride,
      int site,
      boolean write) {
    int first = TableShadow.wordIndex(from);
    if (!LockFreeRules.isOrdered(t, words[first], words[first + 1])) {
      return from;
    }
    ElementRuns ranges = shadow.makeRuns(from);
    ranges.lock();
    try {
      ranges.open();
      return ranges.isEmpty() && shadow.words(from) == words && shadow.atomics() == null
          ? store(t, words, from, end, stride, site, write)
          : from;
    } finally {
      ranges.unlock();
    }
  }

  private static int store(
      ThreadState t, long[] words, int from, int end, int stride, int site, boolean write) {
    t.epochUsed = true;
    long now = Epoch.at(t.epoch, site);
    long orderedWrite = Epoch.NONE;
    long orderedRead = Epoch.NONE;
    int element = from;
    for (; element < end; element += stride) {
      int i = TableShadow.wordIndex(element);
      long w = words[i];
      long r = words[i + 1];
      if (write ? FastTrackRules.isSameEpochWrite(t, w) : FastTrackRules.isSameEpochRead(t, w, r)) {
        continue;
      }
      if (w != orderedWrite || r != orderedRead) {
        if (!LockFreeRules.isOrdered(t, w, r)) {
          break;
        }
        orderedWrite = w;
        orderedRead = r;
      }
      if (!write) {
        words[i + 1] = now;
      } else if (!Memory.U.compareAndSetLong(words, Memory.LONGS + ((long) i << 3), w, now)) {
        break;
      }
    }
    return element;
  }
}
