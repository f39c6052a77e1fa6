package dev.redflag.report.session;

import dev.redflag.analysis.file.Directories;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Findings;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Tool;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.report.json.JsonInput;
import dev.redflag.text.Plural;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** A session's folder as its launcher sees it. */
public final class SessionFolder implements AutoCloseable {
  /** A file of this name asks the JVMs for what costs most. */
  static final String COSTS_WANTED = "costs";

  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");

  private final Path folder;

  private SessionFolder(Path folder) {
    this.folder = folder;
  }

  /**
   * What the JVMs of a session left.
   *
   * @param attached number of JVMs that were attached to
   * @param silent number of those that left no findings: they were killed or run on
   * @param runs what the others found
   * @param unwritten number of JVMs that failed to write their findings
   * @param killed number of test JVMs that did not end normally
   * @param died number of other JVMs that are gone without a final report, unless a test started
   *     them
   * @param unreported the races that a JVM captured but had no time to report
   * @param failedStarts for each JVM in which the agent could not start, the reason as a clause
   */
  public record Outcome(
      int attached,
      int silent,
      List<Run> runs,
      int unwritten,
      int killed,
      int died,
      List<Finding> unreported,
      List<String> failedStarts) {
    /** Returns this outcome with suppressions applied to the races that no JVM reported. */
    public Outcome suppressing(Suppressions suppressions) {
      List<Finding> applied = unreported.stream().map(suppressions::apply).toList();
      return new Outcome(attached, silent, runs, unwritten, killed, died, applied, failedStarts);
    }

    /** Merges the runs, and adds notices about the JVMs whose findings are missing. */
    public Run merged(Tool ofNone) {
      List<Run> all = new ArrayList<>(runs);
      if (silent > killed + died) {
        String text =
            Plural.of(silent - killed - died, "JVM")
                + " left no final report (killed by a test, or still running).";
        all.add(new Run(ofNone, List.of(), Coverage.NONE).withNotice(Notice.Kind.WARNING, text));
      }
      if (!unreported.isEmpty()) {
        String text =
            "a JVM ended before it had reported "
                + Plural.of(unreported.size(), "race")
                + ". Such a race is listed without its tests, and counts as the project's.";
        all.add(new Run(ofNone, unreported, Coverage.NONE).withNotice(Notice.Kind.WARNING, text));
      }
      Run run = Run.merge(all, ofNone);
      for (String reason : new TreeSet<>(failedStarts)) {
        run =
            run.withNotice(
                Notice.Kind.INCOMPLETE, "the agent could not start in a JVM: " + reason + ".");
      }
      if (killed > 0) {
        run =
            run.withNotice(
                Notice.Kind.INCOMPLETE,
                Plural.of(killed, "test JVM")
                    + " timed out, crashed or was killed, so the remaining tests were not checked."
                    + " The agent slows tests down; raise the timeout if there is one.");
      }
      if (died > 0) {
        run =
            run.withNotice(
                Notice.Kind.INCOMPLETE,
                Plural.of(died, "JVM")
                    + " crashed or was killed, so the rest of the program was not checked.");
      }
      return unwritten == 0
          ? run
          : run.withNotice(
              Notice.Kind.INCOMPLETE,
              Plural.of(unwritten, "JVM")
                  + " failed to write the findings. Check the JVM's standard error"
                  + " for the cause, such as a full disk.");
    }
  }

  /**
   * A JVM that was attached to.
   *
   * @param pid its process id
   * @param version its Java version
   * @param command its main class or jar with the arguments; empty where it ran none
   */
  public record Jvm(String pid, String version, String command) {}

  /** Makes the folder of a new session, which none but this user can read. */
  public static SessionFolder create() throws IOException {
    return new SessionFolder(Files.createTempDirectory("redflag-"));
  }

  /** Opens an existing directory, which the caller does not have to close. */
  public static SessionFolder at(Path folder) {
    return new SessionFolder(folder);
  }

  /** The folder. */
  public Path path() {
    return folder;
  }

  /** The JVMs that were attached to, in no order. */
  public List<Jvm> jvms() throws IOException {
    List<Jvm> jvms = new ArrayList<>();
    for (Path mark : Directories.list(folder, SessionFile.PREFIX + "*" + SessionFile.ATTACHED)) {
      List<String> lines = Files.readAllLines(mark);
      if (lines.size() == 3) { // else it is being written
        jvms.add(new Jvm(lines.get(0), lines.get(1), lines.get(2)));
      }
    }
    return jvms;
  }

  /** Reads what the JVMs left; an {@link IOException} says which file is damaged. */
  public Outcome outcome() throws IOException {
    List<Run> runs = new ArrayList<>();
    List<Finding> captured = new ArrayList<>();
    int attached = 0;
    int unwritten = 0;
    int killed = 0;
    int died = 0;
    for (Path mark : Directories.list(folder, SessionFile.PREFIX + "*" + SessionFile.ATTACHED)) {
      attached++;
      String name = mark.getFileName().toString();
      String jvm = name.substring(0, name.length() - SessionFile.ATTACHED.length());
      Path findings = folder.resolve(jvm + SessionFile.FINDINGS);
      String pid = jvm.split("-", -1)[1];
      // Asked first, because the JVM may end normally at any moment. A dead process keeps its id
      // until its parent collects it, but it has no command.
      boolean isGone =
          ProcessHandle.of(Long.parseLong(pid))
              .flatMap(process -> process.info().command())
              .isEmpty();
      boolean isWriting = Files.exists(folder.resolve(jvm + SessionFile.WRITING));
      unwritten += isWriting ? 1 : 0;
      if (!Files.exists(folder.resolve(jvm + SessionFile.ENDED))) {
        if (TestJvmMark.exists(folder, pid)) {
          killed++;
        } else if (isGone && !isWriting && !TestJvmMark.isOfChild(folder, pid)) {
          died++;
        }
      }
      // Read first: a running JVM empties these files after it has written its findings.
      captured.addAll(CapturedRaces.read(folder.resolve(jvm + SessionFile.CAPTURED)));
      List<Finding> appended = AppendedFindings.read(folder.resolve(jvm + SessionFile.APPENDED));
      if (Files.isRegularFile(findings)) {
        runs.add(AppendedFindings.addTo(JsonInput.read(findings), appended));
      }
    }
    PrintedMarks.applyTo(runs, folder);
    Set<String> reported = new HashSet<>();
    runs.forEach(run -> run.findings().forEach(finding -> reported.add(finding.id())));
    captured.removeIf(finding -> reported.contains(finding.id()));
    List<Finding> unreported = captured.isEmpty() ? List.of() : Findings.merge(captured);
    List<String> failed = failedStarts();
    int jvms = attached == 0 ? failed.size() : attached; // One that fails late has both marks.
    return new Outcome(
        jvms, attached - runs.size(), runs, unwritten, killed, died, unreported, failed);
  }

  /** Reads the files of {@code FailedStart}, which hold a reason, a command and a class path. */
  private List<String> failedStarts() throws IOException {
    List<String> reasons = new ArrayList<>();
    for (Path mark : Directories.list(folder, SessionFile.PREFIX + "*.failed")) {
      String[] parts = Files.readString(mark).split("\0", -1);
      if (parts.length != 3) {
        reasons.add("see its standard error");
      } else if (!BuildTools.runsNoProgram(parts[1], parts[2])) {
        reasons.add(parts[0]);
      }
    }
    return reasons;
  }

  /** Asks the JVMs that are attached to from now on to record what costs most. */
  public void wantCosts() throws IOException {
    Files.createFile(folder.resolve(COSTS_WANTED));
  }

  /** The recordings of what costs most that the JVMs left, in no order. */
  public List<Path> costs() throws IOException {
    return Directories.list(folder, SessionFile.PREFIX + "*" + SessionFile.COSTS);
  }

  /** The counters that the JVMs handed over, added up; those that are no numbers are left out. */
  public Map<String, Long> counters() throws IOException {
    Map<String, Long> sums = new HashMap<>();
    for (Path file : Directories.list(folder, SessionFile.PREFIX + "*" + SessionFile.COUNTERS)) {
      for (String line : Files.readAllLines(file)) {
        int tab = line.indexOf('\t');
        if (tab > 0 && NUMBER.matcher(line.substring(tab + 1)).matches()) {
          sums.merge(line.substring(0, tab), Long.valueOf(line.substring(tab + 1)), Long::sum);
        }
      }
    }
    return sums;
  }

  /** Deletes the folder. JVMs that run on find it gone. */
  @Override
  public void close() throws IOException {
    boolean empty = true;
    for (Path file : Directories.list(folder, "*")) {
      if (file.toString().endsWith(SessionFile.CAPTURED)) {
        empty &= file.toFile().delete(); // Windows refuses while its JVM is running.
      } else {
        Files.deleteIfExists(file);
      }
    }
    if (empty) {
      Files.deleteIfExists(folder);
    }
  }
}
