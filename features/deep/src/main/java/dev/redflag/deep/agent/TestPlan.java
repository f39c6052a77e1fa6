package dev.redflag.deep.agent;

import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.finding.Printable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What the JVMs of one repetition may run. A test that the plan does not name is skipped.
 *
 * @param tests the tests to run, by their {@linkplain #keyOf keys}
 * @param skippedClasses the known test classes without such a test, which are not even set up
 * @param lastStart the time after which no test starts, in milliseconds since the epoch
 * @param end the time at which a JVM that still runs is stopped
 */
public record TestPlan(
    NavigableSet<String> tests, Set<String> skippedClasses, long lastStart, long end) {
  private static final String FILE = "plan.txt";

  /** Returns the name of a test without what distinguishes its variants, in one line. */
  public static String keyOf(String test) {
    return Printable.wellFormed(ExploredTest.methodOf(test)).replaceAll("[\\t\\r\\n]", " ");
  }

  /** Returns true for a planned test, and for a container that may hold one. */
  boolean allows(String name) {
    String key = keyOf(name);
    if (key.indexOf('#') < 0) {
      return !skippedClasses.contains(key);
    }
    String inner = tests.ceiling(key + ' '); // Some engines nest tests below the method level.
    return tests.contains(key) || (inner != null && inner.startsWith(key + ' '));
  }

  public void writeTo(Path directory) throws IOException {
    List<String> lines = new ArrayList<>(List.of("" + lastStart, "" + end));
    tests.forEach(test -> lines.add('+' + test));
    skippedClasses.forEach(type -> lines.add('-' + type));
    Files.write(directory.resolve(FILE), lines);
  }

  /** Reads the plan in a directory. The ordinary run has none. */
  static @Nullable TestPlan readFrom(Path directory) throws IOException {
    if (!Files.exists(directory.resolve(FILE))) {
      return null;
    }
    List<String> lines = Files.readAllLines(directory.resolve(FILE));
    NavigableSet<String> tests = new TreeSet<>();
    Set<String> skipped = new HashSet<>();
    for (String line : lines.subList(2, lines.size())) {
      (line.startsWith("+") ? tests : skipped).add(line.substring(1));
    }
    return new TestPlan(tests, skipped, Long.parseLong(lines.get(0)), Long.parseLong(lines.get(1)));
  }
}
