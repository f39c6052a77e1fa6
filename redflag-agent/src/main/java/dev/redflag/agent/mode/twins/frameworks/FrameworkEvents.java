package dev.redflag.agent.mode.twins.frameworks;

import static java.redflag.TwinHook.PROCEED;

import dev.redflag.agent.mode.twins.round.CodeEvents;
import dev.redflag.agent.mode.twins.round.Rounds;
import dev.redflag.agent.tests.FrameworkObjects;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.instrument.tests.InterceptionPoint;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Routes the calls of the test frameworks to their adapters. */
public final class FrameworkEvents extends CodeEvents {
  private final TwinSelection selection;
  private final Rounds rounds;
  private final BooleanSupplier isOutsideSchedule;
  private final Consumer<Module> opener;
  private final JupiterTwins jupiter;
  private final Junit4Twins junit4;
  private final TestNgTwins testNg;
  private final Skips skips;

  /** Whether the current thread's next interception is an adapter's call of the original method. */
  @SuppressWarnings("ThreadLocalUsage") // A JVM has one instance.
  private final ThreadLocal<Boolean> callsOriginal = ThreadLocal.withInitial(() -> false);

  /** The JUnit Platform also reports the results of the JUnit 4 tests that it runs. */
  private volatile boolean onPlatform;

  /**
   * Creates the receiver.
   *
   * @param isOutsideSchedule whether the explorer has yet to take the test, and will call it again
   * @param opener opens a framework's module to the agent
   */
  public FrameworkEvents(
      TwinSelection selection,
      Rounds rounds,
      BooleanSupplier isOutsideSchedule,
      Consumer<Module> opener) {
    super(rounds);
    this.selection = selection;
    this.rounds = rounds;
    this.isOutsideSchedule = isOutsideSchedule;
    this.opener = opener;
    jupiter = new JupiterTwins(selection, rounds);
    junit4 = new Junit4Twins(selection, rounds);
    testNg = new TestNgTwins(selection, rounds);
    skips = new Skips(selection);
  }

  @Override
  public @Nullable Object intercept(String name, Object receiver, @Nullable Object[] arguments)
      throws Throwable {
    if (callsOriginal.get()) {
      callsOriginal.remove();
      return PROCEED;
    }
    InterceptionPoint point = InterceptionPoint.valueOf(name);
    switch (point) {
      case BODY_STARTS -> {
        if (!rounds.tryStartBody(() -> Reflective.callDeclared(receiver, "runTest"))) {
          throw new IllegalStateException("another thread has run the test method for this twin");
        }
      }
      case BODY_ENDS -> rounds.startTearDown();
      case JUPITER_INVOKE -> {
        return resultOf(
            !rounds.tryStartBody(() -> callOriginal(receiver, "invokeTestMethod", arguments)));
      }
      case JUNIT4_SET_UP -> {
        return rounds.isInSecondTwin() ? setUpJunit4(receiver) : PROCEED;
      }
      case CONTEXT_DIRTIED -> {
        return resultOf(rounds.isInSecondTwin()); // Both twins use the first one's context.
      }
      case JUNIT4_INVOKE -> {
        return resultOf(junit4.tryInvoke(receiver));
      }
      default -> {
        return rounds.isInTwin() ? PROCEED : observe(point, receiver, arguments);
      }
    }
    return PROCEED;
  }

  private @Nullable Object setUpJunit4(Object statement) {
    try {
      return callOriginal(statement, "evaluate");
    } finally {
      rounds.startTearDown();
    }
  }

  private @Nullable Object observe(
      InterceptionPoint point, Object receiver, @Nullable Object[] arguments) throws Throwable {
    opener.accept(receiver.getClass().getModule());
    switch (point) {
      case PLATFORM_STARTED -> onPlatform = true;
      case JUPITER_PREPARE -> jupiter.onPrepare(receiver, at(arguments, 0));
      case JUNIT4_PREPARE -> junit4.onPrepare(receiver, at(arguments, 0));
      case JUNIT4_FINISHED -> {
        if (!onPlatform) {
          selection.finish(
              FrameworkObjects.junit4Name(at(arguments, 0)), "its runner is not supported");
        }
      }
      case TESTNG_LISTENERS -> {
        if (at(arguments, 0).toString().equals("AFTER_INVOCATION")) {
          skips.applyToTestNg(at(arguments, 2));
        }
      }
      default -> {
        return isOutsideSchedule.getAsBoolean() ? PROCEED : replace(point, receiver, arguments);
      }
    }
    return PROCEED;
  }

  private @Nullable Object replace(
      InterceptionPoint point, Object receiver, @Nullable Object[] arguments) throws Throwable {
    return switch (point) {
      case PLATFORM_FINISHED ->
          callOriginal(
              receiver,
              "executionFinished",
              arguments[0],
              skips.ofPlatform(at(arguments, 0), at(arguments, 1)));
      case JUPITER_EXECUTE ->
          jupiter.tryRun(receiver, at(arguments, 0), arguments[1]) ? arguments[0] : PROCEED;
      case JUNIT4_PREPARED -> junit4.statementOf(receiver, at(arguments, 0), at(arguments, 1));
      case JUNIT4_FAILURE ->
          onPlatform ? PROCEED : resultOf(skips.tryReportJunit4(receiver, at(arguments, 0)));
      case JUNIT3_RUN -> resultOf(junit4.tryRunJunit3(receiver));
      case TESTNG_TEST ->
          testNg.runTest(arguments, () -> callOriginal(receiver, "invokeMethod", arguments));
      case TESTNG_INVOKE ->
          invokeTestNg(
              (Method) at(arguments, 0),
              arguments[1],
              arguments[2] instanceof Object[] given ? given : new Object[0]);
      case TESTNG_STATUS ->
          skips.statusOfTestNg(
              (Integer) Objects.requireNonNull(callOriginal(receiver, "getStatus")));
      default -> PROCEED;
    };
  }

  private @Nullable Object invokeTestNg(
      Method method, @Nullable Object instance, @Nullable Object[] arguments) throws Throwable {
    if (testNg.tryInvoke(method, instance, arguments)) {
      return null;
    } else if (instance == null
        || !method.getDeclaringClass().isInstance(instance)
        || !TestNgTwins.hasAnnotation(method, "(Before|After).*")) {
      return PROCEED;
    }
    skips.configureTestNg(method, instance, arguments);
    return null;
  }

  private @Nullable Object callOriginal(
      Object receiver, String method, @Nullable Object... arguments) {
    callsOriginal.set(true);
    return Reflective.callDeclared(receiver, method, arguments);
  }

  private static @Nullable Object resultOf(boolean handled) {
    return handled ? null : PROCEED;
  }

  private static Object at(@Nullable Object[] arguments, int index) {
    return Objects.requireNonNull(arguments[index]);
  }
}
