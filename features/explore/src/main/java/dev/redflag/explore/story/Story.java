package dev.redflag.explore.story;

import dev.redflag.analysis.finding.Result;
import dev.redflag.explore.runtime.memory.Access;
import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.explore.runtime.model.Point;
import dev.redflag.explore.runtime.schedule.Ending;
import dev.redflag.explore.runtime.schedule.Outcome;
import dev.redflag.explore.runtime.schedule.StaleRead;
import dev.redflag.explore.runtime.schedule.Trace;
import dev.redflag.explore.story.Episodes.Episode;
import dev.redflag.report.text.FailureText;
import dev.redflag.runtime.mode.replay.Operation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Selects the steps that explain a failure, and puts them into words. */
public final class Story {
  /** A story with at most this many episodes is shown whole. */
  private static final int WHOLE = 11;

  /** A longer story shows further switches until it has this many episodes. */
  private static final int ENOUGH = 7;

  private static final int FEWEST = 4;

  /** With more preemptions, shrinking has not shown which of them matter. */
  private static final int MAX_CRITICAL = 3;

  private static final int MAX_RELATED = 3;
  private static final int LIBRARY_LINES = 20;

  /** How many episodes that are left out a report keeps for expansion, around each gap. */
  private static final int OMITTED_LINES = 200;

  private final Trace trace;
  private final List<Episode> episodes;
  private final BitSet shown = new BitSet();

  /** The episodes whose switches the failure depends on. */
  private final BitSet critical = new BitSet();

  private Story(Trace trace) {
    this.trace = trace;
    this.episodes = Episodes.of(trace);
  }

  /** Returns the indices of the steps that preempt a thread, unless they are too many to mark. */
  public static List<Integer> fewPreemptions(Trace trace) {
    return trace.preemptions() > MAX_CRITICAL
        ? List.of()
        : IntStream.range(0, trace.steps().size()).filter(trace::preempts).boxed().toList();
  }

  /**
   * Returns the steps that a report shows.
   *
   * @param decisiveSteps the indices of the steps whose switches the failure depends on
   */
  public static List<Result.Step> of(Outcome outcome, List<Integer> decisiveSteps) {
    Story story = new Story(outcome.trace());
    decisiveSteps.forEach(story::mark);
    story.select(outcome.ending());
    return story.describe(new ThreadNames(outcome.threads()));
  }

  private void mark(int decisiveStep) {

    for (int i = 1; i < episodes.size(); i++) {
      if (episodes.get(i - 1).first() < decisiveStep && decisiveStep <= episodes.get(i).first()) {
        critical.set(i);
      }
    }
  }

  private void select(Ending ending) {
    int size = episodes.size();
    if (size <= WHOLE) {
      shown.set(0, size);
      return;
    }
    if (ending instanceof Ending.Hang hang) {
      hang.threads().stream()
          .limit(MAX_RELATED)
          .forEach(stuck -> selectLastOf(stuck.step().thread()));
    } else {
      selectLastOf(episodes.get(size - 1).thread());
    }
    critical.stream().forEach(this::selectAround);
    trace.staleReads().forEach(this::selectStale);
    selectLatest(ENOUGH, i -> i > 0 && episodes.get(i).preempts(), this::selectAround);
    selectLatest(FEWEST, i -> episodes.get(i).isInProject(), shown::set);
    if (shown.isEmpty()) {
      shown.set(size - FEWEST, size);
    }
    new Dependences(trace, episodes).addTo(shown);
  }

  /** Selects from the end until enough is shown. Counting takes linear time, so it must be rare. */
  private void selectLatest(int enough, IntPredicate wanted, IntConsumer selection) {
    int count = shown.cardinality();
    for (int i = episodes.size() - 1; i >= 0 && count < enough; i--) {
      if (wanted.test(i)) {
        selection.accept(i);
        count = shown.cardinality();
      }
    }
  }

  /**
   * Selects a stale read, the write that it misses, and the accesses that should have ordered them.
   */
  private void selectStale(StaleRead stale) {
    StaleRead.Message cause = stale.cause();
    for (Access access :
        cause == null
            ? List.of(stale.read(), stale.missed())
            : List.of(stale.read(), stale.missed(), cause.write(), cause.read())) {
      IntStream.range(0, episodes.size())
          .filter(
              i ->
                  episodes.get(i).first() <= stale.step()
                      && episodes.get(i).step().point() == access.point()
                      && episodes.get(i).thread().equals(access.thread()))
          .max()
          .ifPresent(shown::set);
    }
  }

  private void selectLastOf(String thread) {
    int last = episodes.size() - 1;
    while (last >= 0
        && !(episodes.get(last).isInProject() && episodes.get(last).thread().equals(thread))) {
      last--;
    }
    if (last >= 0) {
      shown.set(last);
    }
  }

  /** Selects the steps of a preempted thread around a switch, and those that intervene. */
  private void selectAround(int switched) {
    String preempted = episodes.get(switched - 1).thread();
    int resumed = switched;
    while (resumed < episodes.size() && !episodes.get(resumed).thread().equals(preempted)) {
      resumed++;
    }
    List<Episode> neighbours = new ArrayList<>();
    for (int i : new int[] {switched - 2, switched - 1, resumed}) {
      boolean exists = i >= 0 && i < episodes.size() && episodes.get(i).thread().equals(preempted);
      if (exists && (episodes.get(i).isInProject() || i == switched - 1)) {
        shown.set(i);
        neighbours.add(episodes.get(i));
      }
    }
    List<Integer> intervening =
        IntStream.range(switched, resumed)
            .filter(i -> episodes.get(i).isInProject())
            .boxed()
            .sorted(Comparator.comparingInt(i -> -relevance(episodes.get(i), neighbours)))
            .toList();
    for (int i : intervening.subList(0, Math.min(MAX_RELATED, intervening.size()))) {
      shown.set(
          i, i == intervening.get(0) || shown.get(i) || relevance(episodes.get(i), neighbours) > 0);
    }
    // The mark of a switch needs a step of the thread that takes over.
    int next = shown.nextSetBit(switched);
    boolean hidden =
        next < 0 || !episodes.get(next).thread().equals(episodes.get(switched).thread());
    if (intervening.isEmpty() || (critical.get(switched) && hidden)) {
      shown.set(switched);
    }
  }

  /** An episode matters if it uses the object, the line or the library of the preempted thread. */
  @SuppressWarnings("ReferenceEquality")
  private static int relevance(Episode episode, List<Episode> neighbours) {
    int relevance = 0;
    Point site = episode.step().site();
    for (Episode neighbour : neighbours) {
      Point other = neighbour.step().site();
      boolean sameObject = episode.target() != null && episode.target() == neighbour.target();
      boolean sameType = !site.subject.isEmpty() && ownerOf(site).equals(ownerOf(other));
      int score = (sameObject ? 2 : 0) + (site == other ? 4 : 0) + (sameType ? 1 : 0);
      relevance = Math.max(relevance, score == 0 ? 0 : score + (site.reads ? 0 : 1));
    }
    return relevance;
  }

  private static String ownerOf(Point point) {
    return point.subject.substring(0, point.subject.length() - point.method.length());
  }

  private List<Result.Step> describe(ThreadNames names) {
    List<Result.Step> steps = new ArrayList<>();
    for (int i = shown.nextSetBit(0), gap = 0; i >= 0; gap = i + 1, i = shown.nextSetBit(gap)) {
      Episode episode = episodes.get(i);
      List<Decision> inner =
          trace.steps().subList(episode.first(), episode.end()).stream()
              .filter(
                  other ->
                      other.isAtPoint()
                          && !other.isInProject()
                          && !other.point().subject.equals(other.call().subject))
              .toList();
      steps.add(
          new Result.Step(
              i + 1,
              names.of(episode.thread()),
              action(episode.step()),
              locationOf(episode),
              !critical.get(gap, i + 1).isEmpty(),
              inner.size(),
              linesOf(inner),
              valueOf(episode, names),
              omitted(gap, i, names)));
    }
    return steps;
  }

  private static String locationOf(Episode episode) {
    return episode.isInProject() ? episode.step().site().location : libraryLocation(episode.step());
  }

  private @Nullable String valueOf(Episode episode, ThreadNames names) {
    for (StaleRead stale : trace.staleReads()) {
      if (episode.contains(stale.step())) {
        return StaleText.valueOf(stale, names);
      }
    }
    return episode.isInProject() ? trace.value(episode.end() - 1) : null;
  }

  /** Returns one line for each episode of a gap, or for its first and last ones. */
  private List<String> omitted(int from, int to, ThreadNames names) {
    List<String> lines = new ArrayList<>();
    for (int i = from; i < to; i++) {
      Episode episode = episodes.get(i);
      if (i - from < OMITTED_LINES / 2 || to - i <= OMITTED_LINES / 2) {
        lines.add(
            (i + 1)
                + ". "
                + names.of(episode.thread())
                + ": "
                + FailureText.stepOf(
                    locationOf(episode), action(episode.step()), valueOf(episode, names)));
      } else if (i - from == OMITTED_LINES / 2) {
        lines.add("...");
      }
    }
    return lines;
  }

  private static String libraryLocation(Decision step) {
    boolean known = step.operation() != Operation.END && step.point().location.length() > 2;
    return known ? step.point().location : "";
  }

  private static List<String> linesOf(List<Decision> inner) {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < inner.size(); i++) {
      if (i < LIBRARY_LINES / 2 || i >= inner.size() - LIBRARY_LINES / 2) {
        String location = libraryLocation(inner.get(i));
        lines.add(
            (location.isEmpty() ? "" : FailureText.placeOf(location) + " ")
                + operationOf(inner.get(i)));
      } else if (i == LIBRARY_LINES / 2) {
        lines.add("...");
      }
    }
    return lines;
  }

  /** Returns what a thread does in a step, as a phrase that follows its innermost project frame. */
  public static String action(Decision step) {
    if (step.call() == Point.NONE || step.isInProject()) {
      return operationOf(step);
    }
    String called = step.call().subject;
    return switch (step.operation()) {
      case RESUME, TIMEOUT -> "wakes up in " + called;
      case SPURIOUS -> "wakes up spuriously in " + called;
      case NOTIFIED -> "is the waiter that notify selects";
      default -> (step.entersCall() ? "calls " : "continues in ") + called;
    };
  }

  /** Shortens the qualified name of a field to its class and its own name. */
  static String withoutPackage(String field) {
    return field.substring(field.lastIndexOf('.', field.lastIndexOf('.') - 1) + 1);
  }

  static String operationOf(Decision step) {
    String subject = step.point().subject;
    String variable = subject.endsWith("[]") ? "an element of " + subject : withoutPackage(subject);
    return switch (step.operation()) {
      case START -> "starts";
      case END -> "ends";
      case LOCK -> "enters a monitor";
      case READ -> "reads " + (subject.isEmpty() ? "the next element" : variable);
      case WRITE -> "writes " + variable;
      case CALL -> "calls " + subject;
      case YIELD -> "yields";
      case LOOP -> "continues a loop";
      case INITIALIZE -> "initializes its class";
      case RESUME, TIMEOUT, SPURIOUS ->
          step.point().operation == Operation.CALL ? "wakes up in " + subject : "wakes up";
      case NOTIFIED -> "is the waiter that notify selects";
    };
  }
}
