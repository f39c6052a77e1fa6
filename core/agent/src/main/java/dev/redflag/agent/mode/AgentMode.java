package dev.redflag.agent.mode;

import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.output.TraceOutput;
import dev.redflag.analysis.suppress.Suppressions;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One way to instrument a program. {@link AgentRun} calls the two steps in their order here. */
@NullMarked
public interface AgentMode {
  /** Configures the runtime and installs the detector. No class is instrumented yet. */
  Installed install(Suppressions suppressions, Instrumentation instrumentation)
      throws IOException, OptionException;

  /** Returns whether this mode works if its races are reported a little later. */
  default boolean allowsBackgroundReports() {
    return false;
  }

  /**
   * A mode whose detector is installed.
   *
   * @param suppressions the suppressions that reports apply
   * @param recording the trace that is being recorded
   * @param starter the second step
   */
  record Installed(Suppressions suppressions, @Nullable TraceOutput recording, Starter starter) {}

  /** Starts to instrument, once races can be reported. */
  interface Starter {
    /** Returns what to do at shutdown, before the final report. */
    Runnable start(RunContext context) throws IOException, OptionException;
  }
}
