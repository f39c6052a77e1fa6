package dev.redflag.maven;

import dev.redflag.analysis.file.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The report files of Surefire or Failsafe at one time. New files show that tests ran. */
record TestReports(Path directory, Map<Path, FileTime> files) {
  static TestReports in(Path directory) throws IOException {
    Map<Path, FileTime> files = new HashMap<>();
    if (Files.isDirectory(directory)) {
      for (Path report : Directories.list(directory, "{TEST-*.xml,*.txt}")) {
        files.put(report, Files.getLastModifiedTime(report));
      }
    }
    return new TestReports(directory, files);
  }

  /** Returns the reports that were written since this snapshot. */
  List<Path> writtenSince() throws IOException {
    return in(directory).files().entrySet().stream()
        .filter(now -> !now.getValue().equals(files.get(now.getKey())))
        .map(Map.Entry::getKey)
        .toList();
  }
}
