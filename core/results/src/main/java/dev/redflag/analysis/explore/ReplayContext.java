package dev.redflag.analysis.explore;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a replay must know besides the schedule, so that it needs no further option.
 *
 * @param tests the earlier tests that must run, followed by the test itself; empty for a program
 * @param projectCode the file names of the jars and directories that count as the project's
 * @param testCode the file names of those that hold its tests
 */
public record ReplayContext(List<TestPath> tests, Set<String> projectCode, Set<String> testCode) {
  /** The context of a file that has none. */
  public static final ReplayContext NONE = new ReplayContext(List.of(), Set.of(), Set.of());

  public ReplayContext {
    tests = List.copyOf(tests);
    projectCode = Set.copyOf(projectCode);
    testCode = Set.copyOf(testCode);
  }

  /** Returns the lines of this context in a schedule file. */
  String text() {
    StringBuilder out = new StringBuilder();
    tests.forEach(
        test -> out.append("runs " + encode(test.method()) + " " + encode(test.path()) + "\n"));
    new TreeSet<>(projectCode).forEach(name -> out.append("project-code " + name + "\n"));
    new TreeSet<>(testCode).forEach(name -> out.append("test-code " + name + "\n"));
    return out.toString();
  }

  /** Kotlin's method names contain spaces. */
  private static String encode(String word) {
    return word.replace("%", "%25").replace(" ", "%20").replace("\n", "%0A").replace("\r", "%0D");
  }

  static String decode(String word) {
    return word.replace("%0D", "\r").replace("%0A", "\n").replace("%20", " ").replace("%25", "%");
  }
}
