package dev.redflag.agent.mode.explore.search;

import dev.redflag.agent.output.RunNotices;
import dev.redflag.analysis.explore.ScheduleFile;
import dev.redflag.analysis.explore.ScheduleFile.Entry;
import dev.redflag.analysis.run.Notice;
import dev.redflag.runtime.mode.explore.model.Points;
import dev.redflag.runtime.mode.explore.model.Step;
import dev.redflag.runtime.mode.explore.schedule.Trace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts between the scheduler's traces and schedule files. */
record ScheduleStore(Path directory) {
  private static final int MAX_NAME = 80;

  /** Writes the schedule that shows a failure or a finding, and returns its path if it could. */
  @Nullable String save(Plan plan, Trace trace, String id) {
    if (trace.isTruncated()) {
      return null;
    }
    String subject = plan.subject().name();
    String name = subject.replaceFirst("^[^#]*\\.", "").replaceAll("[^A-Za-z0-9_]+", "-");
    name = name.substring(0, Math.min(name.length(), MAX_NAME));
    Path file = directory.resolve(name + "-" + id + ".schedule").toAbsolutePath();
    List<Entry> entries =
        trace.steps().stream()
            .map(step -> new Entry(step.thread(), step.operation(), step.point().text))
            .toList();
    List<String> racy = plan.racy().stream().sorted().toList();
    try {
      new ScheduleFile(subject, plan.seed(), plan.startNanos(), plan.startMillis(), racy, entries)
          .write(file);
      return file.toString();
    } catch (IOException e) {
      RunNotices.add(
          Notice.Kind.WARNING,
          "cannot write the schedule '" + file + "' (" + e + "); see option 'schedule-dir'.");
      return null;
    }
  }

  static List<Step> stepsOf(ScheduleFile file) {
    return file.steps().stream()
        .map(entry -> new Step(entry.thread(), entry.operation(), Points.of(entry.point())))
        .toList();
  }
}
