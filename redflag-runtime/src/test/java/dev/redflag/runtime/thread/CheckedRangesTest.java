package dev.redflag.runtime.thread;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.detector.FastPath;
import dev.redflag.runtime.shadow.ShadowTable;
import dev.redflag.runtime.shadow.TableShadow;
import java.util.BitSet;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CheckedRangesTest {
  private final int[] array = new int[300];
  private final TableShadow shadow = ShadowTable.ARRAYS.get(array);
  private final ThreadState thread = busy(new ThreadState(null, 1, "one", 1, 1, VectorClock.EMPTY));

  private static ThreadState busy(ThreadState t) {
    t.epochUsed = true;
    t.repetitionsUntilSearch = 0;
    return t;
  }

  private int[] covered(boolean write) {
    return IntStream.range(-5, 305)
        .filter(i -> CheckedRanges.contains(thread, array, i, write))
        .toArray();
  }

  @Test
  void writesCoverReadsButReadsCoverNoWrites() {
    CheckedRanges.add(thread, shadow, 3, 5, true);
    CheckedRanges.add(thread, shadow, 5, 7, false);
    assertThat(covered(true)).containsExactly(3, 4);
    assertThat(covered(false)).containsExactly(3, 4, 5, 6);
    assertThat(CheckedRanges.contains(thread, array, 3, 7, false)).isTrue();
    assertThat(CheckedRanges.contains(thread, array, 3, 8, false)).isFalse();
    assertThat(CheckedRanges.contains(thread, new int[300], 3, false)).isFalse();
  }

  @Test
  void aGapIsNeverCovered() {
    CheckedRanges.add(thread, shadow, 0, 3, false);
    CheckedRanges.add(thread, shadow, 4, 6, false);
    assertThat(covered(false)).containsExactly(0, 1, 2);
  }

  @Test
  void aReleaseEndsAllRanges() {
    CheckedRanges.add(thread, shadow, 0, 300, true);
    thread.releaseClock();
    assertThat(covered(true)).isEmpty();
    assertThat(covered(false)).isEmpty();
  }

  @Test
  void theSingleThreadPhaseLeavesNoRange() {
    thread.setAlone(true);
    CheckedRanges.add(thread, shadow, 0, 300, true);
    thread.setAlone(false);
    assertThat(covered(false)).isEmpty();
  }

  @Test
  void aRaceEndsTheRangesOfItsArray() {
    ThreadState current = busy(Threads.current());
    CheckedRanges.add(current, shadow, 0, 300, true);
    assertThat(CheckedRanges.contains(current, array, 1, true)).isTrue();
    CheckedRanges.noteRace(shadow);
    CheckedRanges.add(current, shadow, 0, 300, true);
    assertThat(CheckedRanges.contains(current, array, 1, true)).isFalse();
    assertThat(CheckedRanges.contains(current, array, 1, false)).isFalse();
  }

  @Test
  void searchesCoverOnlyRecordedElementsAndFinallyAll() {
    BitSet recorded = new BitSet();
    FastPath rules =
        new FastPath() {
          @Override
          public boolean isRedundantRead(ThreadState t, TableShadow of, int location) {
            return recorded.get(location);
          }
        };
    Random random = new Random(1);
    while (recorded.cardinality() < array.length) {
      int index = random.nextInt(array.length);
      recorded.set(index);
      CheckedRanges.noteRepetition(busy(thread), rules, shadow, index, false);
      assertThat(IntStream.of(covered(false))).allMatch(recorded::get);
    }
    assertThat(covered(false)).hasSize(array.length);
  }
}
