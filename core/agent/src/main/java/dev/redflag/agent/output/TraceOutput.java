package dev.redflag.agent.output;

import dev.redflag.runtime.detector.Detector;
import org.jspecify.annotations.NullMarked;

/** The trace that a feature records of this JVM's run. */
@NullMarked
public interface TraceOutput {
  /** Returns the detector to install. */
  Detector detector();

  /**
   * Declares that the trace has the calls that take locks, and perhaps all that prediction needs.
   */
  void declareDetail(boolean forPrediction);

  /** Starts to write the events regularly, so that little is lost if the JVM is killed. */
  void startFlushing();

  /** Completes the file. */
  void end(boolean verbose);
}
