package dev.redflag.report.session;

import dev.redflag.analysis.file.Directories;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.analysis.run.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The findings that the JVMs of a launch have printed in full, as empty files in its directory. A
 * JVM prints the first finding of a race, which need not be the one that ranks highest in the end.
 */
@NullMarked
public final class PrintedMarks {
  private static final String PREFIX = "shown.";

  private PrintedMarks() {}

  /** Records that a finding was printed with its present pattern. */
  public static void leave(Path launch, Finding finding) {
    try {
      Files.createFile(launch.resolve(PREFIX + finding.id() + "." + finding.raceClass().name()));
    } catch (IOException e) {
      // Another JVM has left the same mark, or the launch is over.
    }
  }

  /** Replaces each run by one whose printed findings say so. */
  static void applyTo(List<Run> runs, Path launch) throws IOException {
    Map<String, RaceClass> patterns = new HashMap<>();
    for (Path mark : Directories.list(launch, PREFIX + "*")) {
      String name = mark.getFileName().toString();
      int dot = name.lastIndexOf('.');
      for (RaceClass pattern : RaceClass.values()) {
        if (dot >= PREFIX.length() && name.substring(dot + 1).equals(pattern.name())) {
          patterns.put(name.substring(PREFIX.length(), dot), pattern);
        }
      }
    }
    if (!patterns.isEmpty()) {
      runs.replaceAll(
          run ->
              run.withFindings(
                  run.findings().stream()
                      .map(f -> f.withContext(f.context().withPrintedAs(patterns.get(f.id()))))
                      .toList()));
    }
  }
}
