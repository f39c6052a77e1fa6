package dev.redflag.cli.launch;

import dev.redflag.agent.options.Options;
import dev.redflag.analysis.run.Digest;
import dev.redflag.analysis.run.Run;
import dev.redflag.report.folder.ReportFolder;
import dev.redflag.report.json.JsonReport;
import dev.redflag.report.source.SourceRoots;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes the report files that the options of a launch request. */
@NullMarked
final class ReportFiles {
  private ReportFiles() {}

  /**
   * Writes the files, and prints a message for each one that cannot be written.
   *
   * @param pid the command's process id, which replaces {@code %p} in the JSON file's name
   * @return whether all files were written
   */
  static boolean write(Run run, Options options, long pid) {
    return write(run, null, Map.of(), options, pid);
  }

  /** Writes the files, and starts the report with the answer of a search, if there is one. */
  static boolean write(Run run, @Nullable Digest answer, Options options, long pid) {
    return write(run, answer, Map.of(), options, pid);
  }

  /** Writes the files, given the command that runs the test of each result, by its id. */
  static boolean write(
      Run run, @Nullable Digest answer, Map<String, String> commands, Options options, long pid) {
    boolean written = true;
    if (options.json() != null) {
      Path file = Path.of(options.json().replace("%p", Long.toString(pid)));
      try {
        JsonReport.write(run, file);
      } catch (IOException e) {
        System.err.println("redflag: cannot write the findings to '" + file + "'.");
        written = false;
      }
    }
    if (options.report() != null) {
      try {
        ReportFolder.write(
            run,
            answer,
            commands,
            options.reporting().policy(),
            SourceRoots.orCurrentProject(options.sourceRoots()),
            options.report());
      } catch (IOException e) {
        System.err.println("redflag: cannot write the report into '" + options.report() + "'.");
        written = false;
      }
    }
    return written;
  }
}
