package dev.redflag.report.session;

import dev.redflag.analysis.file.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The mark that a build tool's JVM leaves in the launcher's directory when it declines to be
 * checked. The name of the file holds all of it.
 *
 * @param started when the process started, in milliseconds since 1970, or 0 if that is not known
 */
@NullMarked
public record BuildToolMark(Role role, long pid, long started) {
  private static final String PREFIX = "tool-";

  /** What a build tool's JVM does. */
  public enum Role {
    /** It ends with the build. */
    CLIENT,
    /** It may outlive the build. */
    DAEMON
  }

  /** Leaves the mark of this JVM. */
  public static void leave(Path directory, Role role) throws IOException {
    ProcessHandle self = ProcessHandle.current();
    Files.write(
        directory.resolve(PREFIX + role + "-" + self.pid() + "-" + startOf(self)), new byte[0]);
  }

  /** Returns the marks in a directory. */
  public static List<BuildToolMark> readAll(Path directory) throws IOException {
    List<BuildToolMark> marks = new ArrayList<>();
    for (Path file : Directories.list(directory, PREFIX + "*")) {
      String[] parts = String.valueOf(file.getFileName()).split("-", -1);
      marks.add(
          new BuildToolMark(
              Role.valueOf(parts[1]), Long.parseLong(parts[2]), Long.parseLong(parts[3])));
    }
    return marks;
  }

  /** Returns the process if it still runs. Another process that has its id now is not returned. */
  public Optional<ProcessHandle> process() {
    long tolerance = 2_000; // each JVM derives start times from the boot time for itself
    return ProcessHandle.of(pid)
        .filter(process -> started != 0 && Math.abs(startOf(process) - started) <= tolerance);
  }

  private static long startOf(ProcessHandle process) {
    return process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
  }
}
