package dev.redflag.analysis.finding;

import dev.redflag.text.Keyed;
import dev.redflag.text.TestNames;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A schedule under which a program or a test failed.
 *
 * @param id the same in every run, also after lines have moved
 * @param test the test, or null for a program
 * @param message what went wrong, in one line
 * @param location the stack frame in the program that is closest to the failure; may be empty
 * @param details the stack trace, or one sentence for each thread of a hang
 * @param schedule the path of the schedule file, unless it could not be written
 * @param replayable whether a replay in a new JVM failed in the same way
 * @param steps the steps that lead to the failure, without the unimportant ones
 * @param output the last lines that were printed in this schedule
 * @param suppression the id of the suppression that covers the failure, or {@code baseline}
 * @param needs what the failure needs besides an order of threads, as the keys of {@link Need}
 * @param notes sentences that explain those needs, and why a failure is only suspected
 * @param suspected whether the failure is too uncertain to fail the run
 * @param names the other names of the failure and of what failed
 * @param margin the shortest stall with which the failure was seen, if it needs one
 * @param fix the repair as a clause, which one of the notes states as a sentence
 */
@NullMarked
public record Failure(
    String id,
    Kind kind,
    @Nullable String test,
    String message,
    String location,
    List<String> details,
    @Nullable String schedule,
    boolean replayable,
    List<Step> steps,
    List<String> output,
    @Nullable String suppression,
    List<String> needs,
    List<String> notes,
    boolean suspected,
    Names names,
    @Nullable Margin margin,
    @Nullable String fix)
    implements Result {
  /** The start of a note that says how to repair the failure. */
  public static final String FIX = "Fix: ";

  /**
   * How late one thread must be for a failure.
   *
   * @param thread the name of that thread
   * @param location the stack frame at which it stalls; may be empty
   */
  public record Margin(long millis, String thread, String location) {}

  /**
   * The other names of a failure and of what failed.
   *
   * @param program the main class, if a program failed
   * @param displayName the name that the test's framework shows, if it says more than the method's
   * @param sharedId the id that this failure has in all variants of a parameterized or dynamic test
   */
  public record Names(
      @Nullable String program, @Nullable String displayName, @Nullable String sharedId) {
    public static final Names NONE = new Names(null, null, null);
  }

  /** How a schedule failed. */
  public enum Kind implements Keyed {
    /** A thread did not catch an exception, or the test failed. */
    EXCEPTION,
    /** The program exited with a status other than 0. */
    EXIT,
    /** Some threads would never have finished. */
    HANG
  }

  /** What a failure may need besides an order of threads. */
  public enum Need implements Keyed {
    STALL,
    SPURIOUS_WAKEUP,
    EARLY_TIMEOUT,
    STALE_READ
  }

  public Failure {
    details = List.copyOf(details);
    steps = List.copyOf(steps);
    output = List.copyOf(output);
    needs = List.copyOf(needs);
    notes = List.copyOf(notes);
  }

  /** Returns the id that a baseline needs for this failure. */
  public String baselineId() {
    return names.sharedId() == null ? id : names.sharedId();
  }

  /** Returns the test or the main class that failed. */
  public @Nullable String subject() {
    return test == null ? names.program() : test;
  }

  /**
   * Returns the ids by which a suppression can name this failure of a test or a program. Baselines
   * of release 0.3.0 have one id for all hangs of that subject.
   */
  public List<String> idsIn(String subject) {
    return kind == Kind.HANG
        ? List.of(id, baselineId(), FindingId.hash(subject, "hang", ""))
        : List.of(id, baselineId());
  }

  /** Returns this failure with other names. */
  public Failure withNames(Names other) {
    return with(schedule, replayable, suppression, notes, suspected, other);
  }

  /** Returns this failure with the name that its test's framework shows. */
  public Failure withDisplayName(@Nullable String displayName) {
    return withNames(new Names(names.program(), displayName, names.sharedId()));
  }

  /** Returns true if this failure needs a stall that is too long to fail the run. */
  public boolean isOnlyLate() {
    return margin != null && suspected;
  }

  /** Returns true if this failure fails the run. */
  public boolean fails() {
    return !suppressed() && !suspected;
  }

  @Override
  public Failure withSuppression(@Nullable String other) {
    return with(schedule, replayable, other, notes, suspected, names);
  }

  /** Returns this failure with its schedule file. */
  public Failure withSchedule(@Nullable String file, boolean reproduces) {
    boolean usable = reproduces && file != null;
    return with(file, usable, suppression, notes, suspected, names);
  }

  /** Returns this failure as one that does not fail the run, with a sentence that says why. */
  public Failure asSuspected(String why) {
    List<String> more = Stream.concat(notes.stream(), Stream.of(why)).toList();
    return with(schedule, replayable, suppression, more, true, names);
  }

  private Failure with(
      @Nullable String schedule,
      boolean replayable,
      @Nullable String suppression,
      List<String> notes,
      boolean suspected,
      Names names) {
    return new Failure(
        id,
        kind,
        test,
        message,
        location,
        details,
        schedule,
        replayable,
        steps,
        output,
        suppression,
        needs,
        notes,
        suspected,
        names,
        margin,
        fix);
  }

  @Override
  public <T> T match(
      Function<Finding, T> finding,
      Function<Failure, T> failure,
      Function<RowRace, T> rows,
      Function<Candidate, T> candidate) {
    return failure.apply(this);
  }

  @Override
  public Finding.Confidence confidence() {
    return suspected ? Finding.Confidence.SUSPECTED : Finding.Confidence.PROVED;
  }

  @Override
  public Weight weight() {
    return suspected ? Weight.NEVER_FAILS : Weight.FAILS;
  }

  @Override
  public List<Lane> lanes() {
    return Lane.ofInterleaving(steps);
  }

  @Override
  public List<String> tests() {
    return test == null ? List.of() : List.of(test);
  }

  @Override
  public List<String> namesOf(NameKind kind) {
    return kind == NameKind.FINDING ? idsIn(String.valueOf(subject())) : List.of();
  }

  /** An id says nothing to a reader, so a comment names the test and the message. */
  @Override
  public List<BaselineLine> baselineLines() {
    String subject = subject();
    String comment = (subject == null ? "" : TestNames.methodOf(subject) + ": ") + message;
    return suspected
        ? List.of()
        : List.of(new BaselineLine(NameKind.FINDING, baselineId(), comment));
  }
}
