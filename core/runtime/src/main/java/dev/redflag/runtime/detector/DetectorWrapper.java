package dev.redflag.runtime.detector;

import org.jspecify.annotations.NullMarked;

/** A detector that passes all events on to another one. */
@NullMarked
public interface DetectorWrapper {
  /** Returns the detector that gets the events. */
  Detector detector();
}
