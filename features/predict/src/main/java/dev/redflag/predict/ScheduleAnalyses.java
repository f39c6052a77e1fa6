package dev.redflag.predict;

import dev.redflag.agent.lifecycle.JvmEnd;
import dev.redflag.agent.lifecycle.RuntimeClasses;
import dev.redflag.agent.mode.Analyses;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.options.ScheduleOptions;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.transform.Feature;
import dev.redflag.analysis.run.Notice;
import dev.redflag.detectors.fasttrack.FastTrackDetector;
import dev.redflag.instrument.config.Coverage;
import dev.redflag.instrument.config.Scope;
import dev.redflag.instrument.pipeline.ReceivedClass;
import dev.redflag.predict.instrument.ContainerCalls;
import dev.redflag.predict.instrument.ScheduleWeaver;
import dev.redflag.predict.instrument.UnobservedCode;
import dev.redflag.predict.runtime.deadlock.LockGraph;
import dev.redflag.predict.runtime.detector.LockOrderDetector;
import dev.redflag.predict.runtime.detector.PredictingDetector;
import dev.redflag.predict.runtime.detector.ScheduleTracker;
import dev.redflag.predict.runtime.hook.CallListener;
import dev.redflag.predict.runtime.hook.CallListeners;
import dev.redflag.predict.runtime.race.Predictor;
import dev.redflag.predict.runtime.race.SiteTable;
import dev.redflag.runtime.config.FieldFilter;
import dev.redflag.runtime.detector.Detector;
import dev.redflag.runtime.detector.Unobserved;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.text.Plural;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Assembles the analyses that look beyond the observed schedule, and dispatches their hooks. */
@NullMarked
public final class ScheduleAnalyses implements Analyses, CallListener {
  private static final int ACCESSES_PER_VARIABLE = 12;
  private static final int MAX_SECTIONS = 1 << 18;
  private static final int HEAP_BYTES_PER_SECTION = 8_192;

  private final ScheduleOptions options;
  private final @Nullable ScheduleTracker tracker;
  private final ContainerCalls calls = new ContainerCalls();
  private final @Nullable CheckThenActs atomicity;
  private final @Nullable Steering steering;
  private volatile @Nullable UnobservedCode unobserved;

  private final Visibilities visibilities =
      new Visibilities(
          type -> {
            UnobservedCode code = unobserved;
            return code == null ? Unobserved.COMMUNICATES : code.visibility(type);
          });

  private ScheduleAnalyses(Options all) throws IOException {
    options = all.schedule();
    long sections =
        Math.min(MAX_SECTIONS, Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_SECTION);
    Predictor predictor =
        options.predict()
            ? new Predictor((int) sections, ACCESSES_PER_VARIABLE, false, SiteTable.LIVE)
            : null;
    LockGraph graph = options.deadlocks() ? new LockGraph(SiteTable.LIVE, predictor, false) : null;
    tracker =
        (predictor == null && graph == null)
            ? null
            : new ScheduleTracker(
                SiteTable.LIVE, predictor, graph, true, (record, repeat) -> Races.publish(record));
    atomicity = options.atomicity() ? new CheckThenActs(calls) : null;
    steering = Steering.read(all.launch());
  }

  /** Creates the analyses that the options select, and installs them as the call listener. */
  public static ScheduleAnalyses create(Options options) throws IOException {
    ScheduleAnalyses analyses = new ScheduleAnalyses(options);
    CallListeners.install(analyses);
    return analyses;
  }

  /** Returns the steering of the installed analyses, if there is one. */
  public static @Nullable Steering steering() {
    return CallListeners.installed() instanceof ScheduleAnalyses analyses
        ? analyses.steering
        : null;
  }

  /** Returns the steering of the installed analyses, if it asks for the scheduler. */
  public static @Nullable Steering scheduledSteering() {
    Steering steering = steering();
    return (steering != null && steering.plan().scheduled()) ? steering : null;
  }

  @Override
  public @Nullable Detector detector() {
    if (tracker == null) {
      return null;
    }
    return options.predict()
        ? new PredictingDetector(tracker, true, false)
        : new LockOrderDetector(tracker);
  }

  @Override
  public List<String> runtimePackages() {
    return Stream.of(
            Predictor.class,
            LockGraph.class,
            ScheduleTracker.class,
            CallListeners.class,
            FastTrackDetector.class)
        .map(RuntimeClasses::packageOf)
        .toList();
  }

  @Override
  public Feature feature(Scope scope, FieldFilter fields, Coverage coverage) {
    unobserved = options.predict() ? new UnobservedCode(scope, fields) : null;
    visibilities.get(Object.class); // loads the classes that a hook needs
    Predictor predictor = tracker == null ? null : tracker.predictor();
    ScheduleWeaver weaver =
        new ScheduleWeaver(
            scope,
            coverage,
            tracker != null,
            unobserved,
            atomicity == null ? null : calls,
            steering == null ? List.of() : steering.plan().points());
    ThreadSafeContainers.contains(weaver); // it is called with the hooks on
    return new Feature() {
      @Override
      public void requestHooks(Definition definition, ReceivedClass received) {
        weaver.weave(definition.className(), received);
      }

      @Override
      public void reportFailure(String className, Throwable error) {
        if (predictor != null) {
          predictor.distrust();
        }
        coverage.failed(className, "it could not be instrumented: " + error);
      }
    };
  }

  @Override
  public void start() {
    JvmEnd.beforeReport(this::reportLosses);
  }

  private void reportLosses() {
    if (tracker != null) {
      tracker.losses().forEach(sentence -> RunNotices.add(Notice.Kind.WARNING, sentence));
      Predictor predictor = tracker.predictor();
      if (predictor != null && !predictor.isComplete()) {
        RunNotices.add(
            Notice.Kind.INCOMPLETE,
            "prediction lost events because memory or stack ran out, or a class could not be instrumented. Later races were only suspected.");
      }
    }
    if (atomicity != null && atomicity.droppedKeys() > 0) {
      RunNotices.add(
          Notice.Kind.WARNING,
          "the atomicity check dropped the history of "
              + Plural.of(atomicity.droppedKeys(), "older key")
              + " to bound its memory. Findings on them may be missing.");
    }
  }

  @Override
  public int cachedVisibility(Class<?> receiver) {
    return visibilities.find(receiver);
  }

  @Override
  public int visibility(Class<?> receiver) {
    return visibilities.get(receiver);
  }

  @Override
  public boolean isContainer(Object receiver) {
    return ThreadSafeContainers.contains(receiver);
  }

  @Override
  public void containerCall(ThreadState t, Object container, @Nullable Object key, int call) {
    if (atomicity != null) {
      atomicity.record(t, container, key, call);
    }
  }

  @Override
  public void arrive(ThreadState t, @Nullable Object target, @Nullable Object key, int parties) {
    if (steering != null) {
      steering.arrive(target, key, parties);
    }
  }

  @Override
  public void pass(ThreadState t) {
    if (steering != null) {
      steering.pass();
    }
  }
}
