package dev.redflag.cli.confirm;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How a run of the command ended, as far as a user would notice.
 *
 * @param ended false if the run was stopped at the time limit
 * @param failures the uncaught exceptions and failed tests that its output names
 */
@NullMarked
record ProgramOutcome(boolean ended, int status, Set<String> failures) {
  private static final Pattern UNCAUGHT = Pattern.compile("Exception in thread \".*\" ([\\w.$]+)");

  /** A failed test as Surefire and Gradle print it. */
  private static final Pattern FAILED_TEST =
      Pattern.compile(
          "^(?:\\[ERROR\\] (\\S+)\\s+(?:-- )?Time elapsed.*<<< (?:FAILURE|ERROR)!|(\\S+ > .*) FAILED)$");

  /** Returns the failure that a line of output reports, or null. */
  static @Nullable String failureIn(String line) {
    Matcher exception = UNCAUGHT.matcher(line);
    if (exception.find()) {
      return "uncaught " + exception.group(1);
    }
    Matcher test = FAILED_TEST.matcher(line);
    return test.matches()
        ? "failed test " + Objects.requireNonNullElse(test.group(1), test.group(2))
        : null;
  }

  /** Returns how this outcome differs from that of the run without steering, or null. */
  @Nullable String differenceFrom(ProgramOutcome control) {
    List<String> differences = new ArrayList<>();
    if (!ended) {
      differences.add("the command did not end");
    } else if (status != control.status) {
      differences.add("exit status " + status + " instead of " + control.status);
    }
    failures.stream()
        .filter(failure -> !control.failures.contains(failure))
        .sorted()
        .forEach(differences::add);
    control.failures.stream()
        .filter(failure -> !failures.contains(failure))
        .sorted()
        .forEach(failure -> differences.add("no " + failure));
    return differences.isEmpty() ? null : String.join(", ", differences);
  }
}
