package dev.redflag.agent.options;

import dev.redflag.analysis.run.FailurePolicy;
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
 * @param projectCode jars, or directories of jars, that belong to the project
 * @param checkBuildTool whether Maven's and Gradle's own JVMs are checked too
 */
@NullMarked
public record ReportingOptions(
    FailurePolicy policy,
    boolean failTests,
    boolean quiet,
    boolean everyFinding,
    List<Path> projectCode,
    boolean checkBuildTool) {

  static ReportingOptions of(Map<Option, String> texts) throws OptionException {
    return new ReportingOptions(
        policy(
            texts.getOrDefault(Option.FAIL_ON, "all"),
            Options.flag(Option.FAIL_ON_SUSPECTED, texts)),
        Options.flag(Option.FAIL_TESTS, texts),
        Options.flag(Option.QUIET, texts),
        Options.flag(Option.VERBOSE, texts),
        projectCode(texts.getOrDefault(Option.PROJECT_CODE, "")),
        Options.flag(Option.CHECK_BUILD_TOOL, texts));
  }

  /** Returns the policy for a value of the option {@code fail-on}. */
  public static FailurePolicy policy(String failOn, boolean suspected) throws OptionException {
    return switch (failOn.strip().toLowerCase(Locale.ROOT)) {
      case "all" -> new FailurePolicy(true, suspected);
      case "project" -> new FailurePolicy(false, suspected);
      default ->
          throw new OptionException(
              "option 'fail-on' is '" + failOn + "', but must be all or project");
    };
  }

  private static List<Path> projectCode(String text) throws OptionException {
    List<Path> paths = new ArrayList<>();
    for (String name : text.isEmpty() ? new String[0] : text.split(File.pathSeparator, -1)) {
      Path path = Options.path(Option.PROJECT_CODE, name);
      if (!Files.exists(path)) {
        throw new OptionException(
            "option 'project-code' names '" + name + "', which does not exist");
      }
      paths.add(path);
    }
    return List.copyOf(paths);
  }
}
