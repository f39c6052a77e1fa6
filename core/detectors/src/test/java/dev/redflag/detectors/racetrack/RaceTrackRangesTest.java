package dev.redflag.detectors.racetrack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.shadow.ShadowTable;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.sync.EdgeKind;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.CheckedRanges;
import dev.redflag.runtime.thread.ThreadState;
import org.junit.jupiter.api.Test;

class RaceTrackRangesTest {
  private final RaceTrackDetector detector = new RaceTrackDetector();
  private final ThreadState thread = new ThreadState(null, 1, "one", 1, 1, VectorClock.EMPTY);
  private final int[] array = new int[100];
  private final TableShadow shadow = ShadowTable.ARRAYS.get(array);

  /** Returns whether the whole array is a checked range after many reads in a state. */
  private boolean isCheckedIn(long state) {
    ((long[]) shadow.base(0))[0] = state;
    thread.useEpoch();
    for (int i = 0; i < 10_000; i++) {
      CheckedRanges.noteRepetition(thread, detector, shadow, 5, false);
    }
    return CheckedRanges.contains(thread, array, 0, array.length, false);
  }

  @Test
  void theRangeOfAnArrayThatWasTakenOverEndsAtATickButNotAtAnUnlock() {
    detector.acquire(thread, new SyncObject(), EdgeKind.EXCLUSIVE_LOCK);
    assertThat(isCheckedIn(thread.ownerState)).isTrue();

    detector.release(thread, new SyncObject(), EdgeKind.EXCLUSIVE_LOCK);
    assertThat(CheckedRanges.contains(thread, array, 5, false)).isTrue();
    detector.release(thread, new SyncObject(), EdgeKind.EDGE);
    assertThat(CheckedRanges.contains(thread, array, 5, false)).isFalse();
  }

  @Test
  void aStateThatDependsOnLocksGetsNoRange() {
    assertThat(isCheckedIn(RaceTrackEncoding.of(RaceTrackEncoding.SHARED_READ, 1, 0))).isFalse();
  }
}
