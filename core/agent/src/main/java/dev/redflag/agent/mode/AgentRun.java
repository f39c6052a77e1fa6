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
import dev.redflag.analysis.suppress.SuppressionException;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.happensbefore.HiddenState;
import dev.redflag.instrument.config.Coverage;
import dev.redflag.report.session.SessionFile;
import dev.redflag.runtime.race.RaceSink;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.race.Values;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The start-up sequence that all modes share. */
@NullMarked
public final class AgentRun {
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
        new Guarded(report).run(); // Otherwise the launcher takes this JVM for a killed one.
      }
      throw e;
    }
    AttachMark.set();
    if (options.verbose()) {
      StandardError.say("attached with " + options + ".");
    }
    return report;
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
