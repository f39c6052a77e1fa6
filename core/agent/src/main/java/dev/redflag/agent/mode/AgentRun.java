package dev.redflag.agent.mode;

import dev.redflag.agent.lifecycle.AttachMark;
import dev.redflag.agent.lifecycle.Debugger;
import dev.redflag.agent.lifecycle.Guarded;
import dev.redflag.agent.lifecycle.JvmEnd;
import dev.redflag.agent.lifecycle.OwnThread;
import dev.redflag.agent.lifecycle.Warnings;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.BackgroundReports;
import dev.redflag.agent.output.CostRecording;
import dev.redflag.agent.output.EndReport;
import dev.redflag.agent.output.FindingPrinter;
import dev.redflag.agent.output.Management;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.output.SessionJournal;
import dev.redflag.agent.output.StandardError;
import dev.redflag.agent.tests.TestFailures;
import dev.redflag.agent.transform.JvmHooks;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Tool;
import dev.redflag.analysis.suppress.SuppressionException;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.happensbefore.HiddenState;
import dev.redflag.instrument.config.Coverage;
import dev.redflag.report.Version;
import dev.redflag.report.session.SessionFile;
import dev.redflag.runtime.race.RaceSink;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.race.Values;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The start-up sequence that all modes share. */
@NullMarked
public final class AgentRun {
  /** Whether the launcher knows that the start has failed. Only the starting thread uses it. */
  private static boolean failureRecorded;

  private AgentRun() {}

  /** Starts a mode and arranges for the final report, which it returns. */
  public static EndReport start(AgentMode mode, Options options, Instrumentation instrumentation)
      throws IOException, OptionException, SuppressionException {
    Suppressions suppressions = Suppressions.read(options.suppressions());
    AgentMode.Installed installed = mode.install(suppressions, instrumentation);
    ThreadState t = Threads.current();
    boolean outer = t.enterRuntime();
    try {
      return startInstalled(
          installed, reportsInBackground(mode, options), options, instrumentation);
    } finally {
      t.inRuntime = outer;
    }
  }

  /** Returns true if an agent thread reports. A halt and a debugger must stop the racing thread. */
  public static boolean reportsInBackground(AgentMode mode, Options options) {
    return options.reporting().background()
        && mode.allowsBackgroundReports()
        && !options.haltOnRace()
        && !Debugger.isPresent();
  }

  private static EndReport startInstalled(
      AgentMode.Installed mode,
      boolean inBackground,
      Options options,
      Instrumentation instrumentation)
      throws IOException, OptionException {
    HiddenState hidden = HiddenState.ofRun();
    Coverage coverage =
        options.reporting().quiet()
            ? new Coverage()
            : new Coverage(new Warnings(options.verbose()));
    Values.leaveOut(!options.values());
    SessionJournal journal = openJournal(options);
    SessionFile session = options.launch() == null ? null : SessionFile.enter(options.launch());
    if (session != null && session.costs() != null) {
      CostRecording.begin(session.costs());
    }
    EndReport report =
        new EndReport(
            options,
            mode.suppressions(),
            hidden,
            coverage,
            instrumentation,
            session,
            mode.recording(),
            journal);
    TestFailures tests = new TestFailures(options, RunNotices::add, StandardError::say);
    try {
      FindingPrinter printer =
          new FindingPrinter(
              report.findings(),
              options.reporting(),
              journal,
              tests,
              afterFinding(options, report));
      RunContext context =
          new RunContext(
              hidden,
              coverage,
              tests,
              report.explorations(),
              report.rehearsals(),
              printer,
              new Contributions());
      BackgroundReports background = inBackground ? startBackground(printer, session) : null;
      Races.sink(background == null ? printer : background);
      if (options.mbean()) {
        registerMBean(report);
      }
      JvmHooks hooks = JvmHooks.register(instrumentation);
      Runnable finish = mode.starter().start(context);
      hooks.ensureApplied();
      JvmEnd.register(
          new Guarded(
              () -> {
                finish.run();
                if (background != null) {
                  background.finish();
                }
                tests.noteUnfinishedTest();
                report.run();
              }),
          report::markAborted);
    } catch (IOException | OptionException | RuntimeException | Error e) {
      if (session != null) {
        // The launcher already counts this JVM as checked, so it must not pass.
        RunNotices.add(Notice.Kind.INCOMPLETE, failedStart(e));
        new Guarded(report).run();
        failureRecorded = true;
      }
      throw e;
    }
    AttachMark.set();
    if (options.verbose()) {
      StandardError.say("attached with " + options + ".");
    }
    return report;
  }

  /**
   * Keeps a launcher from passing a run in which this JVM was not checked.
   *
   * @param launch the launcher's directory, if there is one
   */
  public static void recordFailedStart(@Nullable String launch, Throwable cause) {
    if (launch == null || failureRecorded) {
      return;
    }
    try {
      SessionFile session = SessionFile.enter(Path.of(launch));
      Tool tool = new Tool(Version.text(), "none", System.getProperty("java.vm.version"));
      session.beginWriting();
      session.write(
          new Run(tool, List.of(), dev.redflag.analysis.run.Coverage.NONE)
              .withNotice(Notice.Kind.INCOMPLETE, failedStart(cause)));
    } catch (IOException e) {
      // The launcher has ended, and the reason is printed already.
    }
  }

  private static String failedStart(Throwable cause) {
    boolean isExplained = cause instanceof OptionException || cause instanceof SuppressionException;
    return "the agent could not start in a JVM: "
        + (isExplained ? cause.getMessage() : cause)
        + ".";
  }

  private static BackgroundReports startBackground(RaceSink printer, @Nullable SessionFile session)
      throws IOException {
    BackgroundReports reports =
        new BackgroundReports(printer, session == null ? null : session.captured());
    reports.warmUp(Races.warmUp(Threads.current()));
    OwnThread.start("Redflag reporter", reports);
    return reports;
  }

  private static @Nullable SessionJournal openJournal(Options options) throws OptionException {
    if (options.session() == null) {
      return null;
    }
    try {
      return SessionJournal.begin(options.session(), options.launch(), EndReport.tool());
    } catch (IOException e) {
      throw new OptionException(
          "cannot write the session '" + options.session() + "' (" + e.getMessage() + ")");
    }
  }

  private static void registerMBean(EndReport report) throws OptionException {
    if (ModuleLayer.boot().findModule("java.management").isEmpty()) {
      throw new OptionException(
          "option 'mbean' needs the module java.management, which this JVM is without; drop it");
    }
    Management.begin(report::present);
  }

  private static Consumer<Finding> afterFinding(Options options, EndReport report) {
    return finding -> {
      if (options.haltOnRace() && options.reporting().policy().fails(finding)) {
        report.run();
        Runtime.getRuntime().halt(Options.RACE_FOUND);
      }
      report.writeSession(finding);
    };
  }
}
