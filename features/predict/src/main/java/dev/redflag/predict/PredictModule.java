package dev.redflag.predict;

import dev.redflag.agent.lifecycle.JvmEnd;
import dev.redflag.agent.mode.Analyses;
import dev.redflag.agent.mode.FeatureModule;
import dev.redflag.agent.mode.FullRun;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.EndReport;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Registers prediction, deadlock detection, the check-then-act analysis and steering. */
@NullMarked
public final class PredictModule implements FeatureModule {
  private @Nullable FullRun run;

  @Override
  public int rank() {
    return 50;
  }

  @Override
  public @Nullable Analyses analyses(Options options) throws IOException {
    return options.schedule().any() ? ScheduleAnalyses.create(options) : null;
  }

  @Override
  public void join(FullRun joined) {
    run = joined;
  }

  @Override
  public void onStarted(EndReport report) {
    if (run != null) {
      boolean reportsAll = run.options().schedule().deadlocks();
      boolean isOrdinary = isOrdinary(run.options());
      HangLimit hangs =
          (isOrdinary && run.options().deep() != null)
              ? new HangLimit(run.context().tests(), report)
              : null;
      if (reportsAll || hangs != null) {
        ThreadState t = Threads.current();
        boolean outer = t.enterRuntime(); // The watchdog is no thread of the program.
        try {
          DeadlockWatchdog.start(run.instrumentation(), reportsAll, hangs);
        } finally {
          t.inRuntime = outer;
        }
      } else if (isOrdinary) {
        JvmEnd.beforeReport(new FinalDeadlocks(run.instrumentation()));
      }
    }
  }

  /** Repetitions report their own hangs, and have time limits of their own. */
  private static boolean isOrdinary(Options options) {
    return !options.repetition()
        && !options.explore().program()
        && !options.explore().worker()
        && ScheduleAnalyses.steering() == null;
  }
}
