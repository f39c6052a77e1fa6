package dev.redflag.cli.launch;

import dev.redflag.agent.options.UserCache;
import dev.redflag.analysis.run.Run;
import dev.redflag.report.json.JsonReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Keeps the results of the user's latest commands, so that {@code explain} can find their ids. */
@NullMarked
public record RecentReports(@Nullable Path cache) {
  private static final int KEPT = 20;

  /** Returns the reports in the directory that the environment or the platform chooses. */
  public static RecentReports ofUser() {
    String chosen = System.getProperty("redflag.cacheDir", System.getenv("REDFLAG_CACHE_DIR"));
    try {
      return new RecentReports((chosen == null || chosen.isBlank()) ? null : Path.of(chosen));
    } catch (InvalidPathException e) {
      return new RecentReports(null);
    }
  }

  /** Saves a run that has results, and deletes the oldest reports. A failure is ignored. */
  public void save(Run run) {
    if (run.results().isEmpty()) {
      return;
    }
    try {
      Path directory = Files.createDirectories(UserCache.resolve(cache, "reports"));
      if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
      }
      String name = "run-" + System.currentTimeMillis() + "-" + ProcessHandle.current().pid();
      JsonReport.write(run, directory.resolve(name + ".json"));
      for (Path old : newestFirst().stream().skip(KEPT).toList()) {
        Files.deleteIfExists(old);
      }
    } catch (IOException e) {
      // The run's outcome does not depend on the copy, and explain says how to name a file.
    }
  }

  /** Returns the saved reports; none if the directory cannot be read. */
  public List<Path> newestFirst() {
    try (Stream<Path> files = Files.list(UserCache.resolve(cache, "reports"))) {
      return files
          .filter(file -> file.getFileName().toString().matches("run-\\d+-\\d+\\.json"))
          .sorted(Comparator.reverseOrder())
          .toList();
    } catch (IOException e) {
      return List.of();
    }
  }
}
