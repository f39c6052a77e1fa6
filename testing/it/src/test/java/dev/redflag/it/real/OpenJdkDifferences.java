package dev.redflag.it.real;

import java.util.List;
import java.util.Set;

/** The tests of OpenJDK that may have another outcome under Redflag, each with its reason. */
record OpenJdkDifferences(List<Difference> all) {
  static final String RUN = "run";
  static final String EXPLORE = "explore";

  private static final String TIMING = "timing";
  private static final Set<String> KINDS_OF_RUN = Set.of(TIMING, "suspends");
  private static final Set<String> KINDS =
      Set.of(TIMING, "too long", "uncaught", "spurious wake-up", "observes", "outside control");

  /** One line of the table. A test that differs under the detector is not explored either. */
  record Difference(String test, String mode, String kind, String reason) {}

  /**
   * Reads the lines of the table.
   *
   * @throws IllegalArgumentException if a line is malformed, or excuses the detector for anything
   *     but timing and {@code Thread.suspend}
   */
  static OpenJdkDifferences parse(List<String> lines) {
    return new OpenJdkDifferences(lines.stream().map(OpenJdkDifferences::lineOf).toList());
  }

  private static Difference lineOf(String line) {
    String[] columns = line.split("\t", -1);
    boolean valid =
        columns.length == 4
            && !columns[3].isBlank()
            && (columns[1].equals(RUN)
                ? KINDS_OF_RUN.contains(columns[2])
                : (columns[1].equals(EXPLORE) && KINDS.contains(columns[2])));
    if (!valid) {
      throw new IllegalArgumentException("'" + line + "' is no accepted difference");
    }
    return new Difference(columns[0], columns[1], columns[2], columns[3]);
  }

  boolean covers(String test, String mode) {
    return all.stream().anyMatch(line -> line.test().equals(test) && line.mode().equals(mode));
  }
}
