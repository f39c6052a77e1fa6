package dev.redflag.detectors.fasttrack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.ThreadState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OwnerAccessesTest {
  private static final int SITE = 7;
  private static final int INDEX = 3;

  private final FastTrackDetector detector = new FastTrackDetector();
  private final TableShadow shadow = TableShadow.detached(128, TableShadow.Holds.ELEMENTS);
  private final ThreadState owner = thread(1);
  private final ThreadState other = thread(2);

  /** Returns a thread that wants no stack trace for the next executions of the site. */
  private static ThreadState thread(int number) {
    ThreadState t = new ThreadState(null, number, "t" + number, number, 1, VectorClock.EMPTY);
    for (int i = 0; i < 64; i++) {
      t.history.sampler.wants(SITE);
    }
    return t;
  }

  private boolean races(ThreadState t, boolean write) {
    Object base = shadow.base(INDEX);
    long slot = TableShadow.slot(INDEX);
    return write
        ? detector.write(t, base, slot, shadow, SITE)
        : detector.read(t, base, slot, shadow, SITE);
  }

  private boolean takesShortPath(int index, boolean write) {
    return detector.tryRecordOwnElement(owner, shadow, index, SITE, write);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anAccessOnTheShortPathRacesWithALaterWrite(boolean write) {
    races(owner, true);
    other.acquireClock(owner.releaseClock());

    assertThat(takesShortPath(INDEX, write)).isTrue();

    assertThat(races(other, true)).isTrue();
    assertThat(other.prior.word).isEqualTo(Epoch.at(owner.epoch, SITE));
    assertThat(other.prior.write).isEqualTo(write);
  }

  @Test
  void theNextReleasePublishesIt() {
    races(owner, true);
    owner.releaseClock();
    assertThat(takesShortPath(INDEX, true)).isTrue();
    other.acquireClock(owner.releaseClock());

    assertThat(races(other, true)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anotherThreadsAccessNeedsTheGeneralPath(boolean write) {
    races(other, write);

    assertThat(takesShortPath(INDEX, true)).isFalse();
    assertThat(takesShortPath(INDEX, false)).isFalse();
  }

  @Test
  void aReadSharedElementNeedsTheGeneralPath() {
    races(other, false);
    races(owner, false);
    owner.releaseClock();

    assertThat(takesShortPath(INDEX, true)).isFalse();
  }

  @Test
  void anElementInARangeNeedsTheGeneralPath() {
    races(owner, false);
    other.acquireClock(owner.releaseClock());
    assertThat(detector.run(other, shadow, 0, 128, SITE, true)).isEqualTo(128);

    assertThat(takesShortPath(INDEX, true)).isFalse();
  }

  @Test
  void anAtomicallyAccessedElementNeedsTheGeneralPath() {
    detector.writeAtomic(other, shadow.base(INDEX), TableShadow.slot(INDEX), shadow, SITE);

    assertThat(takesShortPath(INDEX, false)).isFalse();
  }

  @Test
  void anAccessWhoseStackTraceIsDueNeedsTheGeneralPath() {
    races(owner, true);

    assertThat(detector.tryRecordOwnElement(owner, shadow, INDEX + 1, SITE + 1, true)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 128, 1024 + INDEX})
  void anIndexOutOfBoundsIsNotRecorded(int index) {
    races(owner, true);

    assertThat(takesShortPath(index, true)).isFalse();
  }
}
