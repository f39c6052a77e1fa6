package dev.redflag.predict;

import dev.redflag.agent.mode.Analyses;
import dev.redflag.agent.mode.FeatureModule;
import dev.redflag.agent.options.Options;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Registers prediction, deadlock detection, the check-then-act analysis and steering. */
@NullMarked
public final class PredictModule implements FeatureModule {
  @Override
  public int rank() {
    return 50;
  }

  @Override
  public @Nullable Analyses analyses(Options options) throws IOException {
    return options.schedule().any() ? ScheduleAnalyses.create(options) : null;
  }
}
