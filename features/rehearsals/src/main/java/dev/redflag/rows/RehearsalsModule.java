package dev.redflag.rows;

import dev.redflag.agent.mode.Contributions;
import dev.redflag.agent.mode.FeatureModule;
import dev.redflag.agent.mode.FullRun;
import dev.redflag.twins.module.TwinsModule;

/** Registers the rehearsals of the option {@code rows}. They build on twins, which join earlier. */
public final class RehearsalsModule implements FeatureModule {
  @Override
  public int rank() {
    return 35;
  }

  @Override
  public void join(FullRun run) {
    if (run.options().twins().rows()) {
      Contributions parts = run.context().contributions();
      parts.addHooks(new RowMode(run.options(), TwinsModule.joinedMode(), run.context()));
      parts.addAtTestStart(RowMode::onTestStart);
    }
  }
}
