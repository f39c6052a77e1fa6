package dev.redflag.build;

import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.OptionReader;
import dev.redflag.analysis.file.Directories;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Tool;
import dev.redflag.report.Version;
import dev.redflag.report.json.JsonInput;
import dev.redflag.report.json.JsonReport;
import dev.redflag.report.session.SessionFolder;
import dev.redflag.report.text.FailureText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The run in which a baseline explores the tests. Only its races are kept: the user has not asked
 * for exploration, so neither a failed schedule nor a test that cannot be explored may matter.
 */
record ExploredRun(TestRun run) {
  private static final String RACES = "explored.json";

  /** Runs the tests with other options, and returns a sentence that says how many were explored. */
  String execute(BuildOptions exploring, Runnable tests) throws BuildException {
    Path directory = run.directory();
    try (SessionFolder apart = SessionFolder.create()) {
      Set<Path> before = Set.copyOf(Directories.list(directory, "*"));
      Path optionFile = directory.resolve(OptionReader.SESSION_FILE);
      byte[] usual = Files.readAllBytes(optionFile);
      exploring.writeTo(directory, scheduleDirectoryIn(directory));
      boolean finished = tryRun(tests);
      Files.write(optionFile, usual);
      for (Path file : Directories.list(directory, "*")) {
        if (!before.contains(file)) {
          Files.move(file, apart.path().resolve(file.getFileName()));
        }
      }
      Tool tool = new Tool(Version.text(), exploring.detector(), "");
      Run all = apart.outcome().merged(tool);
      List<Finding> races = all.findings().stream().filter(f -> f.kind().isRace()).toList();
      if (!races.isEmpty()) {
        JsonReport.write(new Run(all.tool(), races, Coverage.NONE), directory.resolve(RACES));
      }
      BuildResult.keepSchedules(all, exploring);
      if (!finished) {
        return "the exploration ended early.";
      }
      String extent =
          all.exploration() == null ? "" : FailureText.ofTests(all.exploration().tests());
      return extent.isEmpty() ? "no test was explored." : "it " + extent;
    } catch (IOException | OptionException e) {
      throw new BuildException("Redflag cannot keep the explored races in '" + directory + "'", e);
    }
  }

  /** The test JVMs print replay lines, whose files must remain after this run. */
  private static Path scheduleDirectoryIn(Path directory) throws OptionException {
    Map<Option, String> usual = OptionReader.readSession(directory);
    return Path.of(usual.getOrDefault(Option.SCHEDULE_DIR, Option.SCHEDULE_DIR.byDefault()));
  }

  private static boolean tryRun(Runnable tests) {
    try {
      tests.run();
      return true;
    } catch (RuntimeException e) {
      return false; // A test JVM died, or the build's own time limit ended it.
    }
  }

  /** Returns a run's results together with the races that exploration has found. */
  Run addTo(Run usual) throws IOException {
    Path file = run.directory().resolve(RACES);
    return Files.exists(file)
        ? Run.merge(List.of(usual, JsonInput.read(file)), usual.tool())
        : usual;
  }
}
