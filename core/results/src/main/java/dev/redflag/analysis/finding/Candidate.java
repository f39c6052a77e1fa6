package dev.redflag.analysis.finding;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A variable that two threads may use without a common lock, judging by the bytecode alone.
 *
 * @param variable the field that is accessed, or that holds the accessed object
 * @param object the class of that object or array; null if the field itself is accessed
 * @param sharedThrough the fields that lead to the variable, from a static field or a field of the
 *     shared class
 * @param undeclaredClass the class that twins share only if the option {@code thread-safe} names it
 * @param score the likely harm; higher scores rank first
 * @param other the access that conflicts with the write; it may be the same one in another thread
 * @param suppression the id of the suppression that covers it
 * @param provedBy the id of a finding on the same variable
 */
@NullMarked
public record Candidate(
    String variable,
    @Nullable String object,
    List<String> sharedThrough,
    @Nullable String undeclaredClass,
    RaceClass pattern,
    int score,
    String reason,
    String fix,
    Use write,
    Use other,
    @Nullable String suppression,
    @Nullable String provedBy,
    Set<Trait> traits)
    implements Result {

  /** What else the scan knows about a candidate. */
  public enum Trait {
    /**
     * Its sign of sharing, its pattern and its score are those of candidates that are often real.
     */
    LIKELY,
    /** The variable is a static field. */
    STATIC,
    /** It is a stored counter that a rehearsal cannot prove. */
    BEYOND_REHEARSAL
  }

  /**
   * One access.
   *
   * @param stack the frames from the access to the method that a user calls; never empty
   * @param isEntryStatic whether the method that a user calls needs no instance
   * @param operation what is done to the object, as in "calling java.util.Map.put"
   * @param startedAt the frame that started the task in which the access is made
   * @param table the table whose row is changed, as far as the class shows its name
   */
  public record Use(
      boolean isWrite,
      List<String> locks,
      List<String> stack,
      boolean isEntryStatic,
      @Nullable String operation,
      @Nullable String startedAt,
      @Nullable String table) {
    public Use {
      locks = List.copyOf(locks);
      stack = List.copyOf(stack);
      if (stack.isEmpty() || !stack.stream().allMatch(frame -> frame.indexOf('(') > 0)) {
        throw new IllegalArgumentException("an access has no valid stack");
      }
    }

    /** Returns the qualified name of the method that makes the access. */
    public String method() {
      return Frames.method(stack.get(0));
    }

    /** Returns the kind of this access and its locks. */
    private String describe() {
      return (isWrite ? "Write" : "Read")
          + (operation == null ? "" : " by " + operation)
          + (startedAt == null ? "" : " in a task started at " + startedAt)
          + ", holding "
          + (locks.isEmpty() ? "no lock" : String.join(" and ", locks));
    }

    /** Returns the qualified name of the method that a user calls. */
    public String entry() {
      return Frames.method(stack.get(stack.size() - 1));
    }
  }

  public Candidate {
    sharedThrough = List.copyOf(sharedThrough);
    traits = Set.copyOf(traits);
  }

  /** Returns true if the console shows this candidate by default. */
  public boolean isLikely() {
    return traits.contains(Trait.LIKELY) || provedBy != null;
  }

  /** Returns an id that depends only on the variable, and that no finding has. */
  @Override
  public String id() {
    return FindingId.hash("candidate", variable, "");
  }

  /** Returns both accesses, the write first. */
  public List<Use> accesses() {
    return List.of(write, other);
  }

  /** Returns the class that declares the variable. */
  public String className() {
    return variable.substring(0, Math.max(0, variable.lastIndexOf('.')));
  }

  /** Returns this candidate with another suppression and proof. */
  public Candidate withStatus(@Nullable String newSuppression, @Nullable String finding) {
    return with(undeclaredClass, reason, fix, newSuppression, finding);
  }

  /** Returns this candidate with another explanation, given the class that twins must share. */
  public Candidate withExplanation(@Nullable String undeclaredClass, String reason, String fix) {
    return with(undeclaredClass, reason, fix, suppression, provedBy);
  }

  private Candidate with(
      @Nullable String undeclaredClass,
      String reason,
      String fix,
      @Nullable String newSuppression,
      @Nullable String finding) {
    return new Candidate(
        variable,
        object,
        sharedThrough,
        undeclaredClass,
        pattern,
        score,
        reason,
        fix,
        write,
        other,
        newSuppression,
        finding,
        traits);
  }

  /** Returns this candidate with the finding that proves it, if any, and with that one's advice. */
  public Candidate withProof(@Nullable Finding finding) {
    return finding == null
        ? withStatus(suppression, null)
        : with(undeclaredClass, reason, Advice.of(finding), suppression, finding.id());
  }

  /**
   * Returns true if a rehearsal of a method on the way to this counter lost an update of its table.
   */
  public boolean isProvedBy(RowRace race) {
    return race.isProved()
        && race.pattern() == RowPattern.LOST_UPDATE
        && write.table != null
        && letters(write.table).equals(letters(race.table()))
        && accesses().stream()
            .flatMap(access -> access.stack.stream())
            .anyMatch(frame -> Frames.method(frame).equals(race.method()));
  }

  /** A naming strategy changes the case of a class's name, and adds underscores or a schema. */
  private static String letters(String table) {
    return table.replaceAll(".*\\.|[^\\p{Alnum}]", "").toLowerCase(Locale.ROOT);
  }

  /** Returns true if a finding is a proved race on this variable, or on the object in it. */
  public boolean isProvedBy(Finding finding) {
    if (!finding.kind().isRace() || finding.confidence() != Finding.Confidence.PROVED) {
      return false;
    } else if (finding.kind() == Finding.Kind.FIELD || finding.kind() == Finding.Kind.STATIC) {
      return finding.variable().equals(variable);
    }
    List<String> path = finding.context().sharedThrough();
    String holder = path.isEmpty() ? finding.context().holder() : path.get(path.size() - 1);
    // The stack trace of a task does not show its starter.
    List<String> frames = write.startedAt == null ? write.stack : write.stack.subList(0, 1);
    // A run does not always know which field holds an object.
    return holder != null
        ? holder.equals(variable)
        : (finding.variable().equals(object)
            && finding.accesses().stream().anyMatch(access -> access.stack().containsAll(frames)));
  }

  @Override
  public <T> T match(
      Function<Finding, T> finding,
      Function<Failure, T> failure,
      Function<RowRace, T> rows,
      Function<Candidate, T> candidate) {
    return candidate.apply(this);
  }

  @Override
  public Finding.Confidence confidence() {
    return Finding.Confidence.POSSIBLE;
  }

  @Override
  public Weight weight() {
    return Weight.NEVER_FAILS;
  }

  @Override
  public String location() {
    return other.stack.get(0);
  }

  /** Returns both accesses, or only the write if it conflicts with itself. */
  @Override
  public List<Lane> lanes() {
    String runners = write.table == null ? "threads" : "requests";
    String alone = write.equals(other) ? ". Two " + runners + " can run this line at once" : "";
    return accesses().stream()
        .distinct()
        .map(access -> Lane.ofStack(access.describe() + alone, access.stack.get(0), access.stack))
        .toList();
  }

  @Override
  public List<String> tests() {
    return List.of();
  }

  @Override
  public Candidate withSuppression(@Nullable String id) {
    return withStatus(id, provedBy);
  }

  /** A line also covers a candidate if it would cover the race that the candidate predicts. */
  @Override
  public List<String> namesOf(NameKind kind) {
    return switch (kind) {
      case CANDIDATE, FIELD -> List.of(variable);
      case OBJECT ->
          withHolders(object == null ? Stream.of() : Stream.of(object + '@' + write.method()));
      case CLASS -> List.of(className());
      case METHOD -> List.of(write.method(), other.method());
      case RACE ->
          List.of(
              String.join(" ", variable, write.method(), other.method()),
              String.join(" ", variable, other.method(), write.method()));
      case FINDING -> List.of(id());
      case ANNOTATION ->
          withHolders(
              Stream.of(
                  className(), Elements.method(write.stack.get(0)), Elements.method(location())));
      default -> List.of();
    };
  }

  private List<String> withHolders(Stream<String> names) {
    return Stream.concat(sharedThrough.stream(), names).toList();
  }

  /** The line accepts the candidate, but no race on its variable. */
  @Override
  public List<BaselineLine> baselineLines() {
    return List.of(new BaselineLine(NameKind.CANDIDATE, variable));
  }
}
