package dev.redflag.deep.agent;

import dev.redflag.agent.mode.FeatureModule;
import dev.redflag.agent.mode.FullRun;
import dev.redflag.agent.output.EndReport;
import dev.redflag.repeat.guard.GuardModule;
import org.jspecify.annotations.Nullable;

/** Registers the part of {@code redflag deep} that runs in the test JVMs. */
public final class DeepModule implements FeatureModule {
  private @Nullable DeepJvm jvm;

  @Override
  public int rank() {
    return 40;
  }

  @Override
  public void join(FullRun run) {
    if ((run.options().deep() != null && GuardModule.guard() != null)
        || run.options().repeat() != null) {
      jvm = new DeepJvm(run);
    }
  }

  @Override
  public void onStarted(EndReport report) {
    if (jvm != null) {
      jvm.start();
    }
  }
}
