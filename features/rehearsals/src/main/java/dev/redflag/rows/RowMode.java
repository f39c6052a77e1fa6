package dev.redflag.rows;

import dev.redflag.agent.lifecycle.JvmEnd;
import dev.redflag.agent.mode.RunContext;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.RehearsalLog;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.transform.Feature;
import dev.redflag.analysis.run.Notice;
import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.instrument.pipeline.ReceivedClass;
import dev.redflag.rows.instrument.JdbcWeaver;
import dev.redflag.rows.instrument.MemoryWeaver;
import dev.redflag.rows.instrument.ServiceCallWeaver;
import dev.redflag.rows.jdbc.DatabaseHosts;
import dev.redflag.rows.jdbc.JdbcGate;
import dev.redflag.runtime.mode.twins.TwinSites;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.race.Races;
import dev.redflag.twins.TwinMode;
import dev.redflag.twins.round.Rounds;
import dev.redflag.twins.shared.CodeRoles;
import dev.redflag.twins.shared.Hidden;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.redflag.RowHook;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Sets up the option {@code rows}, and requests the hooks of tests and of JDBC classes. */
public final class RowMode implements Feature {
  private final CodeRoles roles;
  private final JdbcWeaver jdbc = new JdbcWeaver();
  private final UnsupportedStacks stacks = new UnsupportedStacks();
  private final Set<String> jdbcClasses = ConcurrentHashMap.newKeySet();
  private final Set<String> threadLocalOwners = ConcurrentHashMap.newKeySet();
  private final RehearsalLog log;

  /** Starts the mode. Call this before the detector's transformer is added. */
  public RowMode(Options options, TwinMode twins, RunContext context) {
    Rounds rounds = twins.instrumentNow();
    this.roles = rounds.roles();
    this.log = context.rehearsals();
    RehearsedThreads threads = new RehearsedThreads(rounds);
    UncomparedWriters writers = new UncomparedWriters(roles, log, context.tests());
    Aftereffects aftereffects = new Aftereffects();
    JdbcGate gate =
        new JdbcGate(
            new DatabaseHosts(options.twins().allowedHosts()),
            threads,
            table ->
                Hidden.run(
                    () -> {
                      writers.onWrite();
                      aftereffects.onInsert(table);
                    }));
    Rehearser rehearser =
        new Rehearser(
            options,
            new RehearsedCall.Setting(
                rounds,
                threads,
                gate,
                new SchemaScripts(Path.of("")),
                threadLocalOwners,
                options.values()),
            stacks,
            log,
            writers,
            aftereffects,
            context.tests());
    log.begin();
    rounds.setRehearsing(rehearser);
    Races.screen(threads);
    RowHook.install(rehearser);
    JvmEnd.beforeReport(() -> checkRun(rehearser));
  }

  /** Lets each call site report its first call in the test that starts. */
  public static void onTestStart() {
    TwinSites.openAll();
  }

  private void checkRun(Rehearser rehearser) {
    boolean hasCoveredWriter = rehearser.attempts.hasCoveredWriter();
    String none = "no writing method was " + (rehearser.hasRehearsed() ? "checked" : "rehearsed");
    String gap = stacks.gap();
    if (!hasCoveredWriter && gap == null && log.hasUnrehearsedMethod()) {
      RunNotices.nothingChecked(
          none + ". The summary names the methods that wrote, with the reasons.");
    } else if (!hasCoveredWriter) {
      RunNotices.nothingChecked(
          none
              + (gap == null ? "" : ", because " + gap)
              + ". The option rows needs a test that calls a service, a controller or a resource, which then writes to a database through JDBC.");
    }
    if (gap != null) {
      RunNotices.add(Notice.Kind.WARNING, "races on rows may be missed, because " + gap + ".");
    }
  }

  @Override
  public void requestHooks(Definition definition, ReceivedClass received) {
    String name = definition.className();
    stacks.onClassLoad(received.reader.getInterfaces());
    if (ServiceCallWeaver.invokesHandlers(name)) {
      ServiceCallWeaver.weaveInvoker(name, received);
    } else if (MemoryWeaver.fillsCaches(name)) {
      MemoryWeaver.weaveLibrary(name, received);
    } else if (roles.isMain(name) || roles.isTest(name)) {
      weaveProject(definition, received);
    }
    // A data source of the project passes its calls on to a library. A driver may be in any place.
    boolean isLibrary = !roles.isMain(name) && !roles.isTest(name);
    if (JdbcWeaver.mayConcern(name, definition.bytes())) {
      jdbcClasses.add(name);
      ClassFiles files = new ClassFiles.OfLoader(definition.loader());
      if (jdbc.concerns(received.reader, files, isLibrary)) {
        jdbc.weave(received, files);
      } else {
        jdbcClasses.remove(name);
      }
    }
  }

  private void weaveProject(Definition definition, ReceivedClass received) {
    String name = definition.className();
    if (new String(definition.bytes(), StandardCharsets.ISO_8859_1).contains("ThreadLocal")) {
      threadLocalOwners.add(name);
    }
    if (roles.isTest(name)) {
      for (String method : ServiceCallWeaver.weaveTest(received)) {
        RunNotices.add(
            Notice.Kind.WARNING,
            "the calls in " + name + '.' + method + " are not rehearsed, because it is too large.");
      }
    } else {
      for (String method : MemoryWeaver.weaveMain(received)) {
        RunNotices.add(
            Notice.Kind.WARNING,
            "rehearsals cannot undo what %s.%s keeps in memory, because it is too large."
                .formatted(name, method));
      }
    }
  }

  @Override
  public void reportFailure(String className, Throwable error) {
    if (jdbcClasses.contains(className)) {
      stacks.onUninstrumented(className);
    } else if (roles.isTest(className)
        || ServiceCallWeaver.invokesHandlers(className)
        || MemoryWeaver.fillsCaches(className)) {
      Faults.caught(className, error);
    }
  }
}
