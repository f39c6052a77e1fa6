package dev.redflag.report.session;

import dev.redflag.analysis.finding.Evidence;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Printable;
import dev.redflag.analysis.run.Run;
import dev.redflag.report.json.JsonReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Supplier;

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
  static final String APPENDED = ".appended";

  /** The whole report is rewritten when the number of findings has grown by this factor. */
  private static final int GROWTH = 8;

  private final Path folder;
  private final String name;
  private volatile boolean ending;
  private volatile boolean aborted;

  // Guarded by the caller of add.
  private AppendedFindings appended;
  private long added;
  private long nextWhole = 1;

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
    TestJvmMark.leaveAtStart(folder, command());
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
   * Saves a new finding, so that it survives a kill. Most findings are appended. The whole report,
   * which also has the counts and the notices, is written so rarely that the total cost is linear.
   * It is always written for a hang, after which the JVM is likely to be killed.
   *
   * @param report returns the report so far, which includes the finding
   */
  public void add(Finding finding, Supplier<Run> report) throws IOException {
    boolean due = ++added >= nextWhole;
    if (added > 1 && appended == null) {
      appended = new AppendedFindings(folder.resolve(name + APPENDED));
    }
    boolean saved = appended != null && appended.tryAppend(finding);
    if ((due || !saved || Evidence.of(finding).occurred()) && Files.isDirectory(folder)) {
      nextWhole = added * GROWTH;
      write(report.get());
    }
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
    if (ending) {
      folder.resolve(name + APPENDED).toFile().delete(); // If it stays, it adds nothing.
    }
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

  /** Asks the owner of the session to write its reports now; see {@link InterimReports}. */
  public void requestInterimReport() {
    InterimReports.request(folder);
  }

  /**
   * Records that the JVM is halted with an error. That is how Surefire ends a test JVM that has
   * timed out. Any other JVM has chosen its own end.
   */
  public void markAborted() {
    aborted = TestJvmMark.exists(folder, Long.toString(ProcessHandle.current().pid()));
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
