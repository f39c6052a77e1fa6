package dev.redflag.production.runtime.datacollider;

import dev.redflag.detectors.ProductionNames;
import dev.redflag.production.runtime.sampling.HeldLocks;
import dev.redflag.production.runtime.sampling.Overrides;
import dev.redflag.production.runtime.sampling.SystemClock;
import dev.redflag.runtime.detector.EventlessDetector;
import java.lang.reflect.Method;

/**
 * The collider as the detector of a JVM: for its name and its counters. It gets no events, since
 * nothing but the sampled sites is woven, and cannot replay a trace.
 */
public final class DataColliderDetector extends EventlessDetector {
  /** The name by which an option selects it. */
  public static final String NAME = ProductionNames.DATA_COLLIDER;

  private final Collider collider;

  /** A collider by the system's clock. */
  public DataColliderDetector(HeldLocks locks) {
    collider = new Collider(new SystemClock(), locks);
  }

  /** What the hooks call. */
  public Collider collider() {
    return collider;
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
    return collider.spentShare();
  }

  @Override
  public String[] statistics() {
    return collider.statistics();
  }
}
