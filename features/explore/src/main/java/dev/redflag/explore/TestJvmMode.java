package dev.redflag.explore;

import dev.redflag.agent.mode.AgentMode;
import dev.redflag.agent.mode.full.FullMode;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.Options;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.explore.tests.MarkWatcher;
import dev.redflag.explore.tests.TestExplorer;
import dev.redflag.explore.worker.Results;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.util.Map;

/**
 * Full instrumentation without scheduling points. Worker JVMs explore the tests that ask for it.
 */
public record TestJvmMode(Options options, Map<Option, String> texts) implements AgentMode {
  @Override
  public Installed install(Suppressions suppressions, Instrumentation instrumentation)
      throws IOException, OptionException {
    Installed full = new FullMode(options).install(suppressions, instrumentation);
    MarkWatcher marks = new MarkWatcher();
    instrumentation.addTransformer(marks);
    return new Installed(
        full.suppressions(),
        full.recording(),
        context -> {
          context
              .tests()
              .extend(
                  new TestExplorer(
                      new Results(
                          options,
                          texts,
                          context.explorations(),
                          context.printer(),
                          full.suppressions()),
                      marks));
          return full.starter().start(context);
        });
  }

  @Override
  public boolean allowsBackgroundReports() {
    return new FullMode(options).allowsBackgroundReports();
  }
}
