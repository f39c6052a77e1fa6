package dev.redflag.runtime.detector;

import dev.redflag.runtime.clock.ClockCounts;
import dev.redflag.runtime.hot.HotCounts;
import dev.redflag.runtime.hot.HotSites;
import dev.redflag.runtime.lone.LoneThread;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.race.Stacks;
import dev.redflag.runtime.shadow.ShadowTable;
import dev.redflag.runtime.site.Sites;
import dev.redflag.runtime.sync.SyncTable;
import dev.redflag.runtime.thread.HeldReads;
import dev.redflag.runtime.thread.Threads;

/** The counters of the runtime, for {@code --stats}. */
public final class RuntimeStatistics {
  private RuntimeStatistics() {}

  /** Pairs of name and value: first the detector's, then the runtime's. */
  public static String[] pairs() {
    Detector detector = Detectors.installed();
    String[] first = detector == null ? new String[0] : detector.statistics();
    Counters counters =
        new Counters(first)
            .add("threads seen", Threads.seen())
            .add("threads living", Threads.living())
            .add("thread numbers given out", Threads.numbers())
            .add("thread numbers reused", Threads.reuse())
            .add("thread numbers taken by force", Threads.forcedReuse())
            .add("threads that share a number", Threads.sharedNumbers())
            .add("thread numbers used up", Threads.exhaustedNumbers())
            .add("shadows of arrays", ShadowTable.ARRAYS.size())
            .add("bytes of them", ShadowTable.ARRAYS.weight())
            .add("shadows of JDK objects", ShadowTable.STATES.size())
            .add(
                "shadows of objects not woven",
                ShadowTable.UNWOVEN.size() + ShadowTable.FIRST_UNWOVEN.size())
            .add("monitors", SyncTable.MONITORS.size())
            .add("locks, tasks and the like", SyncTable.OBJECTS.size())
            .add("vector clocks allocated", ClockCounts.allocations())
            .add("vector clock operations", ClockCounts.operations())
            .add("accesses skipped by a lone thread", LoneThread.skippedAccesses())
            .add("optimistic reads not checked", HeldReads.dropped())
            .add("call chains taken for the history", Stacks.taken())
            .add("call chains that would have taken too long", Stacks.skipped())
            .add("sites", Sites.count())
            .add("sites without a number", Sites.dropped())
            .add("site numbers given again", Sites.recycled())
            .add("short locks taken from the dead", Memory.stolen())
            .add("faults of Redflag itself", Faults.count());
    if (HotSites.ON) {
      for (HotCounts count : HotCounts.values()) {
        counters.add(count.label(), count.value());
      }
    }
    return counters.toArray();
  }
}
