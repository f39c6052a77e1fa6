package dev.redflag.agent.mode;

import dev.redflag.instrument.Selection;
import dev.redflag.runtime.detector.Detector;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Limits a fully instrumented run to some accesses. Synchronization is tracked everywhere. */
@NullMarked
public interface CheckedAccesses extends Selection {
  /** Returns the detector for these accesses, or null if the options choose it as usual. */
  default @Nullable Detector createDetector() {
    return null;
  }

  /** Returns true if the JDK libraries that the options include are checked too. */
  default boolean allowsJdkLibraries() {
    return true;
  }

  /** Reports, at shutdown, what could not be checked. */
  default void end() {}
}
