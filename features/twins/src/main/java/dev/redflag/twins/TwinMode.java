package dev.redflag.twins;

import dev.redflag.agent.context.ClassRoles;
import dev.redflag.agent.lifecycle.Debugger;
import dev.redflag.agent.lifecycle.JvmEnd;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.IdleOptions;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.tests.TestFailures;
import dev.redflag.agent.transform.Feature;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Twinning;
import dev.redflag.instrument.classfile.CodeOrigin;
import dev.redflag.instrument.config.NamePattern;
import dev.redflag.instrument.pipeline.ReceivedClass;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.mode.twins.TwinSites;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.site.ExcusedSites;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.text.Excerpt;
import dev.redflag.twins.roots.SettingSites;
import dev.redflag.twins.round.CodeEvents;
import dev.redflag.twins.round.Rehearsing;
import dev.redflag.twins.round.Rounds;
import dev.redflag.twins.round.TwinLog;
import dev.redflag.twins.shared.CodeRoles;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.redflag.TwinHook;
import java.security.ProtectionDomain;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/**
 * Sets up twins. Without the option, it only waits for the annotation {@code @Twins} to be loaded,
 * and instruments the project before the first test that has it.
 */
public final class TwinMode implements ClassFileTransformer, Feature {
  private static final String MARK = "dev/redflag/junit/Twins";

  private final Options options;
  private final ClassRoles classes;
  private final NamePattern threadSafe;
  private final Instrumentation instrumentation;
  private final boolean scheduled;

  private final TestFailures tests;
  private volatile @Nullable Parts parts;
  private volatile @Nullable TwinPass pass;
  private volatile boolean hasSeenMark;

  private record Parts(CodeRoles roles, TwinLog log, Rounds rounds, TwinSelection selection) {}

  /** Creates the mode, given whether this JVM runs the schedules of an exploration. */
  public TwinMode(
      Options options,
      ClassRoles classes,
      NamePattern threadSafe,
      Instrumentation instrumentation,
      boolean scheduled,
      TestFailures tests) {
    this.tests = tests;

    this.options = options;
    this.classes = classes;
    this.threadSafe = threadSafe;
    this.instrumentation = instrumentation;
    this.scheduled = scheduled;
  }

  @Override
  public void start() {
    if (options.twins().all()) {
      instrument();
      JvmEnd.beforeReport(this::checkRun);
    } else if (!scheduled && !options.twins().rows() && !options.twins().notTwinned().isEmpty()) {
      JvmEnd.beforeReport(
          () -> {
            if (summary() == null) {
              IdleOptions.add(
                  Option.NOT_TWINNED, "no test was to run as twins. Add the option twins");
            }
          });
    }
    instrumentation.addTransformer(this, true);
  }

  /** Returns the results so far, or null if no test was to run as twins. */
  public @Nullable Twinning summary() {
    Parts known = parts;
    return (known == null || scheduled) ? null : known.log.summary();
  }

  /** Returns what runs tests as twins, or null while no test can ask for that. */
  public @Nullable TwinSelection selection() {
    Parts known = (parts == null && hasSeenMark) ? assemble() : parts;
    return known == null ? null : known.selection;
  }

  private synchronized Parts assemble() {
    ThreadState t = Threads.current();
    boolean outer = t.enterRuntime();
    try {
      Parts known = parts;
      if (known == null) {
        CodeRoles roles = new CodeRoles(threadSafe);
        TwinLog log = new TwinLog(options.twins().all(), options.verbose(), tests::observer);
        Rounds rounds =
            new Rounds(
                roles,
                log,
                () -> CodeOrigin.loadedClasses(instrumentation),
                !scheduled && !Debugger.isPresent());
        TwinSelection selection =
            new TwinSelection(
                options.twins(), log, rounds, classes, this::instrument, tests::observer);
        known = new Parts(roles, log, rounds, selection);
        parts = known;
      }
      return known;
    } finally {
      t.inRuntime = outer;
    }
  }

  /** Instruments the project and Mockito from the start, for a feature that builds on twins. */
  public Rounds instrumentNow() {
    instrument(false);
    return assemble().rounds;
  }

  private void instrument() {
    instrument(!options.twins().all());
  }

  private synchronized void instrument(boolean hasLoadedClasses) {
    if (pass != null) {
      return;
    }
    Parts known = assemble();
    Memory.U.ensureClassInitialized(TwinSites.class);
    // Loads the JDK's classes for reading resources, which no transformer would see inside this
    // one.
    known
        .roles
        .readerOf(ClassLoader.getSystemClassLoader())
        .canRead(Type.getInternalName(Memory.class));

    Races.screen(known.rounds);
    TwinHook.install(new CodeEvents(known.rounds));
    SettingSites settings = new SettingSites(known.roles);
    ExcusedSites.add(settings);
    TwinPass created =
        new TwinPass(known.roles, classes, threadSafe, !scheduled, settings, known.log);
    pass = created;
    if (hasLoadedClasses) {
      created.applyToLoaded(instrumentation);
    }
  }

  /** Opens a framework's module to the agent. */
  public void open(Module module) {
    Module agent = TwinMode.class.getModule();
    if (module.isNamed()
        && module.getClassLoader() != null
        && !module.getPackages().stream().allMatch(name -> module.isOpen(name, agent))) {
      Map<String, Set<Module>> opens =
          module.getPackages().stream()
              .collect(Collectors.toMap(name -> name, name -> Set.of(agent)));
      instrumentation.redefineModule(module, Set.of(), Map.of(), opens, Set.of(), Map.of());
    }
  }

  private void checkRun() {
    Twinning result = summary();
    Rehearsing rehearsing = assemble().rounds.rehearsing();
    boolean isRehearsedInstead = rehearsing != null && rehearsing.hasRehearsed();
    if ((result == null || result.twinned() == 0) && !isRehearsedInstead) {
      RunNotices.nothingChecked(
          "no test ran as twins. The option twins needs tests of JUnit or TestNG that are not excluded, and that can run twice at once.");
    } else if (!assemble().roles.hasMainCode()) {
      RunNotices.nothingChecked(
          "the twins ran no main code. If the project's classes are in a jar, name it in the option project-code.");
    }
    for (String pattern : threadSafe.unmatched()) {
      RunNotices.add(
          Notice.Kind.UNUSED,
          "the pattern "
              + Excerpt.quoted(pattern)
              + " of option 'thread-safe' matched no class outside the JDK.");
    }
  }

  /** Watches classes load. It changes none. */
  @Override
  public byte @Nullable [] transform(
      Module module,
      @Nullable ClassLoader loader,
      @Nullable String name,
      @Nullable Class<?> redefined,
      @Nullable ProtectionDomain domain,
      byte[] bytes) {
    Parts known = parts;
    if (known != null) {
      known.rounds.onClassLoad();
    }
    if (pass == null && MARK.equals(name)) {
      hasSeenMark = true;
    }
    return null;
  }

  @Override
  public void requestHooks(Definition definition, ReceivedClass received) {
    TwinPass active = pass;
    if (active != null) {
      active.requestHooks(definition, received);
    }
  }

  @Override
  public void reportFailure(String className, Throwable error) {
    if (pass == null) {
      return;
    }
    if (error instanceof IllegalArgumentException || error instanceof IllegalStateException) {
      RunNotices.add(
          Notice.Kind.WARNING,
          "twins are not kept in step in "
              + className
              + " ("
              + error.getMessage()
              + "), so a race there may be missed.");
    } else {
      Faults.caught(className, error);
    }
  }
}
