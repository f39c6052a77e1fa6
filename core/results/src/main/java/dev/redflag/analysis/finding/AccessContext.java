package dev.redflag.analysis.finding;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How one access of a finding relates to the project and its tests.
 *
 * @param projectFrame the innermost frame of the stack trace that is the project's code
 * @param test the test that the thread worked for
 * @param submittedAt where the task that made the access was submitted, innermost frame first;
 *     empty if there was no task, or the stack trace was not recorded
 * @param startedByTest whether that test started the thread for its own use
 */
@NullMarked
public record AccessContext(
    @Nullable String projectFrame,
    @Nullable String test,
    List<String> submittedAt,
    boolean startedByTest) {

  /** The context of an access about which nothing more is known. */
  public static final AccessContext UNKNOWN = new AccessContext(null, null, List.of(), false);

  public AccessContext {
    test = test == null ? null : Printable.wellFormed(test);
    submittedAt = List.copyOf(submittedAt);
  }
}
