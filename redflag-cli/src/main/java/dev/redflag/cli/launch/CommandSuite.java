package dev.redflag.cli.launch;

import dev.redflag.agent.options.Option;
import dev.redflag.deep.TestSuite;
import dev.redflag.instrument.Selection;
import dev.redflag.report.Version;
import dev.redflag.text.ShellWords;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The tests of the command of {@code redflag deep}.
 *
 * @param given the options of the command line
 */
@NullMarked
record CommandSuite(Path directory, Path log, Map<Option, String> given, List<String> command)
    implements TestSuite {
  /** The options that guard the tests, or that decide what is reported. */
  private static final List<Option> KEPT =
      List.of(
          Option.NOT_REPEATED,
          Option.NOT_TWINNED,
          Option.NOT_EXPLORED,
          Option.DISABLED_TESTS,
          Option.ALLOWED_HOSTS,
          Option.ALLOWED_PATHS,
          Option.ALLOWED_NATIVE,
          Option.DETECTOR,
          Option.PREDICT,
          Option.SUPPRESSIONS,
          Option.NO_SHIPPED_SUPPRESSIONS,
          Option.BASELINE,
          Option.FAIL_ON,
          Option.FAIL_ON_SUSPECTED,
          Option.EXIT_CODE,
          Option.NO_VALUES);

  @Override
  public String adviceForServers() {
    return BuildCommand.isMaven(command)
        ? "If they need the servers of Failsafe's phases, run: mvn PLUGIN:prepare-agent verify PLUGIN:deep."
            .replace("PLUGIN", "dev.redflag:redflag-maven-plugin:" + Version.text())
        : TestSuite.super.adviceForServers();
  }

  @Override
  public String commandFor(Selection selection) {
    Map<Option, String> all = new EnumMap<>(Option.class);
    all.putAll(given);
    all.keySet().removeIf(option -> !KEPT.contains(option) && !ReplayCommand.KEPT.contains(option));
    all.putIfAbsent(Option.FAIL_ON, "project");
    all.putAll(selection.options());
    List<String> words = new ArrayList<>(List.of("redflag", "run"));
    all.forEach(
        (option, value) -> {
          if (!option.type().isFlag() || value.equals("true")) {
            words.add("--" + option.key() + (option.type().isFlag() ? "" : '=' + value));
          }
        });
    words.add("--");
    words.addAll(PrintedCommand.words(BuildCommand.onlyTesting(command, selection.classes())));
    return ShellWords.join(words);
  }
}
