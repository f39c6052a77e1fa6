package dev.redflag.repeat.record;

import com.google.gson.Gson;
import dev.redflag.agent.mode.frameworks.adapter.Framework;
import dev.redflag.agent.tests.TestId;
import dev.redflag.agent.tests.TestObserver.Turn;
import dev.redflag.analysis.finding.Printable;
import dev.redflag.repeat.launch.TestSelection;
import dev.redflag.text.TestNames;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The tests that a JVM repeats in one pass. Any other test is skipped.
 *
 * @param lastStarts by the {@linkplain #keyOf key} of a test, the time after which it does not
 *     start, in milliseconds since the epoch; empty if every test may run
 * @param launch how the JVM runs them; null if the user's own command does
 */
public record TestPlan(Map<String, Long> lastStarts, @Nullable Launch launch) {
  /** The notice for a printed command that has found none of its tests. */
  public static final String NO_TEST_RAN =
      "no test of this command ran, so it shows nothing. If a test was renamed, run deep again.";

  private static final String FILE = "plan.json";
  private static final String ALL = "all";

  /**
   * How a JVM that Redflag has started runs its tests.
   *
   * @param tests what the framework may run
   * @param turn what repeats the tests
   * @param guessed the classes that twins share although nothing declares them thread-safe
   * @param unguarded the members that were protected before the change, and so are no settings
   * @param properties the system properties to set first
   * @param deadline until when the first test may start, because the start is then paid for
   * @param end when a test that still runs is stopped
   * @param patience by test, how many milliseconds it may wait at one line
   * @param setUpPatience how long a set-up or a tear-down may do so
   * @param next the pass that follows in the same JVM, which keeps its application
   */
  public record Launch(
      Framework framework,
      List<String> engines,
      TestSelection tests,
      Turn turn,
      Set<String> guessed,
      Set<String> unguarded,
      Map<String, String> properties,
      long deadline,
      long end,
      Map<String, Long> patience,
      long setUpPatience,
      @Nullable TestPlan next) {}

  public TestPlan {
    lastStarts = new TreeMap<>(lastStarts);
  }

  /** Returns the name of a test without what distinguishes its variants, in one line. */
  public static String keyOf(String test) {
    return Printable.wellFormed(TestNames.methodOf(test)).replaceAll("[\\t\\r\\n]", " ");
  }

  /**
   * Returns the value of the option {@code repeat} for some tests, or for all if there are none.
   */
  public static String encode(Collection<String> tests) {
    List<String> names = new ArrayList<>();
    String type = "";
    for (String test : tests) { // A test of the same class as the one before it omits that name.
      names.add(test.startsWith(type + '#') ? test.substring(type.length()) : test);
      type = TestId.classOf(test);
    }
    return tests.isEmpty()
        ? ALL
        : names.stream()
            .map(
                test ->
                    URLEncoder.encode(test, StandardCharsets.UTF_8)
                        .replace("%23", "/")
                        .replace("*", "%2A"))
            .collect(Collectors.joining(":"));
  }

  /** Returns the plan that a value of the option {@code repeat} stands for. */
  public static TestPlan ofCommand(String value) {
    Map<String, Long> tests = new TreeMap<>();
    String type = "";
    for (String test : value.equals(ALL) ? new String[0] : value.split(":", -1)) {
      // A stray percent sign stays, and then matches no test.
      String escaped = test.replace("/", "%23").replaceAll("%(?!\\p{XDigit}{2})", "%25");
      String name = URLDecoder.decode(escaped, StandardCharsets.UTF_8);
      name = name.startsWith("#") ? type + name : name;
      type = TestId.classOf(name);
      tests.put(name, Long.MAX_VALUE);
    }
    return new TestPlan(tests, null);
  }

  /** Returns the time until which a test, or a class that has planned tests, may start. */
  public long lastStartOf(String name) {
    if (lastStarts.isEmpty()) {
      return Long.MAX_VALUE;
    }
    String key = keyOf(name);
    NavigableMap<String, Long> sorted = (NavigableMap<String, Long>) lastStarts;
    long latest = sorted.getOrDefault(key, 0L);
    // A class has methods and nested classes, and some engines nest tests below a method.
    for (char separator : (key.indexOf('#') < 0 ? "#$" : " ").toCharArray()) {
      for (long time : sorted.subMap(key + separator, key + (char) (separator + 1)).values()) {
        latest = Math.max(latest, time);
      }
    }
    return latest;
  }

  public void writeTo(Path directory) throws IOException {
    Files.writeString(directory.resolve(FILE), Printable.wellFormed(new Gson().toJson(this)));
  }

  /** Reads the plan in the directory of a repetition. */
  public static TestPlan readFrom(Path directory) throws IOException {
    return new Gson().fromJson(Files.readString(directory.resolve(FILE)), TestPlan.class);
  }
}
