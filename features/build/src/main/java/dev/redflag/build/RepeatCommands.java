package dev.redflag.build;

import dev.redflag.agent.options.Option;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Result;
import dev.redflag.analysis.run.Tool;
import dev.redflag.deep.TestSuite;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The commands that run the tests of an ordinary check's results. */
public final class RepeatCommands {
  private RepeatCommands() {}

  /** Returns, by the id of each result that has a test, the command of the suite that found it. */
  public static Map<String, String> of(List<? extends TestSuite> suites) throws BuildException {
    Map<String, String> commands = new HashMap<>();
    for (TestSuite suite : suites) {
      try {
        TestRun.Result read = new TestRun(suite.directory()).read(new Tool("", "", ""));
        for (Result result : read == null ? List.<Result>of() : read.run().results()) {
          if (!result.tests().isEmpty()) {
            commands.computeIfAbsent(result.id(), id -> suite.commandFor(selectionOf(result)));
          }
        }
      } catch (IOException e) {
        throw new BuildException(
            "Redflag cannot read the results in '" + suite.directory() + "'", e);
      }
    }
    return commands;
  }

  /** A race may need two tests. The build keeps its own selection for a test that is no method. */
  private static TestSuite.Selection selectionOf(Result result) {
    List<String> classes =
        result.tests().stream()
            .map(test -> test.replaceFirst("(?s)[#$].*", ""))
            .distinct()
            .limit(2)
            .toList();
    String schedule =
        (result instanceof Failure failure && failure.replayable()) ? failure.schedule() : null;
    return new TestSuite.Selection(
        classes.stream()
                .allMatch(name -> name.matches("[\\p{L}\\p{N}_.]+") && !name.endsWith(".feature"))
            ? classes
            : List.of(),
        schedule == null ? Map.of() : Map.of(Option.REPLAY, schedule));
  }
}
