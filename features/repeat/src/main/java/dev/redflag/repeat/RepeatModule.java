package dev.redflag.repeat;

import dev.redflag.agent.lifecycle.JvmEnd;
import dev.redflag.agent.mode.Contributions;
import dev.redflag.agent.mode.FeatureModule;
import dev.redflag.agent.mode.FullRun;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.IdleOptions;
import dev.redflag.rows.RowMode;
import dev.redflag.twins.TwinMode;
import dev.redflag.twins.frameworks.TwinAdapter;

/** Registers twins, which any test can ask for, and the rehearsals of the option {@code rows}. */
public final class RepeatModule implements FeatureModule {
  @Override
  public int rank() {
    return 30;
  }

  @Override
  public void join(FullRun run) {
    Options options = run.options();
    Contributions parts = run.context().contributions();
    TwinMode twins =
        new TwinMode(
            options, run.roles(), run.threadSafe(), run.instrumentation(), parts.isScheduled());
    parts.addHooks(twins);
    parts.addAdapters((framework, features) -> new TwinAdapter(twins, framework, features));
    parts.addToSharing(sharing -> sharing.withTwins(twins.summary()));
    if (options.twins().rows()) {
      parts.addHooks(new RowMode(options, twins, run.context()));
      parts.addAtTestStart(RowMode::onTestStart);
    }
    if (!run.recordsSharing() && !parts.isScheduled() && !options.twins().threadSafe().isEmpty()) {
      JvmEnd.beforeReport(() -> reportIdlePatterns(options, twins));
    }
  }

  /** Under a build plugin, which alone names modules, the scan may have used the patterns. */
  private static void reportIdlePatterns(Options options, TwinMode twins) {
    boolean inBuild =
        options.reporting().layout().outputs().stream().anyMatch(output -> output.module() != null);
    if (!inBuild && twins.summary() == null) {
      IdleOptions.add(Option.THREAD_SAFE, "no test ran as twins, and sharing was not recorded");
    }
  }
}
