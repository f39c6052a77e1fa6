package dev.redflag.cli.launch;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Reduces a command of Maven or Gradle to one that runs tests, and publishes nothing. */
@NullMarked
final class BuildCommand {
  private static final String MAVEN_WITH_VALUE =
      "-(f|s|gs|t|gt|pl|rf|P|T|D|b|l)|--(file|settings|global-settings|toolchains|global-toolchains|projects|resume-from|activate-profiles|threads|define|builder|log-file)";
  private static final String GRADLE_WITH_VALUE =
      "-(p|b|c|g|I|x|P|D)|--(project-dir|build-file|settings-file|gradle-user-home|init-script|exclude-task|project-prop|system-prop|console|warning-mode|max-workers|include-build|project-cache-dir|tests)";
  private static final String FAILSAFE_CLASS = "(.*\\.)?(IT[A-Z].*|.*IT|.*ITCase)";

  private BuildCommand() {}

  static boolean isMaven(List<String> command) {
    return ExploredCommand.isBuild(command) && !BuildToolRun.isGradle(command);
  }

  /**
   * Returns a command that reaches the tests of some classes, or all if none is named. It keeps the
   * build's own selection, from which the agent takes its tests: Surefire's {@code -Dtest} would
   * replace suite files and filters that only the POM knows.
   */
  static List<String> onlyTesting(List<String> command, List<String> classes) {
    if (BuildToolRun.isGradle(command)) {
      // A filter would fail in each project without the class.
      List<String> words =
          keeping(command, GRADLE_WITH_VALUE, task -> task.matches("(?i)(.*:)?(check|\\w*test)"));
      return words.equals(keeping(command, GRADLE_WITH_VALUE, task -> false))
          ? concat(words, List.of("check"))
          : words;
    } else if (!isMaven(command)) {
      return command;
    }
    List<String> words = keeping(command, MAVEN_WITH_VALUE, goal -> false);
    boolean hasVerified =
        command.stream()
            .anyMatch(word -> word.matches("(post-)?integration-test|verify|install|deploy"));
    boolean isOfFailsafe =
        hasVerified && classes.stream().allMatch(name -> name.matches(FAILSAFE_CLASS));
    words.add(isOfFailsafe ? "verify" : "test");
    return words;
  }

  /** Returns the program, its options, and those of its tasks or goals that a test accepts. */
  private static List<String> keeping(
      List<String> command, String withValue, Predicate<String> task) {
    List<String> words = new ArrayList<>(List.of(command.get(0)));
    for (int i = 1; i < command.size(); i++) {
      if (command.get(i).startsWith("-")
          || command.get(i - 1).matches(withValue)
          || task.test(command.get(i))) {
        words.add(command.get(i));
      }
    }
    return words;
  }

  private static List<String> concat(List<String> one, List<String> other) {
    return Stream.concat(one.stream(), other.stream()).toList();
  }
}
