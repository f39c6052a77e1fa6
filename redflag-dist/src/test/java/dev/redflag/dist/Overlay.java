package dev.redflag.dist;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * One command that has run on overlay file systems over the temporary and the home directory.
 *
 * @param changes each file that the command has left different, with its state
 */
record Overlay(Execution execution, List<String> changes) {
  private static final Path SCRIPT = Path.of("src/test/resources/overlay.sh").toAbsolutePath();

  /**
   * The directories of Redflag, and the records of the JVM and the build tools, which differ in
   * each run. A new JVM deletes the attach socket that a killed one with its process id has left.
   */
  private static final Pattern IGNORED =
      Pattern.compile(
          ".*/(redflag|redflag-report|redflag-baseline\\.txt|hsperfdata_[^/]*|\\.cache|\\.m2|sample-repository"
              + "|\\.java_pid\\d+"
              + "|target/(surefire-reports|maven-status|maven-archiver|[^/]*\\.jar)"
              + "|\\.gradle|gradle-home|daemons|build/(test-results|reports|tmp))(/.*)? \\S+");

  static Overlay run(Path directory, Map<String, String> environment, List<String> command)
      throws IOException {
    List<String> words = new ArrayList<>(List.of("bash", SCRIPT.toString()));
    words.addAll(
        List.of(System.getProperty("java.io.tmpdir"), System.getProperty("user.home"), "--"));
    words.addAll(command);
    Execution execution = Execution.of(directory, environment, words);
    return new Overlay(
        execution,
        execution
            .log()
            .lines()
            .filter(line -> line.startsWith("CHANGED "))
            .map(line -> line.replace(directory.toString(), "."))
            .filter(IGNORED.asMatchPredicate().negate())
            .map(line -> line.replaceAll("\\d{8,}(?=\\S* )", "RANDOM"))
            .sorted()
            .toList());
  }
}
