package dev.redflag.production.runtime.racechaser;

import dev.redflag.detectors.ProductionNames;
import dev.redflag.production.runtime.sampling.HeldLocks;
import dev.redflag.production.runtime.sampling.Overrides;
import dev.redflag.production.runtime.sampling.SystemClock;
import dev.redflag.runtime.detector.EventlessDetector;
import java.lang.reflect.Method;

/**
 * The chaser as the detector of a JVM: for its name and its counters. It gets no events, since
 * nothing but its pair of sites is woven, and cannot replay a trace.
 */
public final class RaceChaserDetector extends EventlessDetector {
  /** The name by which an option selects it. */
  public static final String NAME = ProductionNames.RACE_CHASER;

  private final Chaser chaser;

  /** A chaser by the system's clock. */
  public RaceChaserDetector(HeldLocks locks) {
    chaser = new Chaser(new SystemClock(), locks);
  }

  /** What the hooks call. */
  public Chaser chaser() {
    return chaser;
  }

  @Override
  public Method[] methodsOf(Class<?> type) {
    return Overrides.of(type);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public double spentShare() {
    return chaser.spentShare();
  }

  @Override
  public String[] statistics() {
    return chaser.statistics();
  }
}
