package dev.redflag.predict.runtime.deadlock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.predict.runtime.race.HardOrder;
import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.ThreadState;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What is still found after one site has nested so many locks that its requests are sampled. */
class LockGraphTest {
  private static final int STREAM = 50_000;
  private static final int BUSY_SITE = 1;

  private record Lock(SyncObject sync, LockNode node) {}

  private final LockGraph graph = new LockGraph(site -> null, null, false);
  private final HardOrder.Ids ids = new HardOrder.Ids();
  private final LockingThread[] threads = {
    new LockingThread(new HardOrder(ids)), new LockingThread(new HardOrder(ids))
  };
  private final Lock hub = newLock();
  private final List<RaceRecord> cycles = new ArrayList<>();

  private static Lock newLock() {
    SyncObject sync = new SyncObject();
    return new Lock(sync, new LockNode(sync));
  }

  private void nest(int thread, Lock outer, Lock inner, int site) {
    ThreadState t = new ThreadState(null, thread, "t" + thread, thread, 1, VectorClock.EMPTY);
    threads[thread].add(outer.node(), false, site);
    graph.request(
        t, threads[thread], inner.node(), false, site, null, (cycle, repeat) -> cycles.add(cycle));
    threads[thread].remove(outer.sync(), false);
  }

  @BeforeEach
  void nestAStreamOfLocks() {
    for (int i = 0; i < STREAM; i++) {
      nest(0, hub, newLock(), BUSY_SITE);
    }
  }

  @Test
  void mostRequestsAreLeftOutAndCounted() {
    assertThat(graph.dependencies()).isLessThan(STREAM / 4);
    assertThat(graph.droppedEdges()).isGreaterThanOrEqualTo(STREAM - graph.dependencies());
  }

  @Test
  void aRequestThatCompletesACycleIsKept() {
    Lock entry = newLock();
    nest(1, entry, hub, 2);
    nest(0, hub, entry, BUSY_SITE);
    assertThat(cycles).hasSize(1);
  }

  @Test
  void aRequestAtAnotherSiteIsKept() {
    Lock entry = newLock();
    nest(0, hub, entry, 3);
    nest(1, entry, hub, 2);
    assertThat(cycles).hasSize(1);
  }
}
