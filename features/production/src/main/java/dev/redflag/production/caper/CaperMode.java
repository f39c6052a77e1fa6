package dev.redflag.production.caper;

import dev.redflag.agent.lifecycle.CompilerDirectives;
import dev.redflag.agent.lifecycle.RuntimeClasses;
import dev.redflag.agent.mode.AgentMode;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.Options;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.instrument.config.Optimization;
import dev.redflag.production.runtime.caper.CaperDetector;
import dev.redflag.production.runtime.escape.Escape;
import dev.redflag.runtime.detector.Detectors;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import org.jspecify.annotations.NullMarked;

/** Instruments for escape analysis alone. It finds candidate pairs and reports no races. */
@NullMarked
public record CaperMode(Options options) implements AgentMode {
  @Override
  public Installed install(Suppressions suppressions, Instrumentation instrumentation)
      throws IOException, OptionException {
    Caper caper = Caper.prepare(options.caper().pairs(), options.stats());
    Detectors.install(new CaperDetector());
    RuntimeClasses.initialize(
        RuntimeClasses.packageOf(CaperDetector.class), RuntimeClasses.packageOf(Escape.class));
    return new Installed(
        suppressions,
        null,
        context -> {
          if (options.pruning().has(Optimization.COMPILER_DIRECTIVES)) {
            CompilerDirectives.give(instrumentation);
          }
          caper.begin(context.coverage(), instrumentation, options);
          return caper::end;
        });
  }
}
