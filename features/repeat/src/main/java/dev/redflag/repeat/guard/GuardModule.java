package dev.redflag.repeat.guard;

import dev.redflag.agent.mode.FeatureModule;
import dev.redflag.agent.mode.FullRun;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.EndReport;
import dev.redflag.repeat.patch.EffectPatches;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.instrument.Instrumentation;
import java.redflag.JvmHook;
import org.jspecify.annotations.Nullable;

/** Registers the guard in the JVMs that repeat tests, or whose tests may be repeated. */
public final class GuardModule implements FeatureModule {
  private static volatile @Nullable Guard joined;

  private @Nullable Instrumentation instrumentation;

  /** Returns the guard of this JVM, or null if it has none. */
  public static @Nullable Guard guard() {
    return joined;
  }

  @Override
  public int rank() {
    return 25;
  }

  @Override
  public void join(FullRun run) {
    Options options = run.options();
    // The user has asked for the schedules of a program.
    boolean isOfProgram =
        options.explore().program() && run.context().contributions().isScheduled();
    if (!isOfProgram
        && (options.deep() != null || options.repetition() || options.explore().worker())) {
      try {
        Guard guard = new Guard(options);
        run.context().tests().observe(guard);
        joined = guard;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      instrumentation = run.instrumentation();
    }
  }

  /** Adds the hooks. They follow the detector's, which then sees classes as in any other run. */
  @Override
  public void onStarted(EndReport report) {
    Guard guard = joined;
    if (guard != null && instrumentation != null) {
      JvmHook.watchEffects(guard);
      EffectPatches.install(instrumentation);
    }
  }
}
