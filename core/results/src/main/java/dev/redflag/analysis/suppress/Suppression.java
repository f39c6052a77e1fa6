package dev.redflag.analysis.suppress;

import dev.redflag.analysis.finding.NameKind;
import dev.redflag.analysis.finding.Result;
import dev.redflag.text.Glob;
import java.util.List;

/**
 * One line of a suppression file: races on a field, or with an access in a method or class, that
 * are known.
 *
 * @param kind what the name is of
 * @param name fully qualified, with {@code *} for any characters and {@code ?} for one; for a race
 *     the variable and two methods, between blanks
 * @param unwatched whether the accesses are not even checked ({@code nomonitor})
 * @param stanza what the file tells of it
 */
public record Suppression(NameKind kind, String name, boolean unwatched, Stanza stanza) {
  /** Whether a result is what this line is about. */
  public boolean covers(Result result) {
    return covers(result, result.namesOf(kind));
  }

  /** Whether a result is what this line is about, given its names of this line's kind. */
  boolean covers(Result result, List<String> names) {
    return switch (kind) {
      case ANNOTATION -> stanza.id().equals(result.suppression()); // seen where the code ran
      case FINDING -> names.contains(name);
      // A line that ignores a log for all methods must not hide a race that also writes to that
      // log.
      case ROWS ->
          names.stream().limit(name.startsWith("*@") ? 1 : Long.MAX_VALUE).anyMatch(this::matches);
      default -> matchesAny(names);
    };
  }

  private boolean matchesAny(List<String> names) {
    for (String text : names) {
      if (matches(text)) {
        return true;
      }
    }
    return false;
  }

  /** Whether the line names a field, or its class. */
  boolean names(String className, String field) {
    return switch (kind) {
      case FIELD -> matches(className + "." + field);
      case CLASS -> matches(className);
      default -> false;
    };
  }

  private boolean matches(String text) {
    return Glob.matches(name, text);
  }

  @Override
  public String toString() {
    return (unwatched ? "nomonitor " : "") + kind.word() + " " + name;
  }
}
