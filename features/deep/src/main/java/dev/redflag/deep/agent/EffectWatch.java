package dev.redflag.deep.agent;

import dev.redflag.agent.mode.FullRun;
import dev.redflag.agent.options.BuildLayout;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.tests.TestTracker;
import dev.redflag.analysis.run.Notice;
import dev.redflag.runtime.hook.OutputListener;
import dev.redflag.runtime.thread.ThreadState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Notes the {@linkplain OutsideEffect outside effects} and the database writes of the tests. Under
 * a plan it refuses those effects: a test may set up a shared client that another test had set up
 * in the ordinary run.
 */
final class EffectWatch implements OutputListener {
  private final FullRun run;
  private final TestWatch watch;
  private final @Nullable TestPlan plan;
  private final @Nullable UserFiles files;
  private final @Nullable WritingMethods writers;
  private final @Nullable BuildReports reports;

  EffectWatch(FullRun run, TestWatch watch, TestLog log, @Nullable TestPlan plan) {
    this.run = run;
    this.watch = watch;
    this.plan = plan;
    this.writers = plan == null ? new WritingMethods(run.roles()) : null;
    List<BuildLayout.Output> outputs = run.options().reporting().layout().outputs();
    TestPlan.Launch launch = plan == null ? null : plan.launch();
    this.reports = launch == null ? null : new BuildReports(log, run.options().deep());
    Consumer<Path> onAppend = file -> log.addOnce(TestLog.Kind.APPENDED, "", file.toString());
    if (launch != null) {
      Set<String> oldFiles = new HashSet<>(launch.oldFiles());
      oldFiles.addAll(log.valuesOfAllJvms(TestLog.Kind.APPENDED)); // A worker follows its test JVM.
      this.files = new UserFiles(outputs, launch.since(), oldFiles, onAppend);
    } else {
      // A printed command cannot distinguish the user's files from those that its test left before.
      this.files =
          plan == null
              ? new UserFiles(outputs, System.currentTimeMillis(), Set.of(), onAppend)
              : null;
    }
  }

  @Override
  public void onOutput(Object target) throws IOException {
    check(t -> OutsideEffect.of(target, run.options().twins().rowHosts()));
  }

  @Override
  public void onFile(String method, Object file, @Nullable Object detail) throws IOException {
    UserFiles known = files;
    if (known != null) {
      check(t -> known.effectOf(method, file, detail));
    }
    BuildReports kept = reports;
    if (kept != null) {
      TestTracker.unobserved(t -> kept.keep(UserFiles.overwrittenBy(file, detail)));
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

  private void check(TestTracker.Step<OutsideEffect> attempt) throws IOException {
    OutsideEffect effect = TestTracker.unobserved(t -> note(t, attempt.run(t)));
    if (effect != null && plan != null) {
      throw new IOException("Redflag does not let a repeated test reach " + effect.target());
    }
  }

  private @Nullable OutsideEffect note(ThreadState t, @Nullable OutsideEffect effect) {
    if (effect != null) {
      watch.charge(t.history.work, effect);
    }
    if (effect != null && plan != null && plan.launch() == null) {
      RunNotices.add(
          Notice.Kind.INCOMPLETE,
          "Redflag stopped a test's attempt to reach "
              + effect.target()
              + ", so this command may miss the bug."
              + " Name a safe host in the option allowed-hosts, or remove the option repeat to run without the guard.");
    }
    return effect;
  }
}
