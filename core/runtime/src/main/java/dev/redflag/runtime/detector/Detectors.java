package dev.redflag.runtime.detector;

import dev.redflag.runtime.config.RuntimeConfig;
import dev.redflag.runtime.config.ShadowLayout;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.thread.Threads;

/**
 * The detector of this JVM. Installed once, before the first hook runs; the hooks take it into a
 * constant.
 */
public final class Detectors {
  private static volatile Detector installed;

  private Detectors() {}

  /** Installs the detector. Later calls are refused. */
  public static synchronized void install(Detector detector) {
    if (installed != null) {
      throw new IllegalStateException("a detector is installed already: " + installed.name());
    }
    ShadowLayout layout = detector.layout();
    if (layout != ShadowLayout.NONE && layout != RuntimeConfig.get().layout()) {
      throw new IllegalStateException(
          "the runtime is not configured for the layout ".concat(layout.name()));
    }
    Threads.observe(detector);
    Races.detector(detector.name());
    installed = detector;
  }

  /** The installed detector, or null. */
  public static Detector installed() {
    return installed;
  }
}
