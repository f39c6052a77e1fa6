package dev.redflag.report.session;

import dev.redflag.analysis.finding.Printable;
import dev.redflag.analysis.run.Run;
import dev.redflag.report.json.JsonReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A JVM's place in a session's folder: a file that names it from the moment that it is attached to,
 * and its findings as soon as there are any, at the latest when it ends.
 */
public final class SessionFile {
  static final String PREFIX = "jvm-";
  static final String ATTACHED = ".attached";
  static final String FINDINGS = ".json";
  static final String COUNTERS = ".counters";
  static final String COSTS = ".jfr";
  static final String WRITING = ".writing";
  static final String CAPTURED = ".captured";
  static final String ENDED = ".ended";

  private final Path folder;
  private final String name;
  private volatile boolean ending;
  private volatile boolean aborted;

  private SessionFile(Path folder, String name) {
    this.folder = folder;
    this.name = name;
  }

  /** Enters this JVM into the session. */
  public static SessionFile enter(Path folder) throws IOException {
    long pid = ProcessHandle.current().pid();
    String name = PREFIX + pid + "-" + Long.toHexString(System.nanoTime());
    String jvm = pid + "\n" + System.getProperty("java.version") + "\n" + command() + "\n";
    Files.writeString(
        folder.resolve(name + ATTACHED), Printable.wellFormed(jvm), StandardOpenOption.CREATE_NEW);
    TestJvmMark.leaveIfRunner(folder, command());
    return new SessionFile(folder, name);
  }

  /** What the JVM runs, in one line. */
  private static String command() {
    return System.getProperty("sun.java.command", "").replace('\n', ' ').replace('\r', ' ');
  }

  /**
   * Where this JVM is to leave a recording of the Flight Recorder that tells what costs most; null
   * where the launcher does not want one.
   */
  public Path costs() {
    return Files.exists(folder.resolve(SessionFolder.COSTS_WANTED))
        ? folder.resolve(name + COSTS)
        : null;
  }

  /** Creates the file for the races that this JVM has captured but not yet reported. */
  public CapturedRaces captured() throws IOException {
    return new CapturedRaces(folder.resolve(name + CAPTURED));
  }

  /**
   * Writes what was found so far over what was written before.
   *
   * @return false where the session is over and its folder gone
   */
  public boolean write(Run run) throws IOException {
    if (!Files.isDirectory(folder)) {
      return false;
    }
    markWriting();
    JsonReport.write(run, folder.resolve(name + FINDINGS));
    if (ending && !aborted) {
      Files.write(folder.resolve(name + ENDED), new byte[0]);
    }
    Files.deleteIfExists(folder.resolve(name + WRITING));
    return true;
  }

  /**
   * Announces the final report. It leaves a mark that the next successful {@link #write} removes.
   * If the mark stays, the launcher knows that findings may be missing.
   */
  public void beginWriting() {
    ending = true;
    markWriting();
  }

  /** Records that the JVM is halted with an error, as Surefire halts one that has timed out. */
  public void markAborted() {
    aborted = true;
  }

  private void markWriting() {
    try {
      Files.write(folder.resolve(name + WRITING), new byte[0]);
    } catch (IOException e) {
      // The directory is gone, or writing the findings fails too and is reported.
    }
  }

  /**
   * Writes the detector's counters, for a launcher that wants them.
   *
   * @param pairs a name, its value, and so on
   */
  public void writeCounters(String[] pairs) throws IOException {
    if (!Files.isDirectory(folder)) {
      return;
    }
    StringBuilder text = new StringBuilder();
    for (int i = 0; i + 1 < pairs.length; i += 2) {
      text.append(pairs[i]).append('\t').append(pairs[i + 1]).append('\n');
    }
    Files.writeString(folder.resolve(name + COUNTERS), text.toString());
  }
}
