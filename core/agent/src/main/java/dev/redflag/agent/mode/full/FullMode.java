package dev.redflag.agent.mode.full;

import dev.redflag.agent.lifecycle.CompilerDirectives;
import dev.redflag.agent.lifecycle.RuntimeClasses;
import dev.redflag.agent.mode.AgentMode;
import dev.redflag.agent.mode.Analyses;
import dev.redflag.agent.mode.CheckedAccesses;
import dev.redflag.agent.mode.FeatureModule;
import dev.redflag.agent.mode.FeatureModules;
import dev.redflag.agent.mode.RunContext;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.options.RuleFiles;
import dev.redflag.agent.output.StandardError;
import dev.redflag.agent.output.TraceOutput;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.detectors.DetectorCatalog;
import dev.redflag.detectors.fasttrack.FastTrackDetector;
import dev.redflag.detectors.multirace.MultiRaceDetector;
import dev.redflag.happensbefore.HiddenState;
import dev.redflag.happensbefore.RuleSet;
import dev.redflag.instrument.config.AnnotatedCode;
import dev.redflag.instrument.config.Optimization;
import dev.redflag.runtime.clock.ClockCounts;
import dev.redflag.runtime.config.Aims;
import dev.redflag.runtime.config.HotLimits;
import dev.redflag.runtime.config.RuntimeConfig;
import dev.redflag.runtime.detector.Detector;
import dev.redflag.runtime.detector.Detectors;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Instruments all synchronization, and the accesses of all classes in scope.
 *
 * @param replayable whether a repeated schedule must get the same verdict, whatever ran before it
 */
@NullMarked
public record FullMode(Options options, boolean replayable) implements AgentMode {
  /** Makes every site hot at once. Only Redflag's own tests set it. */
  private static final String EAGER_PROPERTY = "redflag.test.eagerHotSites";

  /** Creates the mode of an ordinary run. */
  public FullMode(Options options) {
    this(options, false);
  }

  @Override
  public Installed install(Suppressions read, Instrumentation instrumentation)
      throws IOException, OptionException {
    giveCompilerDirectives(instrumentation);
    AnnotatedCode annotated = new AnnotatedCode(read.annotations());
    Suppressions suppressions = read.knowing(annotated::of);
    RuleSet rules = RuleFiles.addTo(RuleSet.ofJdk(), options.rules());
    RuleSet customRules = RuleFiles.addTo(RuleSet.empty(), options.rules());
    Aims aims = aims();
    CheckedAccesses checked = checkedAccesses();
    Analyses analyses = analyses();
    Detector forAnalyses = analyses == null ? null : analyses.detector();
    Detector chosen = forAnalyses != null ? forAnalyses : createDetector(checked);
    TraceOutput recording = startRecording(chosen);
    if (recording != null && forAnalyses != null) {
      recording.declareDetail(options.schedule().predict());
    }
    Detector detector = recording == null ? chosen : recording.detector();
    HiddenState hidden = HiddenState.ofRun();
    RuntimeConfig.install(
        new RuntimeConfig(
            detector.layout(),
            options.history(),
            aims,
            (owner, field) ->
                !hidden.hidesField(owner, field) && suppressions.watches(owner, field),
            options.fast() == null ? 0 : options.fast().retireAfter(),
            usesHotSites(detector, checked, aims) ? hotLimits() : null));
    Detectors.install(detector);
    if (options.stats()) {
      ClockCounts.enable();
    }
    initializeRuntime(chosen, detector, analyses);
    Weaving weaving =
        new Weaving(
            options,
            suppressions,
            annotated,
            rules,
            customRules,
            detector.layout(),
            checked,
            analyses);
    return new Installed(
        suppressions,
        recording,
        context -> start(weaving, chosen, recording, context, instrumentation));
  }

  @Override
  public boolean allowsBackgroundReports() {
    return !options.schedule().any(); // A launcher cannot recover the evidence of their findings.
  }

  /** Returns true for precise mode, unless something needs each access to take the exact rules. */
  private boolean usesHotSites(
      Detector detector, @Nullable CheckedAccesses checked, @Nullable Aims aims) {
    return options.pruning().has(Optimization.HOT_SITES)
        && detector instanceof FastTrackDetector
        && !replayable
        && options.fast() == null
        && checked == null
        && aims == null;
  }

  private HotLimits hotLimits() {
    return Boolean.getBoolean(EAGER_PROPERTY)
        ? HotLimits.eager(options.stats())
        : HotLimits.standard(options.stats());
  }

  private @Nullable CheckedAccesses checkedAccesses() throws OptionException {
    for (FeatureModule feature : FeatureModules.all()) {
      CheckedAccesses checked = feature.checkedAccesses(options);
      if (checked != null) {
        return checked;
      }
    }
    return null;
  }

  private @Nullable Analyses analyses() throws IOException {
    for (FeatureModule feature : FeatureModules.all()) {
      Analyses analyses = feature.analyses(options);
      if (analyses != null) {
        return analyses;
      }
    }
    return null;
  }

  private Detector createDetector(@Nullable CheckedAccesses checked) {
    Detector own = checked == null ? null : checked.createDetector();
    return own == null ? DetectorCatalog.create(options.detector(), options.stats()) : own;
  }

  private void initializeRuntime(Detector chosen, Detector detector, @Nullable Analyses analyses)
      throws IOException {
    List<String> packages = new ArrayList<>();
    packages.add(RuntimeClasses.packageOf(chosen.getClass()));
    packages.add(RuntimeClasses.packageOf(detector.getClass()));
    if (options.fast() != null) {
      packages.add(RuntimeClasses.FAST);
    }
    if (analyses != null) {
      packages.addAll(analyses.runtimePackages());
    }
    RuntimeClasses.initialize(packages.toArray(new String[0]));
  }

  private static Runnable start(
      Weaving weaving,
      Detector chosen,
      @Nullable TraceOutput recording,
      RunContext context,
      Instrumentation instrumentation) {
    Sweeping sweeping = new Sweeping();
    context.contributions().addAtTestStart(sweeping::beforeTest);

    weaving.start(
        context,
        instrumentation,
        chosen instanceof MultiRaceDetector multiRace ? AllocationSiteFeature.of(multiRace) : null);
    if (recording != null) {
      recording.startFlushing();
    }
    sweeping.begin();
    CheckedAccesses checked = weaving.checked();
    return checked == null ? () -> {} : checked::end;
  }

  private void giveCompilerDirectives(Instrumentation instrumentation) {
    if (options.pruning().has(Optimization.COMPILER_DIRECTIVES)) {
      String refusal = CompilerDirectives.give(instrumentation);
      if (refusal != null && options.verbose()) {
        StandardError.say("the compilers have no directives, which costs time: " + refusal + ".");
      }
    }
  }

  private @Nullable Aims aims() throws OptionException {
    for (FeatureModule feature : FeatureModules.all()) {
      Aims aims = feature.aims(options);
      if (aims != null) {
        return aims;
      }
    }
    return null;
  }

  private @Nullable TraceOutput startRecording(Detector detector) throws OptionException {
    for (FeatureModule feature : FeatureModules.all()) {
      TraceOutput trace = feature.startTrace(options, detector);
      if (trace != null) {
        return trace;
      }
    }
    return null;
  }
}
