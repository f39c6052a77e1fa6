package dev.redflag.cli.launch;

import dev.redflag.agent.options.Option;
import dev.redflag.analysis.explore.Failure;
import dev.redflag.text.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The command that replays a failed schedule of a launch.
 *
 * @param given the options of the command line
 */
@NullMarked
record ReplayCommand(Map<Option, String> given, List<String> command) {
  /** The options that decide which scheduling points exist, or where a failure lies. */
  static final List<Option> KEPT =
      List.of(
          Option.CONFIG,
          Option.PROJECT_CODE,
          Option.TEST_CODE,
          Option.INCLUDES,
          Option.EXCLUDES,
          Option.RULES,
          Option.THREAD_SAFE);

  String of(Failure failure) {
    boolean explores = failure.test() == null || given.containsKey(Option.EXPLORE_MAIN);
    List<String> words =
        new ArrayList<>(
            List.of(
                "redflag",
                explores ? "explore" : "run",
                "--replay",
                String.valueOf(failure.schedule())));
    for (Option option : KEPT) {
      String value = given.get(option);
      if (value != null) {
        words.addAll(List.of("--" + option.key(), value));
      }
    }
    words.add("--");
    words.addAll(PrintedCommand.words(command));
    return ShellWords.join(words);
  }
}
