package dev.redflag.agent.options;

import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.text.Quotes;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The options that say which findings matter and how they are reported.
 *
 * @param policy which findings fail the run
 * @param failTests whether a test that causes such a finding fails
 * @param quiet whether the JVM leaves printing to the launcher or build plugin
 * @param everyFinding whether the console shows each finding with all of its frames, instead of one
 *     for each variable
 * @param layout the code that is known to be the project's, from the options and the build plugin
 * @param disabledTests patterns of the tests that are skipped
 * @param spareTests whether {@code fail-tests} is explicitly off, which overrides redflag-junit
 * @param checkBuildTool whether Maven's and Gradle's own JVMs are checked too
 * @param background whether races are reported in an agent thread. By default they are only if that
 *     loses no finding in a crash: a launcher recovers them, but not for a session file.
 */
@NullMarked
public record ReportingOptions(
    FailurePolicy policy,
    boolean failTests,
    boolean quiet,
    boolean everyFinding,
    BuildLayout layout,
    List<String> disabledTests,
    boolean spareTests,
    boolean checkBuildTool,
    boolean background) {

  static ReportingOptions of(Map<Option, String> texts) throws OptionException {
    return new ReportingOptions(
        policy(
            texts.getOrDefault(Option.FAIL_ON, "all"),
            Options.flag(Option.FAIL_ON_SUSPECTED, texts)),
        Options.flag(Option.FAIL_TESTS, texts),
        Options.flag(Option.QUIET, texts),
        Options.flag(Option.VERBOSE, texts),
        layout(texts),
        Quotes.split(texts.getOrDefault(Option.DISABLED_TESTS, ""), ":"),
        texts.containsKey(Option.FAIL_TESTS) && !Options.flag(Option.FAIL_TESTS, texts),
        Options.flag(Option.CHECK_BUILD_TOOL, texts),
        texts.containsKey(Option.BACKGROUND_REPORTS)
            ? Options.flag(Option.BACKGROUND_REPORTS, texts)
            : (texts.containsKey(Option.LAUNCH) && !texts.containsKey(Option.SESSION)));
  }

  /** Returns the policy for a value of the option {@code fail-on}. */
  public static FailurePolicy policy(String failOn, boolean suspected) throws OptionException {
    return switch (failOn.strip().toLowerCase(Locale.ROOT)) {
      case "all" -> new FailurePolicy(true, true, suspected);
      case "project" -> new FailurePolicy(false, true, suspected);
      case "main" -> new FailurePolicy(false, false, suspected);
      default ->
          throw new OptionException(
              "option 'fail-on' is '" + failOn + "', but must be all, project or main");
    };
  }

  private static BuildLayout layout(Map<Option, String> texts) throws OptionException {
    Path launch = Options.path(Option.LAUNCH, texts.get(Option.LAUNCH));
    BuildLayout ofBuild = launch == null ? BuildLayout.UNKNOWN : BuildLayout.read(launch);
    List<BuildLayout.Output> outputs = new ArrayList<>();
    for (Option option : List.of(Option.TEST_CODE, Option.PROJECT_CODE)) {
      String text = texts.getOrDefault(option, "");
      for (String name : text.isEmpty() ? new String[0] : text.split(File.pathSeparator, -1)) {
        Path path = Options.path(option, name);
        if (!Files.exists(path)) {
          throw new OptionException(
              "option '" + option.key() + "' names '" + name + "', which does not exist");
        }
        outputs.add(new BuildLayout.Output(path, null, option == Option.TEST_CODE));
      }
    }
    outputs.addAll(ofBuild.outputs());
    return new BuildLayout(outputs, ofBuild.shared(), ofBuild.build());
  }
}
