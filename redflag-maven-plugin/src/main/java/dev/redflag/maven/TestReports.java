package dev.redflag.maven;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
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
      try (DirectoryStream<Path> reports =
          Files.newDirectoryStream(directory, "{TEST-*.xml,*.txt}")) {
        for (Path report : reports) {
          files.put(report, Files.getLastModifiedTime(report));
        }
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

  /** Returns true if one of these reports has a test that failed with a finding. */
  static boolean showFinding(List<Path> reports) throws IOException {
    for (Path report : reports) {
      if (report.toString().endsWith(".txt")
          && !report.toString().endsWith("-output.txt")
          && new String(Files.readAllBytes(report), StandardCharsets.ISO_8859_1)
              .contains("WARNING: DATA RACE")) {
        return true;
      }
    }
    return false;
  }
}
