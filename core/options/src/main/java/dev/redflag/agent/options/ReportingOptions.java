package dev.redflag.agent.options;

import dev.redflag.analysis.run.FailurePolicy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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

  static ReportingOptions of(OptionValues values) throws OptionException {
    return new ReportingOptions(
        policy(values.get(Option.FAIL_ON, String.class), values.isOn(Option.FAIL_ON_SUSPECTED)),
        values.isOn(Option.FAIL_TESTS),
        values.isOn(Option.QUIET),
        values.isOn(Option.VERBOSE),
        layout(values),
        values.patterns(Option.DISABLED_TESTS),
        values.has(Option.FAIL_TESTS) && !values.isOn(Option.FAIL_TESTS),
        values.isOn(Option.CHECK_BUILD_TOOL),
        values.has(Option.BACKGROUND_REPORTS)
            ? values.isOn(Option.BACKGROUND_REPORTS)
            : (values.has(Option.LAUNCH) && !values.has(Option.SESSION)));
  }

  /** Returns the policy for a value of the option {@code fail-on}. */
  public static FailurePolicy policy(String failOn, boolean suspected) throws OptionException {
    ValueType type = Option.FAIL_ON.type();
    Object scope = type.parse(Option.FAIL_ON.key(), type.normalize(failOn));
    return new FailurePolicy(scope.equals("all"), !scope.equals("main"), suspected);
  }

  private static BuildLayout layout(OptionValues values) throws OptionException {
    Path launch = values.path(Option.LAUNCH);
    BuildLayout ofBuild = launch == null ? BuildLayout.UNKNOWN : BuildLayout.read(launch);
    List<BuildLayout.Output> outputs = new ArrayList<>();
    for (Option option : List.of(Option.TEST_CODE, Option.PROJECT_CODE)) {
      for (Path path : values.list(option, Path.class)) {
        outputs.add(new BuildLayout.Output(path, null, option == Option.TEST_CODE));
      }
    }
    outputs.addAll(ofBuild.outputs());
    return new BuildLayout(outputs, ofBuild.shared());
  }
}
