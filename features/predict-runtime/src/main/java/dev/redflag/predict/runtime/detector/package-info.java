/** The detectors that feed a run's events to prediction and to the lock-order graph. */
package dev.redflag.predict.runtime.detector;
