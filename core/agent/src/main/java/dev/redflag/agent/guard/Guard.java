package dev.redflag.agent.guard;

import dev.redflag.agent.lifecycle.JvmEnd;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.tests.TestExtension;
import dev.redflag.agent.tests.TestId;
import dev.redflag.agent.tests.TestObserver;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.file.OpenPorts;
import dev.redflag.analysis.run.Notice;
import dev.redflag.instrument.output.EffectPatches;
import dev.redflag.runtime.hook.OutputListener;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.thread.Work;
import dev.redflag.text.FirstNames;
import dev.redflag.text.Plural;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.instrument.Instrumentation;
import java.nio.file.Path;
import java.redflag.JvmHook;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Charges each {@link Effect} to its test, and refuses those of repetitions before they happen.
 *
 * <p>A whole JVM is a repetition in a step of {@code deep}, in a later run of a baseline, and under
 * the option {@code repeat}. In any other JVM, a feature marks its repetitions with {@link #begin}.
 * Safe for use by several threads. Callers of all methods but the hooks have the detector's hooks
 * off.
 */
public final class Guard implements TestObserver, OutputListener {
  /** One repetition of a test, or of one of its calls. */
  public final class Repetition implements AutoCloseable {
    private final String test;
    private final boolean replacesTest;
    private @Nullable Effect firstRefused;
    private volatile boolean hasStoppedInitializer;

    private Repetition(String test, boolean replacesTest) {
      this.test = test;
      this.replacesTest = replacesTest;
    }

    /** Returns the first effect that was refused during this repetition, if any. */
    public @Nullable Effect refused() {
      synchronized (Guard.this) {
        return firstRefused;
      }
    }

    /** Returns true if a class may be unusable, because its initializer was refused an effect. */
    public boolean hasStoppedInitializer() {
      return hasStoppedInitializer;
    }

    @Override
    public void close() {
      synchronized (Guard.this) {
        open.remove(this);
        repetitions.end(test);
      }
    }
  }

  private interface Call {
    @Nullable Effect effect(boolean isRepeated) throws IOException;
  }

  private final Options options;
  private final BuildRecord record;
  private final boolean isWatching;
  private final boolean isRepeatingJvm;

  /** The tests and classes that have had an effect in the first run of a baseline. */
  private final Set<String> unsafe;

  private final Consent consent = new Consent();
  private volatile @Nullable Effects effects;

  /** Guarded by this object, like all fields below. */
  private final Causes causes = new Causes();

  private final Repetitions repetitions = new Repetitions();
  private final List<Repetition> open = new ArrayList<>();

  /** By test or class, the effects that it has had. */
  private final Map<String, Set<Effect>> charged = new HashMap<>();

  /** By test or class, the first refused effect, which has kept it from running in full. */
  private final Map<String, Effect> stopped = new TreeMap<>();

  /** The effects between two tests, of which either class may be the cause. */
  private final Set<Effect> unclaimed = new HashSet<>();

  /** The running tests and set-up methods, as opposed to containers. */
  private final Set<TestCase> methods = new HashSet<>();

  /** The first server of the user that a JDBC driver has reached. */
  private @Nullable Effect database;

  private BiConsumer<String, Effect> listener = (test, effect) -> {};

  /** Creates the guard of a JVM. It does nothing if that JVM's options repeat no test. */
  public Guard(Options options) throws IOException {
    Path launch = options.launch();
    this.options = options;
    if (launch != null && BuildRecord.isIn(launch)) {
      this.isWatching = true;
      this.record = BuildRecord.read(launch);
    } else {
      this.isWatching = isNeededBy(options) && !options.explore().worker();
      this.record = BuildRecord.of(isWatching ? OpenPorts.now() : OpenPorts.UNKNOWN);
    }
    this.isRepeatingJvm =
        options.repeat() != null || !record.subjectsOf(BuildRecord.Fact.REPEATING).isEmpty();
    this.unsafe = isLaterRunOfBaseline() ? record.subjectsOf(BuildRecord.Fact.UNSAFE) : Set.of();
  }

  /** Returns true if some options repeat tests that have no annotation for that. */
  public static boolean isNeededBy(Options options) {
    return options.twins().all()
        || options.twins().rows()
        || options.explore().all()
        || options.deep() != null
        || options.repeat() != null;
  }

  private boolean isLaterRunOfBaseline() {
    return isRepeatingJvm
        && options.deep() == null
        && options.repeat() == null
        && !options.explore().worker();
  }

  private boolean isFirstRun() {
    return !isRepeatingJvm && !options.explore().worker();
  }

  /** Returns true if this JVM's tests are watched. */
  public boolean isWatching() {
    return isWatching;
  }

  /** Returns true if the user has named a host or a path that repetitions may change. */
  public boolean allowsUserData() {
    return !options.twins().allowedHosts().isEmpty() || !options.twins().allowedPaths().isEmpty();
  }

  /** Adds the hooks. They follow the detector's, which then sees classes as in any other run. */
  public void start(Instrumentation instrumentation) {
    if (isWatching) {
      effects = new Effects(record, options, isFirstRun());
      JvmHook.watchOutput(this);
      EffectPatches.install(instrumentation);
      JvmEnd.beforeReport(this::addNotices);
    }
  }

  /** Reports each effect, whether it was refused or not, with each test or class that it has. */
  public synchronized void listen(BiConsumer<String, Effect> only) {
    listener = only;
  }

  /** Gives what this JVM knows to the worker that reads its options from a directory. */
  public void copyTo(Path directory) throws IOException {
    (isWatching ? record : BuildRecord.of(OpenPorts.now())).copyTo(directory);
  }

  /** Returns a number that grows whenever a copy of what this JVM knows would allow more. */
  public int version() {
    return record.countCreated();
  }

  /**
   * Starts to refuse effects.
   *
   * @param replacesTest false if the test then goes on with its ordinary run
   */
  public synchronized Repetition begin(String test, boolean replacesTest) {
    Repetition repetition = new Repetition(ExploredTest.methodOf(test), replacesTest);
    open.add(repetition);
    repetitions.begin(repetition.test, replacesTest);
    return repetition;
  }

  /** Starts to refuse the effects of all threads, whichever test they work for. */
  public Repetition beginInAllThreads() {
    return begin(Repetitions.ALL, true);
  }

  /** Reports that a test runs once, or is repeated because of its annotation. */
  public synchronized void onOrdinaryRun(String test, boolean isRequested) {
    repetitions.onOrdinaryRun(ExploredTest.methodOf(test), isRequested);
  }

  /** Returns an effect that a test or the set-up of its class has had, if there is one. */
  public synchronized @Nullable Effect effectOf(String test) {
    return effectsOf(test).findFirst().orElse(null);
  }

  /**
   * Returns the effect that keeps a test from being repeated in this JVM, if there is one. A
   * tear-down would pass on what the repetition leaves in a client or a file that a set-up has
   * opened.
   */
  public synchronized @Nullable Effect obstacleTo(String test) {
    String type = TestId.classOf(test);
    // A pool that has lost its connections makes each further test wait.
    Stream<Effect> ofPool =
        stopped.entrySet().stream()
            .filter(each -> TestId.classOf(each.getKey()).equals(type))
            .map(Map.Entry::getValue)
            .filter(effect -> effect.equals(database));
    return Stream.concat(effectsOf(type), ofPool)
        .filter(effect -> effect.kind() != Effect.Kind.PROCESS)
        .findFirst()
        .orElseGet(this::openFile);
  }

  private Stream<Effect> effectsOf(String test) {
    return withClasses(test).flatMap(name -> charged.getOrDefault(name, Set.of()).stream());
  }

  /**
   * Returns the effect of using a file or a database of the user that this JVM has opened, if there
   * is one. To refuse it would damage a connection that the ordinary run still needs.
   */
  public synchronized @Nullable Effect openStore() {
    return database == null ? openFile() : database;
  }

  private @Nullable Effect openFile() {
    Effects known = effects;
    return known == null ? null : known.openFiles.any();
  }

  /** Notes that a test is not repeated because of an effect, and returns the reason. */
  public String leaveOut(String test, Effect effect) {
    consent.add(ExploredTest.methodOf(test), effect);
    return effect.clause();
  }

  /** Returns a test without its variant, followed by the classes around it. */
  private static Stream<String> withClasses(String test) {
    return Stream.concat(
        Stream.of(ExploredTest.methodOf(test)),
        Stream.iterate(
            TestId.classOf(test),
            name -> !name.isEmpty(),
            name -> name.substring(0, Math.max(0, name.lastIndexOf('$')))));
  }

  @Override
  public void onOutput(String protocol, Object target, int port) throws IOException {
    Effects known = effects;
    if (known != null) {
      check(isRepeated -> known.ofOutput(protocol, target, port));
    }
  }

  @Override
  public void onFile(String method, Object file, @Nullable Object detail) throws IOException {
    Effects known = effects;
    if (known != null) {
      check(isRepeated -> known.ofFile(method, file, detail, isRepeated));
    }
  }

  @Override
  public void onStatement(String sql) {}

  private void check(Call call) throws IOException {
    ThreadState t = Threads.current();
    boolean outer = t.enterRuntime();
    boolean isRepeated = true;
    Effect refused;
    try {
      // A database that an initializer opens belongs to the ordinary run, and ends the rehearsal.
      isRepeated =
          isRepeated(t.history.work)
              && !(isRehearsing() && Callers.includeInitializer() && Callers.includeDriver());
      Effect effect = call.effect(isRepeated || followsRepetition(t.history.work));
      refused = (effect == null || tryAllow(t.history.work, effect, isRepeated)) ? null : effect;
    } catch (IOException | RuntimeException | LinkageError e) {
      RunNotices.add(Notice.Kind.INCOMPLETE, "the guard could not check an effect (" + e + ").");
      if (isRepeated) {
        throw new IOException("Redflag cannot check this effect of a repeated test", e);
      }
      refused = null;
    } finally {
      t.inRuntime = outer;
    }
    if (refused != null) {
      throw new IOException("Redflag does not let a repeated test reach " + refused.target());
    }
  }

  private synchronized boolean isRepeated(@Nullable Work work) {
    return isRepeatingJvm || repetitions.includes(work);
  }

  /** Returns true during a repetition after which its test goes on. */
  private synchronized boolean isRehearsing() {
    return !isRepeatingJvm && open.stream().anyMatch(each -> !each.replacesTest);
  }

  /** Returns true if a thread may be passing on what a repetition has left, as a tear-down may. */
  private synchronized boolean followsRepetition(@Nullable Work work) {
    return causes.of(work).stream().anyMatch(repetitions::precede);
  }

  /** Charges an effect, and returns false if it must not happen. */
  private synchronized boolean tryAllow(@Nullable Work work, Effect effect, boolean isRepeated) {
    List<String> names = causes.of(work);
    // A tear-down may still undo what a set-up has done.
    boolean isRefused =
        isRepeated
            || (followsRepetition(work)
                && charged.values().stream().noneMatch(earlier -> earlier.contains(effect)));
    boolean isInitializing = isRefused && Callers.includeInitializer();
    if (!isRefused || (isInitializing && isFirstRun() && effect.kind() == Effect.Kind.PROCESS)) {
      names.forEach(name -> charge(name, effect));
      if (database == null && effect.isConnection() && Callers.includeDriver()) {
        database = effect;
      }
      if (causes.isIdle()) {
        unclaimed.add(effect);
      }
      return true;
    }
    for (Repetition repetition : open) {
      repetition.firstRefused = repetition.firstRefused == null ? effect : repetition.firstRefused;
      if (isInitializing) {
        repetition.hasStoppedInitializer = true;
      }
    }
    boolean goesOn = isRehearsing() && !isInitializing;
    for (String name : names) {
      listener.accept(name, effect);
      consent.add(name, effect);
      if (!goesOn) {
        stopped.putIfAbsent(name, effect);
      }
    }
    return false;
  }

  private void charge(String name, Effect effect) {
    Set<Effect> known = charged.computeIfAbsent(name, key -> new LinkedHashSet<>());
    if (known.isEmpty()) {
      try {
        record.add(BuildRecord.Fact.UNSAFE, name);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    if (known.add(effect)) {
      listener.accept(name, effect);
    }
  }

  @Override
  public synchronized void onClass(String name) {
    causes.onClass(name);
  }

  @Override
  public synchronized void onStart(TestCase test) {
    causes.onStart(test);
    unclaimed.forEach(effect -> charge(TestId.classOf(test.name()), effect));
    unclaimed.clear();
    if (test.isRunningTest()) {
      methods.add(test);
    }
  }

  @Override
  public synchronized void onFinish(
      TestCase test, boolean isTest, TestExtension.@Nullable Result result) {
    causes.onFinish(test);
    if (methods.remove(test) && !isTest) { // It is a set-up method of TestNG.
      List.copyOf(charged.getOrDefault(test.name(), Set.of()))
          .forEach(effect -> charge(TestId.classOf(test.name()), effect));
    }
  }

  @Override
  public boolean mayLeaveOut() {
    return !unsafe.isEmpty();
  }

  @Override
  public boolean leavesOut(String name) {
    return !unsafe.isEmpty() && withClasses(name).anyMatch(unsafe::contains);
  }

  @Override
  public synchronized @Nullable String whyStopped(String test) {
    return withClasses(test)
        .flatMap(name -> Stream.ofNullable(stopped.get(name)))
        .map(Effect::clause)
        .findFirst()
        .orElse(leavesOut(test) ? "it has an effect outside the build" : null);
  }

  /** The launcher of {@code deep} and the test JVM of a worker report for those JVMs. */
  private synchronized void addNotices() {
    if (options.deep() != null || options.explore().worker() || isLaterRunOfBaseline()) {
      return;
    }
    consent.follow(
        options,
        options.launch() == null ? null : options.reporting().layout(),
        System.getProperties());
    consent.lines(FirstNames::of).forEach(line -> RunNotices.add(Notice.Kind.WARNING, line.text()));
    if (stopped.isEmpty()) {
      return;
    }
    String names = FirstNames.of(stopped.keySet());
    if (options.repeat() != null) {
      RunNotices.add(
          Notice.Kind.INCOMPLETE,
          "Redflag stopped a test's attempt to reach %s, so this command may miss the bug."
              .formatted(stopped.values().iterator().next().target()));
    } else {
      RunNotices.add(
          Notice.Kind.PARTIAL,
          "this build never ran %s in full, because Redflag refused an effect: %s. An ordinary run does."
              .formatted(Plural.of(stopped.size(), "test"), names));
    }
  }
}
