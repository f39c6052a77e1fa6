package dev.redflag.explore.search;

import dev.redflag.agent.output.RunNotices;
import dev.redflag.analysis.file.WholeFile;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.run.Notice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The directory of the schedule files. */
public record ScheduleStore(Path directory) {
  private static final int MAX_NAME = 80;

  /** Writes the schedule of a failure, and returns the failure with the path of that file. */
  public Failure save(String subject, Suspect.FailedSchedule schedule, boolean reproduces) {
    Failure failure = schedule.failure();
    String text = schedule.file();
    return failure.withSchedule(
        text == null ? null : save(subject, failure.id(), text), reproduces);
  }

  /** Writes the schedule that shows a failure or a finding, and returns its path if it could. */
  @Nullable String save(String subject, String id, String text) {
    String name = subject.replaceFirst("^[^#]*\\.", "").replaceAll("[^A-Za-z0-9_]+", "-");
    name = name.substring(0, Math.min(name.length(), MAX_NAME));
    Path file = directory.resolve(name + "-" + id + ".schedule").toAbsolutePath();
    try {
      Files.createDirectories(directory.toAbsolutePath());
      WholeFile.write(file, out -> out.write(text));
      return file.toString();
    } catch (IOException e) {
      RunNotices.add(
          Notice.Kind.WARNING,
          "cannot write the schedule '" + file + "' (" + e + "); see option 'schedule-dir'.");
      return null;
    }
  }
}
