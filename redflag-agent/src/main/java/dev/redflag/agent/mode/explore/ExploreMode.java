package dev.redflag.agent.mode.explore;

import dev.redflag.agent.lifecycle.Debugger;
import dev.redflag.agent.lifecycle.JvmEnd;
import dev.redflag.agent.lifecycle.OwnThread;
import dev.redflag.agent.lifecycle.RuntimeClasses;
import dev.redflag.agent.mode.AgentMode;
import dev.redflag.agent.mode.RunContext;
import dev.redflag.agent.mode.explore.search.Explorer;
import dev.redflag.agent.mode.full.FullMode;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.analysis.explore.ScheduleFile;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.instrument.mode.explore.ExploreWeaver;
import dev.redflag.runtime.mode.explore.schedule.Watchdog;
import dev.redflag.runtime.site.SiteName;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.redflag.ExploreRunHook;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Full instrumentation, with a pass before and after it that puts threads under the scheduler. */
public record ExploreMode(Options options) implements AgentMode {
  /** The JVM shows no transformer the classes that a transformation loads. */
  private static final int ROUNDS = 3;

  @Override
  public Installed install(Suppressions suppressions, Instrumentation instrumentation)
      throws IOException, OptionException {
    ScheduleFile replay = options.explore().readReplay();
    Installed full = new FullMode(options).install(suppressions, instrumentation);
    RuntimeClasses.initialize(RuntimeClasses.EXPLORE, RuntimeClasses.EXPLORE_HOOKS);
    SiteName.omitIndices();
    return new Installed(
        full.suppressions(),
        full.recording(),
        context -> start(full, replay, context, instrumentation));
  }

  private Runnable start(
      Installed full,
      @Nullable ScheduleFile replay,
      RunContext context,
      Instrumentation instrumentation)
      throws IOException, OptionException {
    Explorer explorer =
        new Explorer(options.explore(), replay, full.suppressions(), context.explorations());
    ExploreRunHook.install(new Runners(explorer, options.launch()));
    instrumentation.redefineModule( // to reset the common pool
        Object.class.getModule(),
        Set.of(),
        Map.of(),
        Map.of("java.util.concurrent", Set.of(ExploreMode.class.getModule())),
        Set.of(),
        Map.of());
    Set<Class<?>> loaded = new HashSet<>();
    for (Class<?> type : instrumentation.getAllLoadedClasses()) {
      loaded.add(type);
    }
    instrumentation.addTransformer(new PointTransformer(false, loaded), true);
    Runnable finish = full.starter().start(context);
    instrumentation.addTransformer(new PointTransformer(true, loaded), true);
    weaveLoadedJdkClasses(instrumentation);
    OwnThread.start("Redflag scheduler watchdog", new Watchdog(Debugger.isPresent()));
    JvmEnd.beforeReport(() -> reportIfIdle(explorer));
    return finish;
  }

  private static void weaveLoadedJdkClasses(Instrumentation instrumentation) {
    Set<Class<?>> done = new HashSet<>();
    for (int round = 0; round < ROUNDS; round++) {
      List<Class<?>> wanted = new ArrayList<>();
      for (Class<?> type : instrumentation.getAllLoadedClasses()) {
        if (ExploreWeaver.concernsJdk(type.getName().replace('.', '/'))
            && instrumentation.isModifiableClass(type)
            && done.add(type)) {
          wanted.add(type);
        }
      }
      try {
        instrumentation.retransformClasses(wanted.toArray(new Class<?>[0]));
      } catch (UnmodifiableClassException e) {
        throw new IllegalStateException("the JDK cannot be instrumented for exploration", e);
      }
    }
  }

  private void reportIfIdle(Explorer explorer) {
    String replayed = explorer.replayedSubject();
    if (explorer.hasExplored()) {
      return;
    } else if (replayed != null) {
      RunNotices.nothingChecked("the schedule of " + replayed + " could not be replayed.");
    } else if (options.explore().all()) {
      RunNotices.nothingChecked(
          "nothing could be explored. Exploration needs a main class on the class path, or a test"
              + " that passes and uses a second thread, and must be able to repeat it.");
    }
  }
}
