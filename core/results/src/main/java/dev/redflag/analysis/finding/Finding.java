package dev.redflag.analysis.finding;

import dev.redflag.text.Keyed;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * A race as a user reads of it: one a variable and pair of source lines, however often it happened.
 *
 * @param id the same from run to run and from JVM to JVM
 * @param variable {@code declaring.Class.field}, or the type of the array or object
 * @param kind what the variable is
 * @param index index of the array element; -1 where there is none
 * @param confidence how sure the detector is
 * @param level how far it falls behind the detector's most accurate findings, zero
 * @param accuracy that level in words; null where the detector has one level only
 * @param raceClass what kind of mistake it looks like
 * @param reason what in the code made it that class, in a clause; null where that is not known
 * @param rank place in the order of importance, from 1; 0 before findings are ranked
 * @param count how often it happened
 * @param suppression what covers it: the id of a suppression, {@link #BASELINE} where it was known
 *     when a baseline was made, empty where that is not told; null for an open finding
 * @param caught whether both threads were caught at their accesses at the same time, so that
 *     neither is the earlier one
 * @param current the access that found the race
 * @param earlier the access that it races with
 * @param context whose code it is in, and which tests caused it
 */
public record Finding(
    String id,
    String variable,
    Kind kind,
    int index,
    Confidence confidence,
    int level,
    String accuracy,
    RaceClass raceClass,
    String reason,
    int rank,
    long count,
    String suppression,
    boolean caught,
    FindingAccess current,
    FindingAccess earlier,
    FindingContext context)
    implements Result {

  /** The {@link #suppression} of what a baseline covers. */
  public static final String BASELINE = "baseline";

  /** What the variable is. */
  public enum Kind implements Keyed {
    FIELD,
    STATIC,
    ARRAY,
    OBJECT,
    /** No variable, but the locks of a cycle. */
    DEADLOCK,
    /** A thread-safe container that is checked and then updated. */
    ATOMICITY;

    /** Returns whether findings of this kind are data races. */
    public boolean isRace() {
      return this != DEADLOCK && this != ATOMICITY;
    }

    /** Returns what a finding of this kind is called. */
    public String noun() {
      return isRace() ? "data race" : this == DEADLOCK ? "deadlock" : "atomicity violation";
    }

    /** Returns {@link #noun} for the start of a sentence. */
    public String title() {
      return Character.toUpperCase(noun().charAt(0)) + noun().substring(1);
    }
  }

  /** How sure the detector is. */
  public enum Confidence implements Keyed {
    /** Happens-before proves the race. */
    PROVED,
    /** The accesses share no lock, but may be ordered otherwise. */
    SUSPECTED,
    /** Another schedule of the observed run has the race. */
    PREDICTED,
    /** Nothing that was observed rules out the deadlock or the atomicity violation. */
    POSSIBLE;

    /** Returns the position in the order from the surest to the least sure. */
    int rank() {
      return switch (this) {
        case PROVED -> 0;
        case PREDICTED -> 1;
        case POSSIBLE -> 2;
        case SUSPECTED -> 3;
      };
    }
  }

  /** Returns the end of the id, which commands accept for it. Related ids often begin alike. */
  public String shortId() {
    return id.substring(Math.max(0, id.length() - 6));
  }

  /** Whether it was known when a baseline was made. */
  public boolean known() {
    return BASELINE.equals(suppression);
  }

  /** Returns true if it stands for all races on the state that a framework adds to a class. */
  public boolean isOnWholeClass() {
    return kind == Kind.OBJECT && context.object() == null && !Frames.isJdk(variable);
  }

  /** Both accesses, the one that found the race first. */
  public List<FindingAccess> accesses() {
    return List.of(current, earlier);
  }

  /** Whether the value was changed while a thread waited, and nobody was seen to do it. */
  public boolean unseen() {
    return caught && earlier.site() == null && earlier.stack().isEmpty();
  }

  /**
   * Both sites as {@code --pair} takes them; null where one has no name. Threads shall wait at the
   * one that was met first.
   */
  public String pair() {
    return earlier.site() == null || current.site() == null
        ? null
        : earlier.site() + "," + current.site();
  }

  public Finding withRank(int newRank) {
    return with(raceClass, reason, newRank, count, suppression);
  }

  @Override
  public Finding withSuppression(String newSuppression) {
    return with(raceClass, reason, rank, count, newSuppression);
  }

  public Finding withClass(RaceClass newClass, String newReason) {
    return with(newClass, newReason, rank, count, suppression);
  }

  /** Returns this finding with another confidence, at the most accurate level. */
  public Finding withConfidence(Confidence newConfidence) {
    return with(newConfidence, 0, null, current, earlier, context);
  }

  /** Returns this finding as a suspicion, with the sentence that says why it is not certain. */
  public Finding suspected(String doubt) {
    return with(Confidence.SUSPECTED, level, accuracy, current, earlier, context.withDoubt(doubt));
  }

  public Finding withCount(long newCount) {
    return with(raceClass, reason, rank, newCount, suppression);
  }

  private Finding with(
      RaceClass newClass, String newReason, int newRank, long newCount, String newSuppression) {
    return new Finding(
        id,
        variable,
        kind,
        index,
        confidence,
        level,
        accuracy,
        newClass,
        newReason,
        newRank,
        newCount,
        newSuppression,
        caught,
        current,
        earlier,
        context);
  }

  private Finding with(
      Confidence confidence,
      int level,
      String accuracy,
      FindingAccess current,
      FindingAccess earlier,
      FindingContext context) {
    return new Finding(
        id,
        variable,
        kind,
        index,
        confidence,
        level,
        accuracy,
        raceClass,
        reason,
        rank,
        count,
        suppression,
        caught,
        current,
        earlier,
        context);
  }

  /** Returns this finding with another context. */
  public Finding withContext(FindingContext newContext) {
    return withContext(newContext, current.context(), earlier.context());
  }

  /** Returns this finding with other contexts for itself and its two accesses. */
  public Finding withContext(
      FindingContext newContext, AccessContext ofCurrent, AccessContext ofEarlier) {
    return with(
        confidence,
        level,
        accuracy,
        current.withContext(ofCurrent),
        earlier.withContext(ofEarlier),
        newContext);
  }

  /**
   * Returns true if a report should show where the thread of an access was started. A shared pool's
   * threads are started by whichever test needs them first, and that test is not to blame.
   */
  public boolean showsThreadStart(FindingAccess access) {
    return !access.startedAt().isEmpty()
        && (context.tests().isEmpty() || access.context().startedByTest());
  }

  @Override
  public <T> T match(
      Function<Finding, T> finding,
      Function<Failure, T> failure,
      Function<RowRace, T> rows,
      Function<Candidate, T> candidate) {
    return finding.apply(this);
  }

  @Override
  public Weight weight() {
    if (context.evidence() != null && confidence == Confidence.SUSPECTED) {
      return Weight.NEVER_FAILS; // It awaits its confirmation.
    }
    return context.doubt() == null ? Weight.FAILS : Weight.DOUBTFUL;
  }

  @Override
  public String location() {
    String ofEarlier = earlier.context().projectFrame();
    if (isOnWholeClass() && current.context().projectFrame() == null && ofEarlier != null) {
      return ofEarlier;
    }
    return lanes().get(0).location();
  }

  /**
   * Returns the accesses of a race, or the steps of another finding with the decisive one first.
   */
  @Override
  public List<Lane> lanes() {
    List<Evidence.Step> steps = Evidence.of(this).steps();
    return steps.isEmpty()
        ? accesses().stream().map(FindingAccess::lane).toList()
        : steps.stream()
            .sorted(Comparator.comparing(step -> !step.isDecisive()))
            .map(Evidence.Step::lane)
            .toList();
  }

  @Override
  public String fix() {
    return Advice.of(this);
  }

  @Override
  public List<String> tests() {
    return context.tests();
  }

  @Override
  public List<String> namesOf(NameKind kind) {
    return FindingNames.of(this, kind);
  }

  @Override
  public List<BaselineLine> baselineLines() {
    return FindingNames.baselineLines(this);
  }

  @Override
  public boolean isInDependency() {
    return context.origin() == FindingContext.Origin.DEPENDENCY;
  }

  @Override
  public boolean isInTestCode() {
    return context.inTestCode();
  }

  @Override
  public boolean isOftenHarmless() {
    return raceClass.benign();
  }

  @Override
  public boolean isDeadlock() {
    return kind == Kind.DEADLOCK;
  }
}
