package dev.redflag.explore;

import dev.redflag.agent.mode.AgentMode;
import dev.redflag.agent.mode.FeatureModule;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.Options;
import java.io.IOException;
import java.util.Map;

/**
 * Registers exploration. It takes every fully instrumented JVM, because any test can ask for it.
 */
public final class ExploreModule implements FeatureModule {
  @Override
  public int rank() {
    return 20;
  }

  @Override
  public AgentMode mode(Options options, Map<Option, String> texts) throws IOException {
    return ExploreMode.isNeeded(options)
        ? new ExploreMode(options, texts)
        : new TestJvmMode(options, texts);
  }
}
