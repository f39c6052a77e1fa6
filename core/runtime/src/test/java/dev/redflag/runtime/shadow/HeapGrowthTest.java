package dev.redflag.runtime.shadow;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapGrowthTest {
  private static final long MB = 1 << 20;

  /** A collection takes one time unit, and shrinks the heap to three times the live data. */
  private static final class FakeHeap implements HeapGrowth.Heap {
    long committed = 32 * MB;
    long live = 20 * MB;
    long now;
    int collections;
    boolean collects = true;

    @Override
    public long committed() {
      return committed;
    }

    @Override
    public long max() {
      return 8192 * MB;
    }

    @Override
    public long used() {
      return live;
    }

    @Override
    public boolean collect() {
      collections++;
      now++;
      committed = collects ? 3 * live : committed;
      return collects;
    }

    @Override
    public long nanos() {
      return now;
    }
  }

  private final FakeHeap heap = new FakeHeap();
  private final HeapGrowth growth = new HeapGrowth(heap);
  private long shadows;

  private void grow(long committedMb, long newShadowsMb, long elapsed) {
    heap.committed = committedMb * MB;
    heap.now += elapsed;
    shadows += newShadowsMb * MB;
    growth.check(shadows);
  }

  @Test
  void aHeapThatShadowsInflatedIsCollected() {
    grow(250, 100, 100);
    assertThat(heap.collections).isZero();
    grow(300, 100, 100);
    assertThat(heap.committed).isEqualTo(60 * MB);
  }

  @Test
  void aRunningTestIsPausedOnlyForAHeapFarBeyondItsAllowance() {
    heap.committed = 1000 * MB;
    growth.checkDuringTest(500 * MB);
    assertThat(heap.collections).isZero();
    heap.committed = 1100 * MB;
    growth.checkDuringTest(500 * MB);
    assertThat(heap.committed).isEqualTo(60 * MB);
  }

  @Test
  void aHeapThatTheProgramInflatedIsLeftAlone() {
    grow(2000, 10, 100);
    assertThat(heap.collections).isZero();
  }

  @Test
  void theAllowanceFollowsTheLiveData() {
    heap.live = 400 * MB;
    grow(1000, 500, 100);
    grow(2000, 500, 100);
    assertThat(heap.committed).isEqualTo(2000 * MB);
    grow(2100, 500, 100);
    assertThat(heap.committed).isEqualTo(1200 * MB);
  }

  @Test
  void collectionsTakeAtMostFivePercentOfTheTime() {
    for (int i = 0; i < 1900; i++) {
      grow(400, 500, 1);
    }
    assertThat(heap.collections).isBetween(90, (int) heap.now / 20 + 2);
  }

  @Test
  void aHeapOfTwiceItsAllowanceIsCollectedInAQuarterOfTheTime() {
    for (int i = 0; i < 300; i++) {
      grow(1000, 500, 1);
    }
    assertThat(heap.collections).isBetween(90, (int) heap.now / 4 + 2);
  }

  @Test
  void aProgramUnderLoadGetsUpToAQuarterOfTheLargestHeap() {
    for (int i = 1; i <= 50; i++) {
      heap.committed = 2000 * MB;
      heap.now += 30;
      growth.checkWithoutTests(i * 500L * MB);
    }
    assertThat(heap.collections).as("one collection, which shrinks the heap in vain").isEqualTo(2);

    heap.committed = 2100 * MB;
    growth.checkWithoutTests(60 * 500 * MB);
    assertThat(heap.collections).isEqualTo(4);
  }

  @Test
  void aJvmThatIgnoresTheRequestIsAskedOnce() {
    heap.collects = false;
    grow(1000, 500, 100);
    grow(2000, 500, 100);
    assertThat(heap.collections).isOne();
  }
}
