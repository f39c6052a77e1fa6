package dev.redflag.agent.output;

import dev.redflag.agent.context.FindingContexts;
import dev.redflag.agent.options.Options;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Sharing;
import dev.redflag.analysis.run.Tool;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.happensbefore.HiddenState;
import dev.redflag.instrument.config.Coverage;
import dev.redflag.report.Version;
import dev.redflag.report.json.JsonReport;
import dev.redflag.report.session.SessionFile;
import dev.redflag.report.text.ResultText;
import dev.redflag.report.text.RunText;
import dev.redflag.report.text.UseReport;
import dev.redflag.runtime.detector.Detectors;
import dev.redflag.runtime.detector.RuntimeStatistics;
import dev.redflag.runtime.race.Faults;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.nio.file.Path;
import java.util.List;

/**
 * The report of this JVM: the summary line, the JSON file, the counters. Made once, at the JVM's
 * end or where the first finding ends it; the session's file is also written as findings come,
 * since a JVM that is killed makes no report.
 */
public final class EndReport implements Runnable {
  private final Options options;
  private final Suppressions suppressions;
  private final HiddenState hidden;
  private final Coverage coverage;
  private final Instrumentation instrumentation;
  private final SessionFile session;
  private final TraceOutput recording;
  private final SessionJournal journal;
  private final JvmFindings findings;
  private final ExplorationLog explorations;
  private final RehearsalLog rehearsals;
  private boolean made;

  /**
   * Makes the report of a run that has begun.
   *
   * @param hidden state of compilers and tools, not watched
   * @param session where {@code redflag run} looks for it, or null
   * @param recording what ends with the run, or null
   * @param journal the session file, which ends with the run, or null
   */
  public EndReport(
      Options options,
      Suppressions suppressions,
      HiddenState hidden,
      Coverage coverage,
      Instrumentation instrumentation,
      SessionFile session,
      TraceOutput recording,
      SessionJournal journal) {
    this.options = options;
    this.suppressions = suppressions;
    this.hidden = hidden;
    this.coverage = coverage;
    this.instrumentation = instrumentation;
    this.session = session;
    this.recording = recording;
    this.journal = journal;
    this.findings =
        new JvmFindings(new FindingContexts(instrumentation, options.reporting()), suppressions);
    this.explorations = new ExplorationLog(findings, this::present, this::saveSession);
    this.rehearsals = new RehearsalLog(suppressions, this::saveRehearsals);
  }

  /** Returns the results of rehearsals that this report includes. */
  public RehearsalLog rehearsals() {
    return rehearsals;
  }

  private synchronized void saveRehearsals() {
    saveSession();
    if (journal != null && !made) {
      journal.save(run(false));
    }
  }

  /** Returns the results of exploration that this report includes. */
  public ExplorationLog explorations() {
    return explorations;
  }

  /** Returns the findings that this report is made of. */
  public JvmFindings findings() {
    return findings;
  }

  /** Writes what is known so far for {@code redflag run}, where this JVM is one of its. */
  public synchronized void writeSession(Finding latest) {
    try {
      if (session != null && !made) {
        session.add(latest, () -> run(findings.added(), false));
      }
    } catch (IOException e) {
      StandardError.say("cannot write the findings for redflag run (" + e + ").");
    }
  }

  /** Writes the whole report so far, and asks the launcher or the plugin to write its own. */
  private synchronized void saveSession() {
    if (made) {
      return;
    } else if (session != null && writeSession(run(false))) {
      session.requestInterimReport();
    } else if (options.json() != null) {
      write(
          run(false),
          Path.of(options.json().replace("%p", Long.toString(ProcessHandle.current().pid()))));
    }
  }

  /** Records that the JVM is being halted with an error status, as after a timeout. */
  public void markAborted() {
    if (session != null) {
      session.markAborted();
    }
  }

  /** Whether the session took it. */
  private boolean writeSession(Run run) {
    try {
      return session.write(run);
    } catch (IOException e) {
      StandardError.say("cannot write the findings for redflag run (" + e + ").");
      return false;
    }
  }

  /** What is known so far; the run goes on. */
  public synchronized Run present() {
    return run(true);
  }

  private void writeCounters() {
    try {
      session.writeCounters(RuntimeStatistics.pairs());
    } catch (IOException e) {
      StandardError.say("cannot write the counters for redflag run (" + e + ").");
    }
  }

  /** Writes what is known so far as JSON; the run goes on. */
  public synchronized void dump(Path file) {
    write(run(true), file);
  }

  @Override
  public synchronized void run() {
    if (made) {
      return;
    }
    made = true;
    if (session != null) {
      session.beginWriting();
    }
    if (recording != null) {
      recording.end(options.verbose());
    }
    Run run = run(true);
    if (journal != null) {
      journal.end(run);
    }
    boolean launcherTells = session != null && writeSession(run);
    if (session != null && options.chase() != null) {
      writeCounters();
    }
    if (session == null) {
      StandardError.write(UseReport.text(suppressions.uses(run), options.verbose()));
    }
    RunText text = new RunText(run, options.reporting().policy());
    if (!launcherTells
            && (!run.findings().isEmpty() || run.exploration() != null || run.rehearsals() != null)
        || options.verbose()) {
      StandardError.write(
          (launcherTells ? "" : ResultText.blocks(run.openRowRaces()))
              + (text.groupsFindings() ? text.list() : "")
              + text.ending(MainClass.name()));
    } else if (!launcherTells) {
      StandardError.write(text.notices());
    }
    if (session == null && options.json() != null) {
      String pid = Long.toString(ProcessHandle.current().pid());
      write(run, Path.of(options.json().replace("%p", pid)));
    }
    if (options.stats()) {
      StandardError.write(Statistics.text());
    }
    faults();
  }

  /** What makes the findings of this JVM. */
  public static Tool tool() {
    return new Tool(
        Version.text(), Detectors.installed().name(), System.getProperty("java.vm.version"));
  }

  private Run run(boolean whole) {
    return run(findings.all(), whole);
  }

  private Run run(List<Finding> all, boolean whole) {
    Sharing sharing = whole ? CoverageReport.sharing().withRaces(all) : null;
    return explorations.addTo(
        new Run(
                tool(),
                all,
                CoverageReport.of(coverage, suppressions, hidden, whole ? instrumentation : null)
                    .withSharing(sharing),
                RunHealth.notices(options, coverage))
            .withRehearsals(rehearsals.summary()));
  }

  private static void write(Run run, Path file) {
    try {
      JsonReport.write(run, file);
    } catch (IOException e) {
      StandardError.say("cannot write the findings to '" + file + "' (" + e.getMessage() + ").");
    }
  }

  private void faults() {
    if (Faults.count() > 0 && options.verbose()) {
      StringBuilder trace = new StringBuilder(Faults.first() + "\n");
      for (StackTraceElement frame : Faults.first().getStackTrace()) {
        trace.append("    at ").append(frame).append('\n');
      }
      StandardError.write(trace.toString());
    }
  }
}
