package dev.redflag.benchmarks;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Races millions of times per second, to show what the repetition of a known race costs. */
@NullMarked
final class RaceStorm extends SplitWork {
  private static final int STEPS = 250_000;

  private final long[] buckets = new long[64];
  private long updates;

  @Override
  public String name() {
    return "storm";
  }

  @Override
  public List<String> intendedRaces() {
    return List.of("dev.redflag.benchmarks.RaceStorm.updates", "long[]");
  }

  @Override
  protected int jobs(Size size) {
    return size.pick(4, 32);
  }

  @Override
  protected boolean runJob(int job, Size size) {
    int state = job + 1;
    for (int i = 0; i < STEPS; i++) {
      state ^= state << 13;
      state ^= state >>> 17;
      state ^= state << 5;
      count(state);
    }
    return state != 0 && updates > 0;
  }

  private void count(int value) {
    buckets[value & 63]++;
    updates++;
  }
}
