package dev.redflag.deep.agent;

import dev.redflag.agent.guard.FileChange;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.analysis.run.Notice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the reports of the ordinary run that a test engine writes itself, as Cucumber does. No
 * launcher can turn off the plugins that an annotation names. So a repetition copies each report
 * before the engine replaces it, and its launcher puts the copy back. Safe for use by several
 * threads.
 */
public final class BuildReports {
  private static final List<String> WRITERS =
      List.of("io.cucumber.core.plugin.", "cucumber.runtime.formatter.", "cucumber.runtime.io.");

  private final TestLog log;
  private final Path directory;
  private final Set<Path> seen = ConcurrentHashMap.newKeySet();

  BuildReports(TestLog log, Path directory) {
    this.log = log;
    this.directory = directory;
  }

  /**
   * Copies a file that the current thread is about to replace, and returns true if it is such a
   * report.
   */
  boolean keep(@Nullable FileChange change) {
    Path file = (change != null && change.kind() == FileChange.Kind.WRITE) ? change.path() : null;
    if (file == null || !Files.isRegularFile(file) || !isReporting() || !seen.add(file)) {
      return false;
    }
    try {
      Path copy = Files.createTempFile(directory, "report", null);
      Files.write(copy, Files.readAllBytes(file));
      log.add(TestLog.Kind.REPORT, "", copy.getFileName() + " " + file);
    } catch (IOException e) {
      RunNotices.add(
          Notice.Kind.WARNING, "a repetition has replaced the report " + file + " (" + e + ").");
    }
    return true;
  }

  private static boolean isReporting() {
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames.anyMatch(
                    frame -> WRITERS.stream().anyMatch(frame.getClassName()::startsWith)));
  }

  /** Puts back the reports that the JVMs with this directory have replaced. */
  public static void restore(Path directory) throws IOException {
    for (TestLog.Line line : TestLog.readAll(directory)) {
      if (line.kind() == TestLog.Kind.REPORT) {
        String[] names = line.value().split(" ", 2);
        Files.write(Path.of(names[1]), Files.readAllBytes(directory.resolve(names[0])));
      }
    }
  }
}
