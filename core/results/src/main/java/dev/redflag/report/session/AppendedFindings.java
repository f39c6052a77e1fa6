package dev.redflag.report.session;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Tool;
import dev.redflag.report.binary.SessionReader;
import dev.redflag.report.binary.SessionWriter;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The findings that a running JVM has added to its report, in the format of a session file. Adding
 * one costs the same however many there are. Not safe for use by several threads.
 */
@NullMarked
final class AppendedFindings {
  private final SessionWriter writer;

  /** Keeps no file open, so that the launcher can delete the directory on Windows too. */
  AppendedFindings(Path file) {
    writer =
        new SessionWriter(
            (bytes, from, length) -> {
              try (FileOutputStream out = new FileOutputStream(file.toFile(), true)) {
                out.write(bytes, from, length);
              }
            },
            new Tool("", "", ""));
  }

  /** Returns true if the finding is in the file. After a failure, no later finding is. */
  boolean tryAppend(Finding finding) {
    writer.add(finding);
    return writer.flush();
  }

  /** Returns the complete findings in a file, which may be missing or cut off. */
  static List<Finding> read(Path file) throws IOException {
    try {
      return Files.exists(file) ? SessionReader.read(file).run().findings() : List.of();
    } catch (NoSuchFileException e) {
      return List.of(); // The JVM has just written its final report.
    }
  }

  /** Returns a report with the appended findings. Those that it has already keep their counts. */
  static Run addTo(Run report, List<Finding> appended) {
    if (appended.isEmpty()) {
      return report;
    }
    List<Finding> all = new ArrayList<>(report.findings());
    Set<String> counted = new HashSet<>();
    all.forEach(finding -> counted.add(finding.id()));
    for (Finding finding : appended) {
      all.add(finding.withCount(counted.contains(finding.id()) ? 0 : Math.max(1, finding.count())));
    }
    return report.withFindings(all);
  }
}
