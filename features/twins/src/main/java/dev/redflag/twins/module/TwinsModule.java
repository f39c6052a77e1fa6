package dev.redflag.twins.module;

import dev.redflag.agent.lifecycle.JvmEnd;
import dev.redflag.agent.mode.Contributions;
import dev.redflag.agent.mode.FeatureModule;
import dev.redflag.agent.mode.FullRun;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.IdleOptions;
import dev.redflag.twins.TwinMode;
import dev.redflag.twins.frameworks.TwinAdapter;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Registers twins, which any test can ask for. */
public final class TwinsModule implements FeatureModule {
  private static volatile @Nullable TwinMode joined;

  /** Returns the twins of this JVM, for a feature of a higher rank that builds on them. */
  public static TwinMode joinedMode() {
    return Objects.requireNonNull(joined, "twins have not joined the run");
  }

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
            options,
            run.roles(),
            run.threadSafe(),
            run.instrumentation(),
            parts.isScheduled(),
            run.context().tests());
    parts.addHooks(twins);
    parts.addAdapters((framework, features) -> new TwinAdapter(twins, framework, features));
    parts.addToSharing(sharing -> sharing.withTwins(twins.summary()));
    joined = twins;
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
