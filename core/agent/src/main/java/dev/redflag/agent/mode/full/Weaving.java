package dev.redflag.agent.mode.full;

import dev.redflag.agent.context.ClassRoles;
import dev.redflag.agent.lifecycle.JvmEnd;
import dev.redflag.agent.lifecycle.UnusedPatterns;
import dev.redflag.agent.mode.RunContext;
import dev.redflag.agent.mode.fast.FastMode;
import dev.redflag.agent.mode.frameworks.TestFrameworks;
import dev.redflag.agent.mode.racechaser.PairSelection;
import dev.redflag.agent.mode.rows.RowMode;
import dev.redflag.agent.mode.twins.TwinMode;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.CoverageReport;
import dev.redflag.agent.output.IdleOptions;
import dev.redflag.agent.output.StandardError;
import dev.redflag.agent.schedule.ScheduleAnalyses;
import dev.redflag.agent.sharing.LoadedProjectClasses;
import dev.redflag.agent.sharing.SharingReport;
import dev.redflag.agent.tests.TestCounts;
import dev.redflag.agent.tests.TestTracker;
import dev.redflag.agent.transform.ClassCaches;
import dev.redflag.agent.transform.Feature;
import dev.redflag.agent.transform.HookTransformer;
import dev.redflag.agent.transform.JdkLibraries;
import dev.redflag.agent.transform.LoadedClasses;
import dev.redflag.agent.transform.Pipeline;
import dev.redflag.agent.transform.ReferenceTransformer;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.detectors.DetectorCatalog;
import dev.redflag.happensbefore.RuleSet;
import dev.redflag.happensbefore.UnmodelledMethods;
import dev.redflag.instrument.Instrumenter;
import dev.redflag.instrument.cache.ClassCache;
import dev.redflag.instrument.config.AnnotatedCode;
import dev.redflag.instrument.config.CallTables;
import dev.redflag.instrument.config.Coverage;
import dev.redflag.instrument.config.NamePattern;
import dev.redflag.instrument.config.Optimization;
import dev.redflag.instrument.config.Scope;
import dev.redflag.instrument.jdk.IndirectEffects;
import dev.redflag.instrument.jdk.JdkArrays;
import dev.redflag.instrument.jdk.JdkStates;
import dev.redflag.instrument.jdk.JdkWeaver;
import dev.redflag.instrument.jdk.OwnRules;
import dev.redflag.runtime.config.ShadowLayout;
import dev.redflag.runtime.detector.Capability;
import dev.redflag.runtime.detector.Detectors;
import dev.redflag.runtime.hook.HiddenClasses;
import dev.redflag.runtime.hook.IndirectCalls;
import dev.redflag.runtime.lone.LoneThread;
import dev.redflag.runtime.site.ExcusedSites;
import java.lang.instrument.Instrumentation;
import java.redflag.TestHook;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Assembles the class transformers of a fully instrumented run.
 *
 * @param rules the JDK's rules and the custom rules
 * @param pair the only pair of sites to check, if there is one
 * @param candidates the only lines to check, if a pairs file is given
 * @param analyses the analyses that look beyond the observed schedule, if any is selected
 * @param exploration adds the scheduling points, if the JVM runs schedules
 */
@NullMarked
record Weaving(
    Options options,
    Suppressions suppressions,
    AnnotatedCode annotated,
    RuleSet rules,
    RuleSet customRules,
    ShadowLayout layout,
    @Nullable PairSelection pair,
    @Nullable CandidateLines candidates,
    @Nullable ScheduleAnalyses analyses,
    @Nullable Feature exploration) {

  /** Instruments the loaded classes, and all classes that load from now on. */
  void start(
      RunContext context,
      Instrumentation instrumentation,
      Runnable beforeTest,
      @Nullable Feature allocationSites) {
    ExcusedSites.add(suppressions.siteRules(annotated::concerns));
    Consumer<String> warnings = StandardError::say;
    OwnRules appliedRules = new OwnRules(warnings);
    appliedRules.add(customRules);
    JdkStates states = new JdkStates(rules);
    CallTables tables = new CallTables(states, new JdkArrays(rules));
    IndirectCalls.table(new IndirectEffects(tables));
    String unwatched = String.join(":", suppressions.unwatchedMethods());
    ClassCache cache = ClassCaches.open(options, unwatched, warnings);
    Scope scope =
        Scope.of(options.includes(), options.excludes())
            .withoutMethods(unwatched)
            .knowing(context.hidden(), UnmodelledMethods.of(rules));
    JvmEnd.beforeReport(
        new IneffectiveRules(rules, customRules, appliedRules, instrumentation, cache));

    Instrumenter instrumenter = instrumenter(scope, context.coverage(), tables, cache);
    if (candidates != null) {
      instrumenter = instrumenter.selecting(candidates);
    }
    JdkWeaver jdkWeaver = new JdkWeaver(rules, states);
    JdkLibraries libraries =
        pair != null
            ? null
            : new JdkLibraries(
                scope,
                jdkWeaver,
                context.coverage(),
                warnings,
                (ofJdk, coverage) -> instrumenter(ofJdk, coverage, tables, cache));
    NamePattern threadSafe = NamePattern.of(options.twins().threadSafe());
    ClassRoles roles = new ClassRoles(options.reporting().layout());
    String noSharing = whySharingIsUnknown();
    LoadedProjectClasses project =
        noSharing == null
            ? new LoadedProjectClasses(options.reporting().layout(), roles, scope, threadSafe)
            : null;
    TestCounts counts = new TestCounts();
    TwinMode twins = new TwinMode(options, roles, threadSafe, instrumentation, exploration != null);
    CoverageReport.includeSharing(
        new SharingReport(counts, project, noSharing, options.launch(), twins::summary));
    List<Runnable> atTestStart = new ArrayList<>(List.of(beforeTest));
    RowMode rows = options.twins().rows() ? new RowMode(options, twins, context) : null;
    if (rows != null) {
      atTestStart.add(RowMode::onTestStart);
    }
    TestTracker tracker =
        new TestTracker(context.tests(), counts, () -> atTestStart.forEach(Runnable::run));
    TestFrameworks frameworks = new TestFrameworks(context.tests(), tracker, twins);
    TestHook.install(frameworks);
    HookTransformer transformer =
        new HookTransformer(
            instrumenter,
            jdkWeaver,
            libraries,
            appliedRules,
            warnings,
            context.coverage(),
            options.classDump(),
            cache,
            roles,
            new Pipeline(
                exploration,
                twins,
                rows,
                project,
                analyses == null
                    ? null
                    : analyses.feature(scope, suppressions::watches, context.coverage()),
                allocationSites,
                frameworks));
    if (startsAlone()) {
      LoneThread.begin(!needsLaterAccesses());
    }
    transformer.warmUp();
    twins.start();
    instrumentation.addTransformer(transformer, true);
    if (analyses != null) {
      analyses.start();
    }
    if (options.fast() != null) {
      atTestStart.add(FastMode.start(options.fast(), instrumentation));
    }
    HiddenClasses.weaver(new ReferenceTransformer(instrumenter));
    new LoadedClasses(instrumentation, jdkWeaver, libraries, context.coverage()).weave();
    if (libraries != null) {
      libraries.reportRefused(instrumentation);
      JvmEnd.beforeReport(() -> libraries.reportGaps(instrumentation));
    }
    if (cache != null && options.verbose()) {
      JvmEnd.beforeReport(
          () ->
              StandardError.say(
                  "class cache: " + cache.hits() + " found, " + cache.misses() + " not found."));
    }
    UnusedPatterns.reportAtEnd(scope, instrumentation);
    if (noSharing != null && exploration == null && !options.twins().threadSafe().isEmpty()) {
      JvmEnd.beforeReport(() -> reportIdlePatterns(twins));
    }
    boolean isPlainPreciseMode = noSharing == null;
    if (isPlainPreciseMode && options.includes().isEmpty()) {
      JvmEnd.beforeReport(new CostHint());
    }
  }

  /** Under a build plugin, which alone names modules, the scan may have used the patterns. */
  private void reportIdlePatterns(TwinMode twins) {
    boolean inBuild =
        options.reporting().layout().outputs().stream().anyMatch(output -> output.module() != null);
    if (!inBuild && twins.summary() == null) {
      IdleOptions.add(Option.THREAD_SAFE, "no test ran as twins, and sharing was not recorded");
    }
  }

  private @Nullable String whySharingIsUnknown() {
    if (exploration != null) {
      return "the code ran only under the scheduler";
    } else if (options.fast() != null) {
      return "fast mode does not record it";
    } else if (analyses != null || pair != null || candidates != null) {
      return "it is not recorded together with pairs or the schedule analyses";
    }
    return options.detector().equals(DetectorCatalog.DEFAULT)
        ? null
        : "only the default detector records it";
  }

  /** Returns true if accesses need no record until the program starts a thread. */
  private boolean startsAlone() {
    boolean predictsLive = options.schedule().predict() && options.record() == null;
    return options.pruning().has(Optimization.SINGLE_THREAD)
        && (Detectors.installed().has(Capability.LONE_THREAD) || predictsLive)
        && Thread.currentThread().getName().equals("main") // not so after a dynamic attach
        && Thread.activeCount() == 1;
  }

  /** Returns true if an analysis needs all that follows the start of the first thread. */
  private boolean needsLaterAccesses() {
    return analyses != null;
  }

  private Instrumenter instrumenter(
      Scope scope, Coverage coverage, CallTables tables, @Nullable ClassCache cache) {
    Instrumenter instrumenter =
        new Instrumenter(scope, layout, coverage, tables, options.pruning())
            .noting(annotated)
            .caching(cache);
    if (pair != null) {
      instrumenter = instrumenter.selecting(pair);
    }
    return options.fast() == null ? instrumenter : instrumenter.forFastMode();
  }
}
