package dev.redflag.agent.mode;

import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.EndReport;
import dev.redflag.agent.output.TraceOutput;
import dev.redflag.runtime.config.Aims;
import dev.redflag.runtime.detector.Detector;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The entry point of a feature that has its own module. The module registers it by naming its class
 * in the resource {@code dev/redflag/agent/mode/features.txt}. Every JVM creates every entry point,
 * so it must load no more of its feature than the options ask for.
 */
@NullMarked
public interface FeatureModule {
  /**
   * Returns the position among the features. One with a lower rank is asked first, its hooks are
   * further outside, and it sees the events of test frameworks earlier.
   */
  int rank();

  /** Serves a request to a running JVM, and returns false if the argument is none of its own. */
  default boolean tryServe(String argument, Instrumentation instrumentation) {
    return false;
  }

  /** Returns the mode that the options ask for, or null to leave the choice to a later feature. */
  default @Nullable AgentMode mode(Options options, Map<Option, String> texts) throws IOException {
    return null;
  }

  /** Returns the only accesses that a fully instrumented run is to check, or null for all. */
  default @Nullable CheckedAccesses checkedAccesses(Options options) throws OptionException {
    return null;
  }

  /** Returns the analyses that a fully instrumented run is to add to its detector, if any. */
  default @Nullable Analyses analyses(Options options) throws IOException {
    return null;
  }

  /** Returns the sites whose accesses keep their stack traces from the start, or null for none. */
  default @Nullable Aims aims(Options options) throws OptionException {
    return null;
  }

  /**
   * Starts to record the events that a detector gets, or returns null if nothing is to be recorded.
   */
  default @Nullable TraceOutput startTrace(Options options, Detector detector)
      throws OptionException {
    return null;
  }

  /** Adds this feature to a fully instrumented run, before any class is instrumented. */
  default void join(FullRun run) {}

  /** Receives the report of a run that has started with the JVM. */
  default void onStarted(EndReport report) {}
}
