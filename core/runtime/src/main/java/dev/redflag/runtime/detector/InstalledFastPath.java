package dev.redflag.runtime.detector;

import org.jspecify.annotations.NullMarked;

/** The fast path of the installed detector, as a constant for the JIT compiler. */
@NullMarked
public final class InstalledFastPath {
  /** Must not be read before the detector is installed. */
  public static final FastPath FAST_PATH =
      Detectors.installed() instanceof FastPath own ? own : FastPath.NONE;

  private InstalledFastPath() {}
}
