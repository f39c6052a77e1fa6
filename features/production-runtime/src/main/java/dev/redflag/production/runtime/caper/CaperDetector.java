package dev.redflag.production.runtime.caper;

import dev.redflag.detectors.ProductionNames;
import dev.redflag.production.runtime.escape.Escape;
import dev.redflag.runtime.detector.Counters;
import dev.redflag.runtime.detector.EventlessDetector;

/**
 * Caper as the detector of a JVM (Biswas and others, CC 2017, section 5): for its name and its
 * counters. It gets no events and finds no races: it tells which accesses may have raced.
 */
public final class CaperDetector extends EventlessDetector {
  /** The name by which an option selects it. */
  public static final String NAME = ProductionNames.CAPER;

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String[] statistics() {
    int seen = 0;
    byte[] sites = Escape.sites();
    for (int i = 0; i < sites.length; i++) {
      seen += sites[i];
    }
    return new Counters()
        .add("objects shared after birth", Escape.shared())
        .add("sites watched", sites.length)
        .add("sites that met a shared object", seen)
        .toArray();
  }
}
