package dev.redflag.deep.agent;

import dev.redflag.agent.guard.FileChange;
import dev.redflag.agent.guard.Guard;
import dev.redflag.agent.mode.FullRun;
import dev.redflag.agent.tests.TestTracker;
import dev.redflag.runtime.hook.OutputListener;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Passes effects on to the guard, and notes the writes to databases and to an engine's reports. */
final class EffectWatch implements OutputListener {
  private final Guard guard;
  private final TestWatch watch;
  private final @Nullable WritingMethods writers;
  private final @Nullable BuildReports reports;

  EffectWatch(FullRun run, TestWatch watch, TestLog log, @Nullable TestPlan plan) {
    this.guard = run.context().guard();
    this.watch = watch;
    this.writers = plan == null ? new WritingMethods(run.roles()) : null;
    this.reports =
        (plan == null || plan.launch() == null)
            ? null
            : new BuildReports(log, run.options().deep());
  }

  @Override
  public void onOutput(String protocol, Object target, int port) throws IOException {
    guard.onOutput(protocol, target, port);
  }

  @Override
  public void onFile(String method, Object file, @Nullable Object detail) throws IOException {
    guard.onFile(method, file, detail);
    BuildReports kept = reports;
    if (kept != null) {
      TestTracker.unobserved(t -> kept.keep(FileChange.of(method, file, detail)));
    }
  }

  @Override
  public void onStatement(String sql) {
    WritingMethods known = writers;
    if (known != null) {
      TestTracker.unobserved(
          t -> {
            known.callerOf(sql).ifPresent(watch::chargeWriter);
            return null;
          });
    }
  }
}
