package dev.redflag.deep.agent;

import dev.redflag.agent.output.RunNotices;
import dev.redflag.analysis.file.Directories;
import dev.redflag.analysis.run.Notice;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The file in which one JVM logs its tests. Each line has a kind, a subject and a value, separated
 * by tabs. It is written at once, so that it survives a kill.
 */
public final class TestLog {
  private static final String PREFIX = "deep-";

  /** What a line says about its subject. */
  public enum Kind {
    /** The test has passed, in this many milliseconds. */
    PASSED,
    FAILED,
    /** The test has skipped itself. */
    ABORTED,
    /** The test has used a second thread. */
    CONCURRENT,
    /** The test, or the set-up of the class, wrote to this host. */
    HOST,
    /** The test, or the set-up of the class, started this program. */
    PROCESS,
    /**
     * The tests of the class have entered the methods with these {@linkplain MethodMarks marks}.
     */
    ENTERED,
    /** The directory or jar holds main code of the project. */
    CODE,
    /** The test was still running at the end of the plan. */
    STOPPED
  }

  /** One line of a log. */
  public record Line(Kind kind, String subject, String value) {}

  private final Path file;

  TestLog(Path directory) {
    file = directory.resolve(PREFIX + ProcessHandle.current().pid() + ".txt");
  }

  synchronized void add(Kind kind, String subject, String value) {
    String line = kind.name() + '\t' + subject + '\t' + value.replaceAll("\\p{Cntrl}", " ") + '\n';
    // A channel would be closed by the interrupt of a test's thread.
    try (OutputStream out = new FileOutputStream(file.toFile(), true)) {
      out.write(line.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      RunNotices.add(Notice.Kind.INCOMPLETE, "a JVM could not log its tests (" + e + ").");
    }
  }

  /** Reads the complete lines of all logs in a directory. */
  public static List<Line> readAll(Path directory) throws IOException {
    List<Line> lines = new ArrayList<>();
    for (Path file : Directories.list(directory, PREFIX + "*.txt")) {
      String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
      for (String line : text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
        String[] parts = line.split("\t", 3);
        lines.add(new Line(Kind.valueOf(parts[0]), parts[1], parts[2]));
      }
    }
    return lines;
  }
}
