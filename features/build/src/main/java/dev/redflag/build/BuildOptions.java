package dev.redflag.build;

import dev.redflag.agent.options.Frontend;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.OptionNames;
import dev.redflag.agent.options.OptionReader;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.options.RuleFiles;
import dev.redflag.agent.options.ValueType;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.suppress.SuppressionException;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.deep.DeepOptions;
import dev.redflag.deep.SelectedSteps;
import dev.redflag.happensbefore.RuleSet;
import dev.redflag.scan.change.Diff;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The options of one module, checked, with the defaults of the build plugins: only the project's
 * findings fail the build, the racing test fails, and the plugin does the printing.
 */
public final class BuildOptions {
  /** The baseline that is used without being configured, if it exists. */
  public static final String DEFAULT_BASELINE = "redflag-baseline.txt";

  private static final String STABLE_RUNS = "stableRuns";

  private static final int DEFAULT_STABLE_RUNS = 5;
  private static final String FAIL_ON_CANDIDATES = "failOnCandidates";

  private final Map<Option, String> texts;
  private final Options options;
  private final Suppressions suppressions;
  private final Path baseline;
  private final @Nullable SelectedSteps steps;
  private final boolean failOnCandidates;
  private final @Nullable DeepOptions deep;

  /** The root project. */
  private final Path root;

  private BuildOptions(
      Map<Option, String> texts,
      Path baseline,
      @Nullable SelectedSteps steps,
      boolean failOnCandidates,
      @Nullable DeepOptions deep,
      Path root)
      throws OptionException, SuppressionException {
    this.texts = texts;
    this.options = Options.of(texts);
    this.suppressions = Suppressions.read(options.suppressions());
    this.baseline = baseline;
    options.explore().readReplay();
    this.steps = steps;
    this.failOnCandidates = failOnCandidates;
    this.deep = deep;
    this.root = root;
    if (!options.rules().isEmpty()) {
      RuleFiles.addTo(RuleSet.ofJdk(), options.rules());
    }
  }

  /** Checks the options of a build without a deep search. */
  public static BuildOptions of(
      Map<String, String> given, List<Path> directories, boolean writingBaseline)
      throws BuildException {
    return of(given, directories, writingBaseline, false);
  }

  /**
   * Checks options.
   *
   * @param given values by the names of agent options
   * @param directories where relative paths are looked for: the module first, the root project last
   * @param writingBaseline whether this build writes the baseline; then no test fails
   * @param isDeep whether the tests are the ordinary run of a deep search
   */
  public static BuildOptions of(
      Map<String, String> given, List<Path> directories, boolean writingBaseline, boolean isDeep)
      throws BuildException {
    try {
      Map<String, String> ofAgent = new LinkedHashMap<>(given);
      int stableRuns = stableRuns(ofAgent.remove(STABLE_RUNS));
      boolean failOnCandidates = isOn(FAIL_ON_CANDIDATES, ofAgent.remove(FAIL_ON_CANDIDATES));
      Map<Option, String> named = byOption(ofAgent);
      named.computeIfPresent(Option.CONFIG, (option, path) -> resolve(path, directories));
      Map<Option, String> texts = OptionReader.read(named, name -> null);
      texts.replaceAll(
          (option, value) ->
              (option.type().isInput() || option == Option.ALLOWED_PATHS)
                  ? resolve(value, directories)
                  : value);
      boolean configured = texts.containsKey(Option.BASELINE);
      Path baseline =
          Path.of(
              configured
                  ? texts.getOrDefault(Option.BASELINE, "")
                  : resolve(DEFAULT_BASELINE, directories));
      if (Files.exists(baseline)) {
        texts.put(Option.BASELINE, baseline.toString());
      } else if (writingBaseline) {
        texts.remove(Option.BASELINE);
      }
      Option.addDefaults(Frontend.PLUGIN, texts);
      texts.put(Option.PROGRESS, Boolean.toString(!texts.containsKey(Option.QUIET)));
      texts.putIfAbsent(Option.QUIET, texts.containsKey(Option.VERBOSE) ? "false" : "true");
      if (writingBaseline) {
        texts.put(Option.FAIL_TESTS, "false");
      }
      DeepOptions.adjustRepeat(texts);
      DeepOptions deep = isDeep ? DeepOptions.of(texts) : null;
      SelectedSteps steps =
          isDeep ? null : SelectedSteps.of(texts, writingBaseline ? stableRuns : 0);
      return new BuildOptions(
          deep != null ? deep.ordinary() : steps != null ? steps.ordinary() : texts,
          baseline,
          steps,
          failOnCandidates && !writingBaseline,
          deep,
          directories.get(directories.size() - 1));
    } catch (OptionException | SuppressionException e) {
      throw new BuildException("Redflag: " + e.getMessage() + ".");
    }
  }

  /** Reads the value of {@code stableRuns}, which is null if it is not given. */
  private static int stableRuns(@Nullable String value) throws BuildException {
    if (value != null && !value.strip().matches("[0-9]{1,4}")) {
      throw new BuildException(
          "Redflag: option 'stableRuns' is '" + value + "', but must be a number from 0 to 9999.");
    }
    return value == null ? DEFAULT_STABLE_RUNS : Integer.parseInt(value.strip());
  }

  private static Map<Option, String> byOption(Map<String, String> given) throws OptionException {
    Map<Option, String> named = new EnumMap<>(Option.class);
    for (Map.Entry<String, String> entry : given.entrySet()) {
      Option option = OptionNames.find(entry.getKey());
      if (option == null) {
        throw new OptionException(OptionNames.unknown(entry.getKey()));
      }
      if (!option.isTakenBy(Frontend.PLUGIN)) {
        throw new OptionException(
            "option '" + entry.getKey() + "' is not available in a build plugin");
      }
      named.put(option, entry.getValue());
    }
    return named;
  }

  /** Returns true if a name is that of an option. */
  public static boolean isOption(String name) {
    return OptionNames.find(name) != null
        || name.equals(STABLE_RUNS)
        || name.equals(FAIL_ON_CANDIDATES);
  }

  /** Resolves each path against the first directory that has it, or else against the last. */
  private static String resolve(String paths, List<Path> directories) {
    return Stream.of(paths.split(File.pathSeparator, -1))
        .map(
            path ->
                directories.stream()
                    .map(directory -> directory.resolve(path))
                    .filter(Files::exists)
                    .findFirst()
                    .orElse(directories.get(directories.size() - 1).resolve(path)))
        .map(path -> path.toAbsolutePath().normalize().toString())
        .collect(Collectors.joining(File.pathSeparator));
  }

  /** Returns the baseline file, which need not exist. */
  public Path baseline() {
    return baseline;
  }

  /** Returns the existing files whose content affects the result of a test run. */
  public List<Path> inputFiles() {
    List<Path> files = new ArrayList<>();
    for (Option option : Option.values()) {
      String paths = texts.get(option);
      if (paths != null && option.type().isInput() && !option.type().equals(ValueType.CODE)) {
        Stream.of(paths.split(File.pathSeparator, -1)).map(Path::of).forEach(files::add);
      }
    }
    return files;
  }

  /** Returns the options of the deep search, or null if the build has none. */
  public @Nullable DeepOptions deep() {
    return deep;
  }

  /** Asks Git for the change of the option {@code since}. Returns null without that option. */
  @Nullable Diff diff() throws BuildException {
    String since = deep == null ? texts.get(Option.SINCE) : deep.since();
    try {
      return since == null ? null : Diff.since(since, root);
    } catch (IOException e) {
      throw new BuildException("Redflag: " + e.getMessage() + ".");
    }
  }

  /** Returns true if the build is a command that repeats one entry of a deep search. */
  public boolean repeatsEntry() {
    return options.repeat() != null;
  }

  /**
   * Returns the steps that follow each ordinary run, or null if there are none or deep runs all.
   */
  @Nullable SelectedSteps steps() {
    return steps;
  }

  /** Returns true if a step alone must fail the build where a racing test would. */
  public boolean failsTestsForSteps() {
    return steps != null && options.explore().failsTests();
  }

  /** Returns true if some tests must run only once. */
  public boolean hasUnrepeatableTests() {
    return !options.twins().notRepeated().isEmpty();
  }

  FailurePolicy policy() {
    return options.reporting().policy();
  }

  /** Returns true if the build must scan, and fail on a new candidate. */
  public boolean failsOnCandidates() {
    return failOnCandidates;
  }

  String includes() {
    return options.includes();
  }

  String excludes() {
    return options.excludes();
  }

  String threadSafe() {
    return options.twins().threadSafe();
  }

  boolean verbose() {
    return options.verbose();
  }

  @Nullable Path cacheDirectory() {
    return options.explore().cacheDirectory();
  }

  String detector() {
    return options.detector();
  }

  Suppressions suppressions() {
    return suppressions;
  }

  /** Writes the options into the directory from which the test JVMs read them. */
  void writeTo(Path directory, Path defaultScheduleDirectory) throws IOException {
    Map<Option, String> all = new EnumMap<>(texts);
    all.putIfAbsent(Option.SCHEDULE_DIR, defaultScheduleDirectory.toAbsolutePath().toString());

    OptionReader.writeSession(all, directory);
  }

  /**
   * Returns the ids of the suppressions that have expired. They affect the result of a test run.
   */
  public List<String> expiredSuppressions() {
    return suppressions.expiredIds();
  }

  /** Reads the value of {@code skip}, which is null if it is not given. */
  public static boolean isSkipped(@Nullable String value) throws BuildException {
    return isOn("skip", value);
  }

  private static boolean isOn(String name, @Nullable String value) throws BuildException {
    try {
      return value != null && ValueType.FLAG.parseBoolean(name, value);
    } catch (OptionException e) {
      throw new BuildException("Redflag: " + e.getMessage() + ".");
    }
  }
}
