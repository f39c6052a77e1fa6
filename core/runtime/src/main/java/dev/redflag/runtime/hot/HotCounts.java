package dev.redflag.runtime.hot;

import dev.redflag.runtime.memory.StripedCounter;
import dev.redflag.runtime.thread.Threads;
import jdk.internal.vm.annotation.ForceInline;

/** The counters of the rules for hot sites. They count only under {@code --stats}. */
public enum HotCounts {
  HOT_SITES("sites that became hot"),
  COOLED_SITES("hot sites cooled by an unordered access"),
  OWNER_STORES("plain stores by an owner"),
  PERMITS("permits for chunks"),
  PERMITTED("accesses under a cached permit"),
  YOUNG_OBJECTS("young objects with cells"),
  PROMOTIONS("young objects moved to a table"),
  PACKED("young objects whose cells were reused"),
  FOLDED("chunks of long arrays folded"),
  FROZEN("variables frozen"),
  THAWED("frozen variables written"),
  FROZEN_READS("reads of frozen variables");

  static final boolean ON = HotSites.LIMITS.counted();

  private final String label;

  @SuppressWarnings("ImmutableEnumChecker") // Counting is what the constants are for.
  private final StripedCounter count = new StripedCounter();

  HotCounts(String label) {
    this.label = label;
  }

  @ForceInline
  void add() {
    if (ON) {
      count.increment(Threads.currentId());
    }
  }

  /** Returns the counter's name in the statistics. */
  public String label() {
    return label;
  }

  /** Returns the counter's value. */
  public long value() {
    long sum = 0;
    for (int i = 0; i < StripedCounter.STRIPES; i++) {
      sum += count.get(i);
    }
    return sum;
  }
}
