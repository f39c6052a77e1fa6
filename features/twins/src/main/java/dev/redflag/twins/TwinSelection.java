package dev.redflag.twins;

import dev.redflag.agent.context.ClassRoles;
import dev.redflag.agent.mode.libraries.Library;
import dev.redflag.agent.options.TwinOptions;
import dev.redflag.agent.tests.RaceFailure;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.agent.tests.TestAnnotations;
import dev.redflag.agent.tests.TestExtension;
import dev.redflag.agent.tests.TestObserver;
import dev.redflag.agent.tests.TestObserver.Turn;
import dev.redflag.twins.round.GlobalMocks;
import dev.redflag.twins.round.Rehearsing;
import dev.redflag.twins.round.Round;
import dev.redflag.twins.round.Rounds;
import dev.redflag.twins.round.SecondInstance;
import dev.redflag.twins.round.SwappedDoubles;
import dev.redflag.twins.round.Twin;
import dev.redflag.twins.round.TwinFailures;
import dev.redflag.twins.round.TwinLog;
import dev.redflag.twins.shared.Hidden;
import dev.redflag.twins.shared.ThreadMocks;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides which tests run as twins, and whose own failures count. */
public final class TwinSelection {
  private static final String TWINS = "dev.redflag.junit.Twins";
  private static final Set<String> MARKS =
      Set.of(TWINS, "dev.redflag.junit.NotTwinned", "net.jcip.annotations.NotThreadSafe");

  /** How a test runs. */
  public enum Mode {
    ONCE,
    /** As twins, of which only the findings count. */
    LENIENT,
    /** As twins, whose assertions count too. */
    STRICT
  }

  private final TwinOptions options;
  private final TwinLog log;
  private final Rounds rounds;

  private final Runnable instrument;
  private final Supplier<TestObserver> observer;
  private final GlobalMocks globalMocks = new GlobalMocks();
  private final ClassValue<SwappedDoubles> swappedDoubles;

  /** The mode of the test whose result the current thread reports next. */
  @SuppressWarnings("ThreadLocalUsage") // A JVM has one instance.
  private final ThreadLocal<@Nullable Mode> decided = new ThreadLocal<>();

  /** Creates the selection, given what instruments the project before the first twins. */
  public TwinSelection(
      TwinOptions options,
      TwinLog log,
      Rounds rounds,
      ClassRoles classes,
      Runnable instrument,
      Supplier<TestObserver> observer) {
    this.observer = observer;

    this.swappedDoubles = SwappedDoubles.byClass(classes);
    this.options = options;
    this.log = log;
    this.rounds = rounds;
    this.instrument = instrument;
  }

  /**
   * Reports that a framework is about to create the instance of a test, and returns true if it is
   * to run as twins.
   *
   * @param hasObstacle whether the test runs once unless it is marked
   */
  public boolean prepare(
      Class<?> type, Method method, SecondInstance second, BooleanSupplier hasObstacle) {
    Hidden.run(this::followGuess);
    String mark = Hidden.get(() -> markOf(type, method), "");
    if (isSelectedByOption() || mark.equals(TWINS)) {
      Hidden.run(instrument);
      boolean runsOnce =
          Hidden.get(
              () ->
                  whyOnce(type, method, second.test(), mark) != null
                      || (mark.isEmpty() && hasObstacle.getAsBoolean()),
              true);

      rounds.prepare(runsOnce ? null : second);
      return !runsOnce;
    }
    return false;
  }

  /**
   * Decides how a test runs, and counts it if it is left out.
   *
   * @param obstacle why the test runs once unless it is marked, as a clause; null if nothing
   *     prevents twins
   */
  public Mode decide(
      Class<?> type, @Nullable Method method, String name, @Nullable String obstacle) {
    Mode mode = Hidden.get(() -> modeOf(type, method, name, obstacle), Mode.ONCE);
    decided.set(mode);

    if (mode == Mode.ONCE) {
      rounds.cancel();
    } else {
      Hidden.run(instrument);
    }
    return mode;
  }

  private void followGuess() {
    rounds.guess(observer.get().guessedClasses());
    rounds.roles().setUnguarded(observer.get().unguardedMembers());
  }

  private Mode modeOf(
      Class<?> type, @Nullable Method method, String name, @Nullable String obstacle) {
    followGuess();
    String mark = markOf(type, method);
    Rehearsing rehearsing = rounds.rehearsing();
    if (rehearsing != null && (isExcluded(type, name, mark) || globalMocks.get(type))) {
      rehearsing.exclude(name);
    }
    if (!isSelectedByOption() && !mark.equals(TWINS)) {
      return Mode.ONCE;
    }
    String always = whyOnce(type, method, name, mark);
    if (always == null && mark.equals(TWINS)) {
      return Mode.STRICT;
    }
    String reason = always == null ? obstacle : always;
    if (reason == null) {
      return Mode.LENIENT;
    }
    log.addNotTwinned(name, reason);
    return Mode.ONCE;
  }

  /**
   * Returns true if the option {@code twins} selects the tests, so that they need no annotation.
   */
  private boolean isSelectedByOption() {
    return options.all() && observer.get().turn().allows(Turn.TWINS);
  }

  /** Returns why a test runs once even if it is marked, as a clause, or else null. */
  private @Nullable String whyOnce(
      Class<?> type, @Nullable Method method, String name, String mark) {
    if (isExcluded(type, name, mark)) {
      return "it is excluded";
    } else if (!ThreadMocks.ofCurrentThread().isEmpty()) {
      return "a static or constructor mock was opened before its set-up, and applies in one thread only";
    } else if (ThreadMocks.areUnreadable()) {
      Library.MOCKITO.reportUnsupported();
      return ThreadMocks.UNREADABLE;
    } else if (globalMocks.get(type)) {
      return "its class uses the global mocks of MockK, PowerMock or JMockit";
    }

    SwappedDoubles.Swaps swaps =
        swappedDoubles.get(type).of(method == null ? null : method.getName());
    // The assertions of a marked test count, and the guard does not stop its real calls.
    String line = mark.equals(TWINS) ? swaps.any() : swaps.undone();
    return line == null ? null : "it swaps a mock or a fake into shared state at " + line;
  }

  private boolean isExcluded(Class<?> type, String name, String mark) {
    boolean excluded = options.excludes(name) || (!mark.isEmpty() && !mark.equals(TWINS));
    for (Class<?> outer = type; outer != null; outer = outer.getEnclosingClass()) {
      excluded |= options.excludes(outer.getName());
    }
    String method = name.substring(name.indexOf('#') + 1);
    for (Class<?> base = type.getSuperclass();
        base != null && base.getClassLoader() != null;
        base = base.getSuperclass()) {
      boolean declares =
          !(options.notTwinned().isEmpty() && options.notRepeated().isEmpty())
              && Stream.of(base.getDeclaredMethods())
                  .anyMatch(inherited -> inherited.getName().equals(method));
      excluded |=
          declares
              && (options.excludes(base.getName())
                  || options.excludes(base.getName() + '#' + method));
    }
    return excluded;
  }

  private static String markOf(Class<?> type, @Nullable Method method) {
    Annotation mark = TestAnnotations.nearest(MARKS, type, method);
    return mark == null ? "" : mark.annotationType().getName();
  }

  /** Returns true if a failure of the current thread's test is to be reported as a skip. */
  public boolean excuses(Throwable failure) {
    return (isSelectedByOption() || rehearsalsBeforeFailure() != null)
        && decided.get() != Mode.STRICT
        && !(failure instanceof RaceFailure)
        && !(failure instanceof TestExtension.NotRun);
  }

  /** Counts a failure that is excused, and returns the message of the skip. */
  private String excuse(String test, Throwable failure) {
    Rehearsing rehearsing = rehearsalsBeforeFailure();
    return rehearsing == null ? log.addUnfinished(test, failure) : rehearsing.excuse(test, failure);
  }

  /** Returns the rehearsals if they, and not twins, may have made the current test fail. */
  private @Nullable Rehearsing rehearsalsBeforeFailure() {
    Rehearsing rehearsing = rounds.rehearsing();
    return (rehearsing != null && rehearsing.explainsFailure() && decided.get() != Mode.LENIENT)
        ? rehearsing
        : null;
  }

  /** Ends the current thread's test, and counts it with this reason if no adapter has seen it. */
  public void finish(String test, String reason) {
    if (decided.get() == null && isSelectedByOption()) {
      Hidden.run(() -> log.addNotTwinned(test, reason));
    }
    decided.remove();
    rounds.cancel();
  }

  /** Runs a test as twins, and throws its failure. */
  public void run(String name, Mode mode, Twin.Script first, Twin.Script second) throws Throwable {
    Round round = rounds.start(name, mode == Mode.STRICT, first, second);
    Throwable failure = round.finish();
    if (failure
        instanceof OutOfMemoryError) { // JUnit would end the whole run for this class of error.
      throw new TwinFailures.Stopped("the twins ran out of memory", failure);
    } else if (failure != null) {
      throw mode == Mode.STRICT ? round.explain(failure) : failure;
    }
  }

  public Rounds rounds() {
    return rounds;
  }

  /** Counts an excused failure, and returns the framework's exception that reports it as a skip. */
  public Throwable skip(Object near, String type, String test, Throwable failure)
      throws ReflectiveOperationException {
    Throwable skip =
        (Throwable)
            Reflective.type(near, type)
                .getConstructor(String.class)
                .newInstance(excuse(test, failure));
    skip.setStackTrace(new StackTraceElement[0]);
    skip.addSuppressed(failure);
    return skip;
  }
}
