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
  /** More repetitions than any delay in these tests. */
  private static final int OFTEN = 10_000;

  private final int[] array = new int[300];
  private final TableShadow shadow = ShadowTable.ARRAYS.get(array);
  private final ThreadState thread = busy(new ThreadState(null, 1, "one", 1, 1, VectorClock.EMPTY));

  private static ThreadState busy(ThreadState t) {
    t.epochUsed = true;
    TableShadow other = ShadowTable.ARRAYS.get(new int[1]);
    for (int i = 0; i < OFTEN; i++) {
      CheckedRanges.add(t, other, 0, 1, false);
    }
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
  void aLoneThreadTakesNoUnrecordedElementForChecked() {
    thread.setChecks(ThreadState.CHECKS_HISTORY);
    assertThat(thread.hasRead(0, 0)).isFalse();
    assertThat(thread.isPresent(0)).isFalse();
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
      for (int i = 0; i < OFTEN; i++) {
        CheckedRanges.noteRepetition(thread, rules, shadow, index, false);
      }
      assertThat(IntStream.of(covered(false))).allMatch(recorded::get);
    }
    assertThat(covered(false)).hasSize(array.length);
  }

  @Test
  void aRangeThatEndsDuringItsSearchIsNotKept() {
    FastPath rules =
        new FastPath() {
          private boolean hasSearched;

          @Override
          public boolean isRedundantRead(ThreadState t, TableShadow of, int location) {
            hasSearched = true;
            return true;
          }

          @Override
          public boolean staysRedundant(ThreadState t, TableShadow of, boolean write) {
            return !hasSearched;
          }
        };
    for (int i = 0; i < OFTEN; i++) {
      CheckedRanges.noteRepetition(thread, rules, shadow, 0, false);
    }
    assertThat(covered(false)).isEmpty();
  }
}
