package dev.redflag.production.datacollider;

import org.jspecify.annotations.NullMarked;

/** The exponential moving average of a counter's growth per unit of time. */
@NullMarked
final class MovingRate {
  /** The time after which an observation has lost most of its weight. */
  private final double memory;

  private long lastTime;
  private long lastCount;
  private double elapsed;
  private double growth;

  MovingRate(double memory, long time, long count) {
    this.memory = memory;
    lastTime = time;
    lastCount = count;
  }

  /** Takes the counter's value. If no time has passed, its growth counts in the next update. */
  void update(long time, long count) {
    if (time > lastTime) {
      double kept = Math.exp((lastTime - time) / memory);
      elapsed = elapsed * kept + (time - lastTime);
      growth = growth * kept + (count - lastCount);
      lastTime = time;
      lastCount = count;
    }
  }

  /** Returns the rate, or 0 if no time has passed yet. */
  double get() {
    return elapsed == 0 ? 0 : growth / elapsed;
  }
}
