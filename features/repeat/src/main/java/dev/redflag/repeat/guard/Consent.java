package dev.redflag.repeat.guard;

import dev.redflag.agent.options.BuildLayout;
import dev.redflag.agent.options.Option;
import dev.redflag.repeat.record.Effect;
import dev.redflag.text.FirstNames;
import dev.redflag.text.ShellWords;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects the tests that are left out for their effects, and says how the user can allow those
 * effects. Safe for use by several threads.
 */
public final class Consent {
  /** If more files of one directory are changed, the advice names the directory. */
  private static final int MAX_FILES = 3;

  /**
   * The advice for one kind of effect.
   *
   * @param tests the number of tests that it concerns
   */
  public record Line(int tests, String text) {}

  private final Map<Effect.Kind, Set<String>> tests = new EnumMap<>(Effect.Kind.class);
  private final Map<Effect.Kind, Set<String>> targets = new EnumMap<>(Effect.Kind.class);

  /** By option, what the user has allowed so far. */
  private final Map<Option, String> allowed = new EnumMap<>(Option.class);

  private final Set<Path> homes = new HashSet<>();
  private String prefix = "-D";

  /**
   * Takes over what the user has allowed so far, and the way in which they give options.
   *
   * @param properties the system properties of a test JVM
   */
  public synchronized void follow(
      Map<Option, String> options, BuildLayout layout, Map<String, String> properties) {
    allowed.putAll(options);
    Stream.ofNullable(properties.get("user.home")).map(Path::of).forEach(homes::add);
    boolean hasPlugin = layout.outputs().stream().anyMatch(each -> each.module() != null);
    if (hasPlugin) {
      prefix = properties.containsKey("org.gradle.test.worker") ? "-P" : "-D";
    } else {
      prefix = "--";
    }
  }

  public synchronized void add(String test, Effect effect) {
    tests.computeIfAbsent(effect.kind(), kind -> new TreeSet<>()).add(test);
    targets.computeIfAbsent(effect.kind(), kind -> new TreeSet<>()).add(effect.target());
  }

  /** Returns one line for each kind of effect, given what lists the names of tests. */
  public synchronized List<Line> lines(Function<Set<String>, String> names) {
    List<Line> lines = new ArrayList<>();
    tests.forEach(
        (kind, some) ->
            lines.add(
                new Line(
                    some.size(),
                    sentencesOf(kind, some.size()) + " Not repeated: " + names.apply(some) + '.')));
    return lines;
  }

  private String sentencesOf(Effect.Kind kind, int count) {
    Set<String> all = kind == Effect.Kind.FILE ? files() : targetsOf(kind);
    boolean isOne = all.size() == 1;
    String format =
        switch (kind) {
          case SERVER -> "%s use%s %s, which " + (isOne ? "runs" : "run") + " in another process.";
          case HOST -> "%s use%s %s, which " + (isOne ? "is" : "are") + " outside loopback.";
          case FILE -> "%s change%s %s, which the build has not created.";
          case PROCESS ->
              "%s run%s or signal%2$s another process (%s), which Redflag cannot guard.";
          case NATIVE -> "%s run%s native code through %s, which Redflag cannot guard.";
        };
    String fact =
        format.formatted(
            count == 1 ? "1 test" : count + " tests",
            count == 1 ? "s" : "",
            FirstNames.of(kind == Effect.Kind.FILE ? namesOf(all) : all));
    if (kind == Effect.Kind.PROCESS) {
      return fact + " If a test is safe to repeat, annotate it with @Twins or @Explore.";
    } else if (kind == Effect.Kind.NATIVE) {
      return fact + " If that code may run again, add " + optionFor(kind) + '.';
    }
    return "%s If %s contents may change, add %s."
        .formatted(fact, isOne ? "its" : "their", optionFor(kind));
  }

  /** The option that follows has the whole paths. */
  private static Set<String> namesOf(Set<String> files) {
    return files.stream()
        .map(file -> new File(file).getName())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private String optionFor(Effect.Kind kind) {
    boolean isFile = kind == Effect.Kind.FILE;
    Option option =
        isFile
            ? Option.ALLOWED_PATHS
            : kind == Effect.Kind.NATIVE ? Option.ALLOWED_NATIVE : Option.ALLOWED_HOSTS;
    String value =
        Stream.concat(
                Stream.ofNullable(allowed.get(option)),
                (isFile ? files() : targetsOf(kind)).stream())
            .collect(Collectors.joining(isFile ? File.pathSeparator : ":"));
    String word = prefix + (prefix.equals("--") ? option.key() : option.property()) + '=' + value;
    return ShellWords.join(List.of(word));
  }

  private Set<String> targetsOf(Effect.Kind kind) {
    return targets.getOrDefault(kind, Set.of());
  }

  private Set<String> files() {
    Map<String, List<String>> byDirectory =
        targetsOf(Effect.Kind.FILE).stream()
            .collect(
                Collectors.groupingBy(
                    file -> String.valueOf(Path.of(file).getParent()),
                    TreeMap::new,
                    Collectors.toList()));
    Set<String> shown = new TreeSet<>();
    byDirectory.forEach(
        (directory, files) ->
            shown.addAll(isBetterNamed(directory, files) ? List.of(directory) : files));
    return shown;
  }

  /** If a test has deleted a file, its next run deletes another. A project is never suggested. */
  private boolean isBetterNamed(String directory, List<String> files) {
    return (files.size() > MAX_FILES || files.stream().anyMatch(file -> !new File(file).exists()))
        && !new File(directory, "src").isDirectory()
        && !isTooWide(Path.of(directory))
        && homes.stream().noneMatch(home -> home.startsWith(directory));
  }

  /** Returns true for the home directory, the temporary directory and everything above them. */
  static boolean isTooWide(Path directory) {
    return Stream.of(System.getProperty("user.home"), System.getProperty("java.io.tmpdir"))
        .anyMatch(name -> FileChange.real(Path.of(name)).startsWith(directory));
  }
}
