package dev.redflag.detectors.fasttrack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.site.FieldSide;
import dev.redflag.runtime.thread.ThreadState;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SharedReadersTest {
  private static final int SITE = 7;
  private static final long SLOT = TableShadow.slot(0);

  private final FastTrackDetector detector = new FastTrackDetector();
  private final long[] words = new long[2];
  private final FieldSide side = new FieldSide(new Object[1], Memory.REFERENCES);

  private static ThreadState thread(int number) {
    return new ThreadState(null, number, "t" + number, number, 1, VectorClock.EMPTY);
  }

  /** Threads 1 and 129 compete for one slot. No reader has the id 0. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 129})
  void aHotFieldKeepsTheLastReadOfEachThread(int unordered) {
    List<ThreadState> readers = Stream.of(1, 2, 129).map(SharedReadersTest::thread).toList();
    ThreadState writer = thread(3);
    for (int epoch = 0; epoch < 20_000; epoch++) {
      for (ThreadState reader : readers) {
        writer.acquireClock(reader.releaseClock());
        assertThat(detector.read(reader, words, SLOT, side, SITE)).isFalse();
        assertThat(detector.read(reader, words, SLOT, side, SITE)).isFalse();
      }
    }
    readers.stream()
        .filter(reader -> reader.number != unordered)
        .forEach(reader -> writer.acquireClock(reader.releaseClock()));

    assertThat(detector.write(writer, words, SLOT, side, SITE)).isEqualTo(unordered != 0);
    assertThat(Epoch.thread(writer.prior.word)).isEqualTo(unordered);
  }
}
