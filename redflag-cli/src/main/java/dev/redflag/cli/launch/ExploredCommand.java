package dev.redflag.cli.launch;

import dev.redflag.agent.options.Option;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Decides what the scheduler controls in a command: a build's tests, or else a main class. */
@NullMarked
public final class ExploredCommand {
  private static final Pattern BUILD_TOOL =
      Pattern.compile("(?i)(.*[/\\\\])?(mvn|mvnw|mvnd|gradle|gradlew)(\\.cmd|\\.bat)?");

  private ExploredCommand() {}

  /** Returns true if the command starts Maven or Gradle. */
  public static boolean isBuild(List<String> command) {
    return BUILD_TOOL.matcher(command.get(0)).matches();
  }

  /** Returns the agent options that put the command under the scheduler. */
  public static Map<Option, String> options(List<String> command) {
    return Map.of(Option.EXPLORE, "true", Option.EXPLORE_MAIN, Boolean.toString(!isBuild(command)));
  }
}
