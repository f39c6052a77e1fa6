package dev.redflag.trace.predict;

import dev.redflag.predict.runtime.deadlock.LockGraph;
import dev.redflag.predict.runtime.detector.PredictingDetector;
import dev.redflag.predict.runtime.detector.ScheduleTracker;
import dev.redflag.predict.runtime.race.Predictor;
import dev.redflag.predict.runtime.race.SiteTable;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.site.Site;
import dev.redflag.trace.event.Event;
import dev.redflag.trace.event.EventSink;
import dev.redflag.trace.event.Names;
import dev.redflag.trace.replay.Replay;
import dev.redflag.trace.replay.Warning;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Predicts the races and deadlocks of a trace, with the same code as a live run. */
@NullMarked
public final class SchedulePrediction implements EventSink {
  private static final int MAX_SECTIONS = 1 << 18;
  private static final int HEAP_BYTES_PER_SECTION = 2_048;
  private static final int ACCESSES_PER_VARIABLE = 12;

  /** For how many events of an STD trace each access is kept separately. */
  private static final int EXACT_EVENTS = 1_000_000;

  private final Predictor predictor;
  private final ScheduleTracker tracker;
  private final PredictingDetector detector;
  private final Replay replay;
  private final boolean exactAtFirst;
  private boolean complete;
  private boolean hasLockCalls;
  private long events;

  /**
   * Prepares the analyses.
   *
   * @param complete whether the trace has every communication even if it does not say so, as one in
   *     STD format is taken to
   * @param races receives the predicted and suspected races; null if they are not wanted
   * @param deadlocks receives the lock-order cycles; null if they are not wanted
   */
  public SchedulePrediction(
      Names names,
      boolean complete,
      @Nullable Consumer<Warning> races,
      @Nullable Consumer<RaceRecord> deadlocks) {
    SiteTable sites = sitesOf(names);
    this.complete = complete;
    this.hasLockCalls = complete;
    exactAtFirst = complete;
    long sections =
        Math.min(MAX_SECTIONS, Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_SECTION);
    predictor = new Predictor((int) sections, ACCESSES_PER_VARIABLE, complete, sites);
    LockGraph graph = deadlocks == null ? null : new LockGraph(sites, predictor, false);
    tracker =
        new ScheduleTracker(
            sites,
            predictor,
            graph,
            false,
            (record, repeat) -> Objects.requireNonNull(deadlocks).accept(record));
    detector = new PredictingDetector(tracker, races != null, complete);
    replay =
        new Replay(
            detector,
            names,
            warning -> {
              if (races != null && warning.witness() != null) {
                races.accept(warning);
              }
            });
  }

  /**
   * Returns the sites of a trace. A place that has only a number appears as a file of that name.
   */
  public static SiteTable sitesOf(Names names) {
    List<Site> sites = new ArrayList<>();
    return number -> {
      while (sites.size() < number) {
        sites.add(siteOf(names.site(sites.size() + 1)));
      }
      return number == 0 ? null : sites.get(number - 1);
    };
  }

  private static Site siteOf(Names.SiteName name) {
    String number = Integer.toString(name.line());
    return name.isNumbered()
        ? new Site("trace", "location", number, -1, -1, null, null, null, null, false)
        : name.site();
  }

  @Override
  public void detail(boolean forPrediction) {
    hasLockCalls = true;
    complete = forPrediction;
  }

  @Override
  public void accept(Event event) {
    if (events == 0 && !complete) {
      predictor.distrust();
    }
    if (events++ == EXACT_EVENTS) {
      predictor.stopBeingExact();
    }
    replay.accept(event);
  }

  @Override
  public void lockCall(int thread, int site, boolean tries) {
    detector.lockCall(replay.thread(thread), site, tries);
  }

  @Override
  public void unobserved(int thread, int effect) {
    detector.unobserved(replay.thread(thread), effect);
  }

  /** Returns sentences about what the trace lacks, and about history that was dropped. */
  public List<String> limitations() {
    List<String> sentences = new ArrayList<>(complete ? tracker.losses() : List.of());
    if (!complete) {
      sentences.add(
          "the trace lacks pruned accesses and unobserved code, so no race is predicted and no deadlock is proved. Record it with --predict.");
      tracker.losses().stream().filter(loss -> loss.startsWith("deadlock")).forEach(sentences::add);
    }
    if (exactAtFirst && events > EXACT_EVENTS) {
      sentences.add(
          "after the first million events, prediction dropped history to fit: it merged the accesses that a thread repeated between two lock operations.");
    }
    if (!hasLockCalls && tracker.graph() != null) {
      sentences.add(
          "the trace does not distinguish tryLock from lock, so a cycle may be harmless. Record it with --deadlocks.");
    }
    return sentences;
  }
}
