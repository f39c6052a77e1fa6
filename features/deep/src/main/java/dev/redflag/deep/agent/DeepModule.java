package dev.redflag.deep.agent;

import dev.redflag.agent.mode.FeatureModule;
import dev.redflag.agent.mode.FullRun;
import dev.redflag.agent.output.EndReport;
import org.jspecify.annotations.Nullable;

/** Registers the part of {@code redflag deep} that runs in the test JVMs. */
public final class DeepModule implements FeatureModule {
  private @Nullable TestWatch watch;

  @Override
  public int rank() {
    return 40;
  }

  @Override
  public void join(FullRun run) {
    if (run.options().deep() != null) {
      TestWatch created = new TestWatch(run);
      run.context().tests().observe(created);
      watch = created;
    }
  }

  @Override
  public void onStarted(EndReport report) {
    if (watch != null) {
      watch.start();
    }
  }
}
