package dev.redflag.agent.mode.full;

import dev.redflag.agent.context.ClassRoles;
import dev.redflag.agent.context.MainJar;
import dev.redflag.agent.lifecycle.JvmEnd;
import dev.redflag.agent.lifecycle.UnusedPatterns;
import dev.redflag.agent.mode.Analyses;
import dev.redflag.agent.mode.CheckedAccesses;
import dev.redflag.agent.mode.Contributions;
import dev.redflag.agent.mode.FeatureModule;
import dev.redflag.agent.mode.FeatureModules;
import dev.redflag.agent.mode.FullRun;
import dev.redflag.agent.mode.RunContext;
import dev.redflag.agent.mode.fast.FastMode;
import dev.redflag.agent.mode.frameworks.TestFrameworks;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.CoverageReport;
import dev.redflag.agent.output.IdleOptions;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.output.StandardError;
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
import dev.redflag.analysis.run.Notice;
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
import dev.redflag.instrument.config.Pruning;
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
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Assembles the class transformers of a fully instrumented run.
 *
 * @param rules the JDK's rules and the custom rules
 * @param checked the only accesses to check, if they are limited
 * @param analyses the analyses that look beyond the observed schedule, if any is selected
 */
@NullMarked
record Weaving(
    Options options,
    Suppressions suppressions,
    AnnotatedCode annotated,
    RuleSet rules,
    RuleSet customRules,
    ShadowLayout layout,
    @Nullable CheckedAccesses checked,
    @Nullable Analyses analyses) {

  /** Instruments the loaded classes, and all classes that load from now on. */
  void start(
      RunContext context, Instrumentation instrumentation, @Nullable Feature allocationSites) {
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

    boolean onlyProject = checksOnlyProject();
    Instrumenter instrumenter =
        instrumenter(
            onlyProject ? scope.withoutDependencies() : scope, context.coverage(), tables, cache);
    if (checked != null) {
      instrumenter = instrumenter.selecting(checked);
    }
    JdkWeaver jdkWeaver = new JdkWeaver(rules, states);
    JdkLibraries libraries =
        (checked != null && !checked.allowsJdkLibraries())
            ? null
            : new JdkLibraries(
                scope,
                jdkWeaver,
                context.coverage(),
                warnings,
                (ofJdk, coverage) -> instrumenter(ofJdk, coverage, tables, cache));
    NamePattern threadSafe = NamePattern.of(options.twins().threadSafe());
    ClassRoles roles = new ClassRoles(options.reporting().layout());
    Contributions parts = context.contributions();
    String noSharing = whySharingIsUnknown(parts.isScheduled());
    LoadedProjectClasses project =
        noSharing == null
            ? new LoadedProjectClasses(options.reporting().layout(), roles, scope, threadSafe)
            : null;
    FullRun run =
        new FullRun(options, instrumentation, context, roles, threadSafe, noSharing == null);
    for (FeatureModule feature : FeatureModules.all()) {
      feature.join(run);
    }
    TestCounts counts = new TestCounts();
    SharingReport sharing = new SharingReport(counts, project, noSharing, options.launch());
    CoverageReport.includeSharing(() -> parts.complete(sharing.get()));
    TestTracker tracker = new TestTracker(context.tests(), counts, parts::onTestStart);
    TestFrameworks frameworks =
        new TestFrameworks(context.tests(), tracker, parts.adapters(), parts.isScheduled());
    TestHook.install(frameworks);
    Feature forAnalyses =
        analyses == null
            ? null
            : analyses.feature(scope, suppressions::watches, context.coverage());
    for (Feature feature : Arrays.asList(project, forAnalyses, allocationSites, frameworks)) {
      if (feature != null) {
        parts.addHooks(feature);
      }
    }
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
            onlyProject ? new ClassRoles(MainJar.addTo(options.reporting().layout())) : roles,
            new Pipeline(parts.hooks()));
    if (startsAlone()) {
      LoneThread.begin(!needsLaterAccesses());
    }
    transformer.warmUp();
    parts.hooks().forEach(Feature::start);
    instrumentation.addTransformer(transformer, true);
    if (analyses != null) {
      analyses.start();
    }
    if (options.fast() != null) {
      parts.addAtTestStart(FastMode.start(options.fast(), instrumentation));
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
    boolean isPlainPreciseMode = noSharing == null;
    if (isPlainPreciseMode && options.includes().isEmpty() && !onlyProject) {
      JvmEnd.beforeReport(new CostHint());
    }
  }

  /** Returns true if dependencies are left unchecked, and reports that. */
  private boolean checksOnlyProject() {
    if (!options.onlyProject()) {
      return false;
    } else if (analyses != null || checked != null) {
      IdleOptions.add(Option.ONLY_PROJECT, "pairs and the schedule analyses choose their own code");
      return false;
    }
    if (!options.repetition()) { // The ordinary run has checked them, or has said this.
      RunNotices.add(
          Notice.Kind.WARNING,
          "dependencies were not checked, because of the option only-project.");
    }
    return true;
  }

  private @Nullable String whySharingIsUnknown(boolean isScheduled) {
    if (isScheduled) {
      return "the code ran only under the scheduler";
    } else if (options.fast() != null) {
      return "fast mode does not record it";
    } else if ((analyses != null && (options.deep() == null || options.schedule().predict()))
        || checked != null) {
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
    Pruning pruning =
        new Pruning(
            options.pruning().optimizations(), Detectors.installed().has(Capability.WHOLE_ARRAYS));
    Instrumenter instrumenter =
        new Instrumenter(scope, layout, coverage, tables, pruning).noting(annotated).caching(cache);
    return options.fast() == null ? instrumenter : instrumenter.forFastMode();
  }
}
