package dev.redflag.analysis.finding;

import dev.redflag.runtime.race.EvidenceRecord;
import dev.redflag.text.Keyed;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What supports a finding that the observed schedule did not show as a data race.
 *
 * @param witness a schedule that leads to the problem, one sentence per step; may be empty
 * @param steps for a deadlock, each thread's held and wanted lock; for a check-then-act, the check,
 *     the action and the other thread's update; for a race, none
 * @param fix the repair as a clause, if there is a specific one
 * @param note a sentence about what was observed, such as the result of {@code redflag confirm}
 * @param harm how the program's outcome changed when the finding was forced
 * @param status whether the problem has happened
 */
@NullMarked
public record Evidence(
    List<String> witness,
    List<Step> steps,
    @Nullable String fix,
    @Nullable String note,
    @Nullable String harm,
    Status status) {
  /** Evidence without any content. */
  public static final Evidence NONE =
      new Evidence(List.of(), List.of(), null, null, null, Status.NONE);

  /** Whether the problem has happened. */
  public enum Status implements Keyed {
    NONE,
    /** The threads of a deadlock wait for each other. */
    OCCURRED,
    /** A steered run has forced the finding. */
    CONFIRMED
  }

  /**
   * One operation of one thread.
   *
   * @param subject the name of the lock, or the method that was called
   * @param stack the stack trace, innermost frame first
   */
  public record Step(EvidenceRecord.Role role, String thread, String subject, List<String> stack) {
    public Step {
      thread = Printable.wellFormed(thread);
      stack = List.copyOf(stack);
    }

    /** Returns the name of the step's role in files. */
    public String key() {
      return role.name().toLowerCase(Locale.ROOT);
    }

    /** Returns what the thread does, as a sentence without a full stop. */
    public String heading() {
      String action =
          switch (role) {
            case HOLDS -> "holds ";
            case WANTS -> "wants ";
            case CHECK -> "checks with ";
            case ACT -> "then acts with ";
            case OTHER -> "makes an unordered update with ";
          };
      return "Thread \"" + thread + "\" " + action + subject;
    }

    private Step withoutThread() {
      return new Step(role, "", subject, stack);
    }

    boolean isDecisive() {
      return role == EvidenceRecord.Role.WANTS || role == EvidenceRecord.Role.ACT;
    }

    Result.Lane lane() {
      return Result.Lane.ofStack(heading(), stack.isEmpty() ? "" : stack.get(0), stack);
    }

    /** Returns the innermost frame. */
    public String place() {
      return stack.isEmpty() ? "an unknown location" : stack.get(0);
    }
  }

  public Evidence {
    witness = witness.stream().map(Printable::wellFormed).toList();
    steps = List.copyOf(steps);
  }

  /** Returns a finding's evidence, or {@link #NONE}. */
  public static Evidence of(Finding finding) {
    return Objects.requireNonNullElse(finding.context().evidence(), NONE);
  }

  /** Returns the steps that have a role. */
  public List<Step> steps(EvidenceRecord.Role role) {
    return steps.stream().filter(step -> step.role() == role).toList();
  }

  /**
   * Returns the steps by their headings. Three or more that differ only in their threads are one.
   */
  public List<Map.Entry<String, Step>> foldedSteps() {
    Map<Step, List<Step>> alike =
        steps.stream().collect(Collectors.groupingBy(Step::withoutThread));
    List<Map.Entry<String, Step>> shown = new ArrayList<>();
    Set<Step> folded = new HashSet<>();
    for (Step step : steps) {
      int count = alike.getOrDefault(step.withoutThread(), List.of()).size();
      if (count < 3) {
        shown.add(Map.entry(step.heading(), step));
      } else if (folded.add(step.withoutThread())) {
        shown.add(Map.entry(step.heading() + " (as do " + (count - 1) + " more threads)", step));
      }
    }
    return shown;
  }

  /** Returns whether the finding is a deadlock that happened. */
  public boolean occurred() {
    return status == Status.OCCURRED;
  }

  /** Returns whether a steered run has forced the finding. */
  public boolean isConfirmed() {
    return status == Status.CONFIRMED;
  }

  /** Returns this evidence with another repair. */
  public Evidence withFix(String newFix) {
    return new Evidence(witness, steps, newFix, note, harm, status);
  }

  /** Returns this evidence with another note and harm. */
  public Evidence withOutcome(String newNote, @Nullable String newHarm) {
    return new Evidence(witness, steps, fix, newNote, newHarm, Status.NONE);
  }

  public Evidence withStatus(Status other) {
    return new Evidence(witness, steps, fix, note, harm, other);
  }
}
