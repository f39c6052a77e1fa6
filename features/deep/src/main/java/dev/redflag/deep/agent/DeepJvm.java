package dev.redflag.deep.agent;

import dev.redflag.agent.lifecycle.JvmEnd;
import dev.redflag.agent.mode.FullRun;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.tests.TestTracker;
import dev.redflag.deep.frameworks.TestOrigins;
import dev.redflag.repeat.guard.Guard;
import dev.redflag.repeat.guard.GuardModule;
import dev.redflag.repeat.guard.Undo;
import dev.redflag.repeat.record.TestLog;
import dev.redflag.repeat.record.TestPlan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.instrument.Instrumentation;
import java.redflag.AgentMain;
import java.redflag.JvmHook;
import org.jspecify.annotations.Nullable;

/**
 * Assembles the parts that a test JVM needs. It is in the ordinary run, in a repetition, or in a
 * command that repeats one entry.
 */
final class DeepJvm {
  private final FullRun run;
  private final TestLog log;
  private final @Nullable TestPlan plan;
  private final @Nullable JvmRecorder recorder;
  private final TestWatch watch;

  DeepJvm(FullRun run) {
    Options options = run.options();
    this.run = run;
    Guard guard = GuardModule.guard();
    this.log = guard == null ? new TestLog(null) : guard.log();
    try {
      this.plan =
          options.repetition()
              ? TestPlan.readFrom(options.deep())
              : options.repeat() == null ? null : TestPlan.ofCommand(options.repeat());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    boolean isRecorded =
        options.deep() != null && !options.repetition() && !options.explore().worker();
    this.watch = new TestWatch(log, plan, isRecorded, options.explore().worker());
    run.context().tests().observe(watch);

    this.recorder = isRecorded ? new JvmRecorder(log, options) : null;
    if (recorder != null) {
      run.context().contributions().addAdapters(new TestOrigins(recorder));
    }
  }

  /**
   * Adds the hooks. They follow the detector's, which then sees the classes as in any other run.
   */
  void start() {
    Instrumentation instrumentation = run.instrumentation();
    Overlaps overlaps = new Overlaps();
    JvmHook.watchEntries(overlaps, watch.entered);

    if (recorder != null || (plan != null && plan.launch() != null)) {
      instrumentation.addTransformer(new CodeRoots(run.roles(), log), true);
    }
    if (recorder != null) {
      WritingMethods writers = new WritingMethods(run.roles());
      JvmHook.watchStatements(
          sql ->
              TestTracker.unobserved(
                  t -> {
                    writers.callerOf(sql).ifPresent(watch::chargeWriter);
                    return null;
                  }));
      instrumentation.addTransformer(
          new MethodMarks(run.roles(), log, overlaps, recorder::onFrameworkLoad), true);
    }
    if (plan != null && !run.options().explore().worker()) {
      startRepeating(plan);
    }
  }

  private void startRepeating(TestPlan known) {
    TestPlan.Launch launch = known.launch();
    if (launch == null) {
      JvmEnd.beforeReport(this::requireTest);
    } else {
      AgentMain.install(
          new RepeatedTests(
              launch,
              watch,
              run.context().tests(),
              run.context().printer(),
              run.options().explore().inPlace(),
              new Undo(run.options().deep())));
    }
  }

  private void requireTest() {
    if (!watch.hasStartedTest()) {
      RunNotices.nothingChecked(TestPlan.NO_TEST_RAN);
    }
  }
}
