package dev.redflag.twins.frameworks;

import dev.redflag.agent.mode.frameworks.adapter.FrameworkAdapter;
import dev.redflag.agent.mode.frameworks.adapter.TestFeatures;
import dev.redflag.agent.mode.frameworks.junit4.Junit4Node;
import dev.redflag.agent.mode.libraries.LibraryField;
import dev.redflag.agent.mode.libraries.LibraryMethod;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.twins.TwinSelection;
import dev.redflag.twins.TwinSelection.Mode;
import dev.redflag.twins.round.Rounds;
import dev.redflag.twins.round.SecondInstance;
import dev.redflag.twins.round.Twin;
import dev.redflag.twins.shared.Hidden;
import dev.redflag.twins.shared.ObjectFields;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the tests of JUnit 3 and 4. */
final class Junit4Twins implements TwinAdapter.Part {
  private static final String INVOKE_METHOD = "org.junit.internal.runners.statements.InvokeMethod";

  private final TwinSelection selection;

  private final Rounds rounds;
  private final SecondArguments arguments;
  private final TestFeatures features;

  /** The second twin's statement, for the test that the current thread prepares. */
  @SuppressWarnings("ThreadLocalUsage") // A JVM has one instance.
  private final ThreadLocal<@Nullable SecondInstance> secondStatements = new ThreadLocal<>();

  Junit4Twins(TwinSelection selection, TestFeatures features) {
    this.selection = selection;
    this.rounds = selection.rounds();
    this.arguments = new SecondArguments(rounds);
    this.features = features;
  }

  @Override
  public @Nullable Object intercept(FrameworkAdapter.Event event, boolean observes, boolean acts)
      throws Throwable {
    Object receiver = event.receiver();
    switch (event.point()) {
      case JUNIT4_PREPARE -> {
        if (observes) {
          onPrepare(receiver, event.value());
        }
      }
      case JUNIT4_PREPARED -> {
        return acts ? statementOf(receiver, event.argument(0), event.value()) : event.passed();
      }
      case JUNIT4_SET_UP -> {
        if (rounds.isInSecondTwin()) {
          try {
            return features.callOriginal(event, "evaluate");
          } finally {
            rounds.startTearDown();
          }
        }
      }
      case JUNIT4_INVOKE -> {
        return event.returnIf(tryInvoke(receiver));
      }
      case JUNIT3_RUN -> {
        return event.returnIf(acts && tryRunJunit3(receiver));
      }
      case JUNIT3_INVOKE -> {
        if (!rounds.tryStartBody(() -> LibraryMethod.RUN_TEST_CASE.call(receiver))) {
          throw new IllegalStateException("another thread has run the test method for this twin");
        }
      }
      case JUNIT3_TEAR_DOWN -> rounds.startTearDown();
      case JUNIT4_FAILURE -> {
        return event.returnIf(
            acts && !features.onPlatform && tryExcuse(receiver, event.argument(0)));
      }
      case JUNIT4_FINISHED -> {
        if (observes && !features.onPlatform) {
          onFinish(event.value());
        }
      }
      default -> {}
    }
    return event.passed();
  }

  private void onPrepare(Object runner, Object method) {
    AtomicReference<Object> own = new AtomicReference<>(runner);
    SecondInstance second = secondStatementOf(own, method);
    secondStatements.set(second);
    if (selection.prepare(
        classOf(runner),
        (Method) Reflective.get(method, "getMethod"),
        second,
        () -> countsStatements(runner))) {
      Object copy = withOwnArguments(runner);
      Hidden.run(() -> own.set(copy));
    }
  }

  /**
   * Returns a copy of a parameterized runner with the second twin's arguments, or else the runner.
   */
  private Object withOwnArguments(Object runner) {
    if (!(LibraryField.RUNNER_ARGUMENTS.of(runner) instanceof Object[] first)) {
      return runner;
    }
    // Only the default name shows the index for certain.
    String name = String.valueOf(LibraryField.RUNNER_NAME.of(runner));
    int index =
        name.matches("\\[\\d{1,9}]") ? Integer.parseInt(name.substring(1, name.length() - 1)) : -1;
    Class<?> type = classOf(runner);
    Object second =
        arguments.rowLike(first, index, type, () -> rowsOf(type), row -> (Object[]) row);
    if (second == null) {
      return runner;
    }
    Object copy = ObjectFields.shallowCopy(runner);
    LibraryField.RUNNER_ARGUMENTS.set(copy, second);
    return copy;
  }

  private static List<?> rowsOf(Class<?> type) {
    return Stream.of(type.getMethods())
        .filter(
            method ->
                Stream.of(method.getAnnotations())
                    .anyMatch(
                        mark ->
                            mark.annotationType()
                                .getName()
                                .equals("org.junit.runners.Parameterized$Parameters")))
        .findFirst()
        .<List<?>>map(method -> SecondArguments.rowsOf(Reflective.invoke(method, null)))
        .orElse(List.of());
  }

  private static SecondInstance secondStatementOf(AtomicReference<Object> runner, Object method) {
    Supplier<Object> own = () -> Objects.requireNonNull(Hidden.call(runner::get));
    return new SecondInstance(
        classOf(own.get()).getName() + '#' + Reflective.get(method, "getName"),
        () -> Objects.requireNonNull(LibraryMethod.METHOD_BLOCK.call(own.get(), method)));
  }

  /** Returns true for a runner that takes the next arguments whenever it builds a statement. */
  private static boolean countsStatements(Object runner) {
    return runner.getClass().getName().startsWith("junitparams.");
  }

  /**
   * Returns the statement that runs a test. The agent cannot extend JUnit's class, so that of twins
   * is an {@code InvokeMethod} whose target is their script.
   */
  private Object statementOf(Object runner, Object method, Object statement)
      throws ReflectiveOperationException {
    Class<?> type = classOf(runner);
    SecondInstance second =
        Objects.requireNonNullElseGet(
            secondStatements.get(), () -> secondStatementOf(new AtomicReference<>(runner), method));
    secondStatements.remove();
    String name = second.test();
    Mode mode =
        selection.decide(
            type,
            (Method) Reflective.get(method, "getMethod"),
            name,
            countsStatements(runner) ? "its runner is not supported" : null);
    if (mode == Mode.ONCE) {
      return statement;
    }
    Twin.Script twins =
        () -> {
          Object listener = LibraryField.RUNNER_LISTENER.of(runner);
          try {
            selection.run(
                name,
                mode,
                () -> Reflective.call(statement, "evaluate"),
                () -> runSecond(runner, second));
          } finally {
            LibraryField.RUNNER_LISTENER.set(runner, listener);
          }
        };
    return Reflective.type(runner, INVOKE_METHOD).getConstructors()[0].newInstance(method, twins);
  }

  private static void runSecond(Object runner, SecondInstance second) {
    LibraryField.RUNNER_LISTENER.set(runner, null);
    Reflective.call(second.take(), "evaluate");
  }

  /** Evaluates an {@code InvokeMethod}, and returns false if it has nothing to do with twins. */
  private boolean tryInvoke(Object statement) throws Throwable {
    Object target = LibraryField.INVOKED_INSTANCE.of(statement);
    if (target instanceof Twin.Script twins) {
      twins.run();
      return true;
    } else if (!rounds.isInTwin()) {
      return false;
    }
    Object method = LibraryField.INVOKED_METHOD.require(statement);
    rounds.runBody(() -> Reflective.call(method, "invokeExplosively", target, new Object[0]));
    return true;
  }

  /** Runs a JUnit 3 test as twins, and returns false if JUnit must run it itself. */
  private boolean tryRunJunit3(Object test) throws Throwable {
    String methodName = String.valueOf(LibraryField.CASE_NAME.of(test));
    String name = test.getClass().getName() + '#' + methodName;
    Mode mode =
        selection.decide(
            test.getClass(), Reflective.declared(test.getClass(), methodName, 0), name, null);
    if (mode == Mode.ONCE) {
      return false;
    }
    Object second = TestInstances.ofJunit3(test, methodName);
    selection.run(
        name,
        mode,
        () -> Reflective.call(test, "runBare"),
        () -> Reflective.call(second, "runBare"));
    return true;
  }

  private static Class<?> classOf(Object runner) {
    return (Class<?>)
        Reflective.get(
            Objects.requireNonNull(LibraryMethod.TEST_CLASS.call(runner)), "getJavaClass");
  }

  /**
   * Reports a {@code Failure} of JUnit 4 as a skip, and returns false if it must stay a failure.
   */
  private boolean tryExcuse(Object notifier, Object report) throws ReflectiveOperationException {
    Throwable failure = (Throwable) Reflective.get(report, "getException");
    if (!selection.excuses(failure)) {
      return false;
    }
    Object description = Reflective.get(report, "getDescription");
    Throwable skip =
        selection.skip(
            notifier,
            "org.junit.internal.AssumptionViolatedException",
            Junit4Node.nameOf(description),
            failure);

    Object skipped =
        Reflective.type(notifier, "org.junit.runner.notification.Failure")
            .getConstructors()[0]
            .newInstance(description, skip);
    Reflective.call(notifier, "fireTestAssumptionFailed", skipped);
    return true;
  }

  /** Counts a test that has ended, unless this adapter has seen it. */
  private void onFinish(Object description) {
    selection.finish(Junit4Node.nameOf(description), "its runner is not supported");
  }
}
