package dev.redflag.explore.runtime.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.explore.runtime.model.Point;
import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.handle.AccessModes;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.ThreadState;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The rules of the model, on threads whose clocks the test orders by hand. */
class MemoryModelTest {
  private static final int PLAIN = 0;
  private static final int OPAQUE = AccessModes.ATOMIC;
  private static final int RELEASE = OPAQUE | AccessModes.RELEASE;
  private static final int ACQUIRE = OPAQUE | AccessModes.ACQUIRE;
  private static final int VOLATILE = OPAQUE | Access.VOLATILE;

  private final MemoryModel model = new MemoryModel();
  private final ThreadState writer = thread(1);
  private final ThreadState reader = thread(2);
  private final ThreadState third = thread(3);
  private final Variable x = Variables.ofElement(new int[1], 0);
  private final Variable y = Variables.ofElement(new int[1], 0);

  private static ThreadState thread(int number) {
    return new ThreadState(null, number, "thread " + number, number, 1, VectorClock.EMPTY);
  }

  private static Access access(int mode) {
    return new Access("", Point.NONE, mode);
  }

  private static void order(ThreadState first, ThreadState second) {
    second.acquireClock(first.releaseClock());
  }

  private void write(ThreadState t, Variable variable, int mode, Object value) {
    Runnable end = model.beginWrite(t, variable, access(AccessModes.WRITE | mode), true);
    variable.store(value);
    end.run();
  }

  private void readLatest(ThreadState t, Variable variable, int mode) {
    model.read(t, variable, access(AccessModes.READ | mode), model.latestWrite(variable));
  }

  private List<Object> stale(ThreadState t, Variable variable, int mode) {
    return model.olderWrites(t, variable, access(AccessModes.READ | mode)).stream()
        .map(Write::value)
        .toList();
  }

  @Test
  void anUnorderedReadMayReturnEachOlderValueAndTheDefault() {
    write(writer, x, PLAIN, 1);
    write(writer, x, PLAIN, 2);

    assertThat(stale(reader, x, PLAIN)).containsExactly(1, 0);
    assertThat(stale(writer, x, PLAIN)).isEmpty();
  }

  @Test
  void aWriteThatHappensBeforeHidesOnlyTheEarlierOnes() {
    write(writer, x, PLAIN, 1);
    order(writer, reader);
    write(writer, x, PLAIN, 2);

    assertThat(stale(reader, x, PLAIN)).containsExactly(1);
  }

  @Test
  void readsAreCoherentAlongHappensBefore() {
    write(writer, x, OPAQUE, 1);
    readLatest(reader, x, OPAQUE);

    assertThat(stale(reader, x, OPAQUE)).isEmpty();
    assertThat(stale(third, x, OPAQUE)).containsExactly(0);
    order(reader, third);
    assertThat(stale(third, x, OPAQUE)).isEmpty();
  }

  @Test
  void aVolatileReadPassesAReleaseButNoVolatileAccess() {
    write(writer, x, VOLATILE, 1);
    write(writer, x, RELEASE, 2);

    assertThat(stale(reader, x, ACQUIRE)).containsExactly(1, 0);
    assertThat(stale(reader, x, VOLATILE)).containsExactly(1);
    readLatest(third, x, VOLATILE);
    assertThat(stale(reader, x, VOLATILE)).isEmpty();
  }

  @Test
  void aFailedSwapOnlyReads() {
    write(writer, x, OPAQUE, 1);
    write(reader, x, OPAQUE | AccessModes.READ, 1);

    assertThat(stale(reader, x, OPAQUE)).isEmpty();
    assertThat(stale(third, x, OPAQUE)).containsExactly(0);
  }

  @Test
  void aFullFencePairsWithVolatileAccesses() {
    write(writer, x, OPAQUE, 1);
    model.fence(writer, true, true);
    write(writer, y, VOLATILE, 1);

    assertThat(stale(reader, x, OPAQUE)).containsExactly(0);
    assertThat(stale(reader, x, VOLATILE)).isEmpty();
    model.fence(third, true, true);
    assertThat(stale(third, y, OPAQUE)).isEmpty();
  }

  @Test
  void aReleaseFencePairsWithAnAcquiringRead() {
    write(writer, x, PLAIN, 1);
    model.fence(writer, false, true);
    write(writer, y, OPAQUE, 1);
    readLatest(reader, y, ACQUIRE);
    readLatest(third, y, OPAQUE);

    assertThat(stale(reader, x, PLAIN)).isEmpty();
    assertThat(stale(third, x, PLAIN)).containsExactly(0);
  }

  @Test
  void anAcquireFencePairsWithAReleasingWrite() {
    write(writer, x, PLAIN, 1);
    model.fence(reader, true, false);
    assertThat(stale(reader, x, PLAIN)).containsExactly(0);

    write(writer, y, RELEASE, 1);
    model.fence(reader, true, false);
    assertThat(stale(reader, x, PLAIN)).isEmpty();
  }

  @Test
  void aConcurrentObjectOfTheJdkPublishesWhatPrecedesItsCalls() {
    write(writer, x, PLAIN, 1);
    model.handOver(writer);
    write(writer, x, PLAIN, 2);
    model.handOver(reader);

    assertThat(stale(reader, x, PLAIN)).containsExactly(1);
  }

  @Test
  void aWaitDeliversOpaqueWritesButNoPlainOnes() {
    write(writer, x, PLAIN, 1);
    write(writer, y, OPAQUE, 1);
    model.resume(reader);

    assertThat(stale(reader, x, PLAIN)).containsExactly(0);
    assertThat(stale(reader, y, OPAQUE)).isEmpty();
  }

  @Test
  void unobservedCodeLeavesOnlyTheRealValue() {
    write(writer, x, PLAIN, 1);
    write(writer, y, PLAIN, 1);
    x.store(2);
    assertThat(stale(reader, x, PLAIN)).isEmpty();

    model.catchUp(reader);
    assertThat(stale(reader, y, PLAIN)).isEmpty();
  }

  @Test
  void aFinalFieldProtectsWhatItLedToAtTheEndOfItsConstructor() {
    write(writer, x, PLAIN, 1);
    write(writer, y, PLAIN, 1);
    model.freeze(writer, new Object[] {List.of(x.base()), y.base()}, false);
    write(writer, x, PLAIN, 2);

    assertThat(stale(reader, x, PLAIN)).containsExactly(1);
    assertThat(stale(reader, y, PLAIN)).containsExactly(0);
    assertThat(model.dropped()).isZero();
  }

  @Test
  void aFinalFieldThatLeadsToTooMuchProtectsEverything() {
    write(writer, x, PLAIN, 1);
    model.freeze(writer, Stream.generate(Object::new).limit(1_000).toArray(), true);

    assertThat(stale(reader, x, PLAIN)).isEmpty();
    assertThat(model.dropped()).isEqualTo(1);
  }

  @Test
  void historiesAreBoundedAndCountWhatTheyDrop() {
    for (int value = 1; value <= 10; value++) {
      write(writer, x, PLAIN, value);
    }
    assertThat(stale(reader, x, PLAIN)).containsExactly(9, 8, 7, 6, 5, 4, 3);
    assertThat(model.dropped()).isEqualTo(3);

    int[] others = new int[MemoryModel.MAX_VARIABLES];
    for (int i = 0; i < others.length; i++) {
      write(writer, Variables.ofElement(others, i), PLAIN, 1);
    }
    assertThat(stale(reader, x, PLAIN)).isEmpty();
    assertThat(model.dropped()).isEqualTo(10);
  }

  @Test
  void aHistoryKeepsNoObjectAlive() {
    Variable slot = Variables.ofElement(new Object[1], 0);
    write(writer, slot, PLAIN, new Object());
    write(writer, slot, PLAIN, "newer");
    Write older = model.olderWrites(reader, slot, access(AccessModes.READ)).get(0);
    System.gc();

    assertThat(Rewind.to(older, slot, reader)).isNull();
    assertThat(slot.load()).isEqualTo("newer");
  }

  @Test
  void aRewindShowsAnOlderValueWithItsOwnClock() {
    AtomicInteger atomic = new AtomicInteger();
    Variable value = Variables.ofCall(atomic, null, -1, RELEASE);
    SyncObject releases = writer.objects.syncOf(atomic);
    write(writer, value, RELEASE, 1);
    VectorClock first = writer.releaseClock();
    releases.publish(first);
    write(writer, value, RELEASE, 2);
    releases.publish(writer.releaseClock());

    Rewind rewind =
        Rewind.to(model.olderWrites(reader, value, access(ACQUIRE)).get(0), value, reader);
    assertThat(atomic).hasValue(1);
    assertThat(releases.clock).isSameAs(first);
    rewind.run();
    assertThat(atomic).hasValue(2);
    assertThat(releases.clock).isSameAs(writer.clock);
  }
}
