package dev.redflag.analysis.finding;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Something that Redflag reports: a race, a deadlock, a check-then-act, a failed schedule, a race
 * on rows, or a candidate of the scan. Suppressions, baselines and the verdict know only this type.
 */
@NullMarked
public sealed interface Result permits Finding, Failure, RowRace, Candidate {
  /** The kinds of result that have their own keys in files, in the order of a report. */
  enum Family {
    FAILURE,
    ROWS,
    FINDING,
    CANDIDATE
  }

  /** Whether a result fails a run, unless it is suppressed or outside the user's scope. */
  enum Weight {
    FAILS,
    /** It fails only a run that asks for suspected results to do so. */
    DOUBTFUL,
    NEVER_FAILS
  }

  /**
   * One step of a lane.
   *
   * @param number its position among the steps of all lanes, from 1; 0 for a frame of a stack trace
   * @param action what the thread does, as a phrase that follows its name
   * @param location the innermost project frame if there is one, or another frame; may be empty
   * @param critical whether the result depends on the switch to this step
   * @param librarySteps the number of steps inside libraries that are folded into this one
   * @param libraryLines the first and the last of those steps, in words
   * @param value what the step has read or returned, if it is a primitive, a string or an enum
   * @param omitted the steps that are left out before this one, in words
   */
  record Step(
      int number,
      String thread,
      String action,
      String location,
      boolean critical,
      int librarySteps,
      List<String> libraryLines,
      @Nullable String value,
      List<String> omitted) {
    public Step {
      libraryLines = List.copyOf(libraryLines);
      omitted = List.copyOf(omitted);
    }

    /** Returns a step without any details. */
    public static Step plain(int number, String thread, String action, String location) {
      return new Step(number, thread, action, location, false, 0, List.of(), null, List.of());
    }
  }

  /**
   * What one thread or call does: its steps in an interleaving, or the frames of one stack trace
   * from the outermost call to the access.
   *
   * @param location the stack frame that stands for the lane; may be empty
   */
  record Lane(String name, String location, List<Step> steps) {
    /** Returns the lane of a stack trace, which starts with its innermost frame. */
    public static Lane ofStack(String name, String location, List<String> stack) {
      List<Step> steps = new ArrayList<>();
      stack.forEach(frame -> steps.add(0, Step.plain(0, name, name, frame)));
      return new Lane(name, location, steps);
    }

    /** Distributes the steps of an interleaving to one lane per thread. */
    public static List<Lane> ofInterleaving(List<Step> steps) {
      Map<String, List<Step>> byThread =
          steps.stream()
              .collect(
                  Collectors.groupingBy(Step::thread, LinkedHashMap::new, Collectors.toList()));
      return byThread.values().stream()
          .map(own -> new Lane(own.get(0).thread(), own.get(0).location(), own))
          .toList();
    }

    /** Returns the locations of the steps, the last one first. */
    public List<String> stack() {
      List<String> frames = new ArrayList<>();
      steps.forEach(step -> frames.add(0, step.location()));
      return frames;
    }
  }

  /** A line of a baseline. Its comment may be empty. */
  record BaselineLine(NameKind kind, String name, String comment) {
    public BaselineLine(NameKind kind, String name) {
      this(kind, name, "");
    }
  }

  /** Returns an id that is the same in every run. */
  String id();

  /**
   * Applies the function for this kind of result. It stands for an exhaustive {@code switch}, which
   * Java 17 lacks: a new kind adds a parameter, so the compiler names each place that must handle
   * it.
   */
  <T> T match(
      Function<Finding, T> finding,
      Function<Failure, T> failure,
      Function<RowRace, T> rows,
      Function<Candidate, T> candidate);

  default Family family() {
    return match(
        finding -> Family.FINDING,
        failure -> Family.FAILURE,
        rows -> Family.ROWS,
        candidate -> Family.CANDIDATE);
  }

  Finding.Confidence confidence();

  Weight weight();

  /** Returns the stack frame at which a reader should start. It may be empty. */
  String location();

  List<Lane> lanes();

  /** Returns the repair as a clause, or null if Redflag has no advice. */
  @Nullable String fix();

  /** Returns the tests that showed this result, as {@code com.acme.CartTest#adds}. */
  List<String> tests();

  /** Returns the id of the suppression that covers it, {@code baseline}, or null. */
  @Nullable String suppression();

  Result withSuppression(@Nullable String id);

  /**
   * Returns the names by which a line of a kind covers this result. For an annotation, they are the
   * classes, fields and methods that can bear it.
   */
  List<String> namesOf(NameKind kind);

  /** Returns the lines with which a baseline accepts this result. */
  List<BaselineLine> baselineLines();

  /** Returns true if a suppression, an annotation or the baseline covers this result. */
  default boolean suppressed() {
    return suppression() != null;
  }

  default boolean isInDependency() {
    return false;
  }

  default boolean isInTestCode() {
    return false;
  }

  /** Returns true for a data race of a pattern that often does no harm. */
  default boolean isOftenHarmless() {
    return false;
  }

  default boolean isDeadlock() {
    return false;
  }

  /** Returns the steps of all lanes in their order, or none if the lanes are stack traces. */
  default List<Step> interleaving() {
    return lanes().stream()
        .flatMap(lane -> lane.steps().stream())
        .filter(step -> step.number() > 0)
        .sorted(Comparator.comparingInt(Step::number))
        .toList();
  }
}
