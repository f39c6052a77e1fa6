package dev.redflag.cli.launch;

import dev.redflag.agent.options.Frontend;
import dev.redflag.agent.options.Option;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Result;
import dev.redflag.analysis.run.Run;
import dev.redflag.text.ShellWords;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * The commands that show a result of a launch again.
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

  /** Returns, by its id, a command for each result that has a test or a schedule. */
  Map<String, String> ofTests(Run run) {
    Map<String, String> commands = new HashMap<>();
    for (Result result : run.results()) {
      if (result instanceof Failure failure && failure.replayable()) {
        commands.put(result.id(), of(failure));
      } else if (!result.tests().isEmpty()) {
        commands.put(result.id(), again(result.tests()));
      }
    }
    return commands;
  }

  /** Returns this launch again, without the goals and tasks that run no test. */
  private String again(List<String> tests) {
    boolean explores = given.containsKey(Option.EXPLORE_MAIN);
    Frontend frontend = explores ? Frontend.EXPLORE : Frontend.RUN;
    List<String> words = new ArrayList<>(List.of("redflag", explores ? "explore" : "run"));
    new TreeMap<>(given)
        .forEach(
            (option, value) -> {
              if (option.isTakenBy(frontend)
                  && !option.isInternal()
                  && (!option.type().isFlag() || value.equals("true"))) {
                words.add("--" + option.key() + (option.type().isFlag() ? "" : '=' + value));
              }
            });
    words.add("--");
    List<String> classes = tests.stream().map(test -> test.replaceFirst("(?s)[#$].*", "")).toList();
    words.addAll(PrintedCommand.words(BuildCommand.onlyTesting(command, classes)));
    return ShellWords.join(words);
  }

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
