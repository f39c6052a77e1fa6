package dev.redflag.explore;

import dev.redflag.agent.lifecycle.CompilerDirectives;
import dev.redflag.agent.lifecycle.Debugger;
import dev.redflag.agent.lifecycle.OwnThread;
import dev.redflag.agent.lifecycle.RuntimeClasses;
import dev.redflag.agent.mode.AgentMode;
import dev.redflag.agent.mode.RunContext;
import dev.redflag.agent.mode.full.FullMode;
import dev.redflag.agent.options.ExploreOptions;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.ExplorationLog;
import dev.redflag.analysis.explore.ReplayContext;
import dev.redflag.analysis.explore.ScheduleFile;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.explore.frameworks.ExploredFrameworks;
import dev.redflag.explore.instrument.ExploreWeaver;
import dev.redflag.explore.program.MainCommand;
import dev.redflag.explore.program.ScheduleLoader;
import dev.redflag.explore.runtime.hook.IoHooks;
import dev.redflag.explore.runtime.schedule.Values;
import dev.redflag.explore.runtime.schedule.Watchdog;
import dev.redflag.explore.search.Explorer;
import dev.redflag.explore.story.ProjectCode;
import dev.redflag.explore.worker.ControlledJvm;
import dev.redflag.explore.worker.Results;
import dev.redflag.explore.worker.WorkerChannel;
import dev.redflag.instrument.classfile.CodeOrigin;
import dev.redflag.instrument.config.Optimization;
import dev.redflag.predict.ScheduleAnalyses;
import dev.redflag.predict.Steering;
import dev.redflag.runtime.lone.LoneThread;
import dev.redflag.runtime.memory.Memory;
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

/** Full instrumentation, with the hooks that put threads under the scheduler. */
public record ExploreMode(Options options, Map<Option, String> texts) implements AgentMode {
  private static final String RUNTIME = "dev/redflag/explore/runtime/";

  /** The JVM shows no transformer the classes that a transformation loads. */
  private static final int ROUNDS = 3;

  /**
   * Returns true if this JVM runs schedules itself: of a program, of tests in place, of a replay,
   * or for another JVM.
   */
  public static boolean isNeeded(Options options) throws IOException {
    ExploreOptions explore = options.explore();
    return explore.worker()
        || explore.inPlace()
        || explore.replay() != null
        || (explore.all()
            && (Steering.isScheduled(options.launch())
                || (explore.program() && MainCommand.mayBeProgram())));
  }

  @Override
  public Installed install(Suppressions suppressions, Instrumentation instrumentation)
      throws IOException, OptionException {
    ScheduleFile replay = options.explore().readReplay();
    ProjectCode project =
        new ProjectCode(
            options.reporting().layout(), replay == null ? ReplayContext.NONE : replay.context());
    PointTransformer points =
        new PointTransformer(
            project, replay == null ? options.explore().weakMemory() : replay.rules().weakMemory());
    Installed full =
        new FullMode(options, /* replayable= */ true).install(suppressions, instrumentation);
    if (options.pruning().has(Optimization.COMPILER_DIRECTIVES)) {
      CompilerDirectives.excludeC2(instrumentation); // Each schedule loads its classes again.
    }
    RuntimeClasses.initialize(RUNTIME, RuntimeClasses.REPLAY, RuntimeClasses.EXPLORE_HOOKS);
    Steering steering = ScheduleAnalyses.steering();
    if (steering != null) {
      steering.waitBy(new ScheduledWaiting());
    }
    ProjectCode.publish();
    Values.enable(options.values());
    return new Installed(
        full.suppressions(),
        full.recording(),
        context -> start(full, replay, project, points, context, instrumentation));
  }

  private Runnable start(
      Installed full,
      @Nullable ScheduleFile replay,
      ProjectCode project,
      PointTransformer points,
      RunContext context,
      Instrumentation instrumentation)
      throws IOException, OptionException {

    Runners runners = Runners.of(controlledJvm(full, replay, context, project), options.launch());
    context.tests().extend(runners.tests());
    context.contributions().addScheduler(points);
    context.contributions().addAdapters(new ExploredFrameworks(runners.tests()));
    ExploreRunHook.install(runners);
    Set<Module> agent = Set.of(ExploreMode.class.getModule());
    instrumentation.redefineModule( // to reset the common pool, and to poll descriptors
        Object.class.getModule(),
        Set.of(),
        Map.of(),
        Map.of("java.util.concurrent", agent, "sun.nio.ch", agent),
        Set.of(),
        Map.of());
    IoHooks.install(new JdkDescriptors());
    // The transformer uses it, and JDK classes that load inside a transformer are not instrumented.
    Memory.U.ensureClassInitialized(ScheduleLoader.class);
    points.prepare(CodeOrigin.loadedClasses(instrumentation));
    Runnable finish = full.starter().start(context);
    LoneThread.endForGood(); // Every access can matter in some schedule.
    instrumentation.addTransformer(points, true);
    weaveLoadedJdkClasses(instrumentation);
    OwnThread.start("Redflag scheduler watchdog", new Watchdog(Debugger.isPresent()));

    return finish;
  }

  private static void weaveLoadedJdkClasses(Instrumentation instrumentation) {
    Set<Class<?>> done = new HashSet<>();
    for (int round = 0; round < ROUNDS; round++) {
      List<Class<?>> wanted = new ArrayList<>();
      for (Class<?> type : CodeOrigin.loadedClasses(instrumentation)) {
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

  private ControlledJvm controlledJvm(
      Installed full, @Nullable ScheduleFile replay, RunContext context, ProjectCode project) {
    ExplorationLog log = context.explorations();
    Explorer explorer = new Explorer(options.explore(), full.suppressions(), log::findings);
    return new ControlledJvm(
        new Results(options, texts, log, context.printer(), full.suppressions()),
        explorer,
        project,
        replay,
        ScheduleAnalyses.scheduledSteering(),
        options.explore().worker() ? new WorkerChannel(options.launch(), log, explorer) : null);
  }
}
