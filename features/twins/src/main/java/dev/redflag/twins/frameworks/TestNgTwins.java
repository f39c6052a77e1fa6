package dev.redflag.twins.frameworks;

import dev.redflag.agent.mode.frameworks.adapter.FrameworkAdapter;
import dev.redflag.agent.mode.frameworks.adapter.TestFeatures;
import dev.redflag.agent.mode.frameworks.testng.TestNgAdapter;
import dev.redflag.agent.mode.frameworks.testng.TestNgInvocation;
import dev.redflag.agent.mode.frameworks.testng.TestNgNode;
import dev.redflag.agent.mode.libraries.LibraryMethod;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.analysis.run.Notice;
import dev.redflag.instrument.tests.InterceptionPoint;
import dev.redflag.twins.TwinSelection;
import dev.redflag.twins.TwinSelection.Mode;
import dev.redflag.twins.round.Round;
import dev.redflag.twins.round.Rounds;
import dev.redflag.twins.round.TwinFailures;
import dev.redflag.twins.shared.Hidden;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.redflag.TestHook;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the tests of TestNG. */
final class TestNgTwins implements TwinAdapter.Part {
  /*
   * TestNG selects the configuration methods and their arguments itself, and calls them one by one.
   * Those calls are collected instead. The twins run the set-up when TestNG calls the test method,
   * and the tear-down once TestNG has finished with the test.
   */

  private record Call(Method method, List<@Nullable Object> arguments) {
    boolean alwaysRuns() {
      return Stream.of(method.getAnnotations())
          .filter(
              mark -> mark.annotationType().getName().equals("org.testng.annotations.AfterMethod"))
          .anyMatch(mark -> Reflective.get(mark, "alwaysRun").equals(true));
    }

    void runOn(Object instance) {
      Reflective.invoke(method, instance, arguments.toArray());
    }
  }

  /** A call of a data provider. Each is another source, even with equal arguments. */
  private static final class Provider {
    final Supplier<List<?>> again;

    Provider(Method method, @Nullable Object instance, @Nullable Object[] arguments) {
      // An iterator may read its source lazily, while the tests run.
      again =
          method.getReturnType().isArray()
              ? () -> SecondArguments.rowsOf(Reflective.invoke(method, instance, arguments))
              : List::of;
    }
  }

  private final TwinSelection selection;
  private final Rounds rounds;
  private final SecondArguments secondArguments;

  /** The latest data provider that the thread has called, if it returns an array. */
  @SuppressWarnings("ThreadLocalUsage") // A JVM has one instance.
  private final ThreadLocal<@Nullable Provider> provider = new ThreadLocal<>();

  private final TestFeatures features;

  /** A timeout runs a method in a new thread, which inherits the test. */
  @SuppressWarnings("ThreadLocalUsage") // A JVM has one instance.
  private final InheritableThreadLocal<@Nullable Test> running = new InheritableThreadLocal<>();

  /** TestNG keeps an instance for all its tests, so the second twin does too. */
  private final Map<Object, Object> secondInstances =
      Collections.synchronizedMap(new WeakHashMap<>());

  TestNgTwins(TwinSelection selection, TestFeatures features) {
    this.selection = selection;
    this.rounds = selection.rounds();
    this.secondArguments = new SecondArguments(rounds);
    this.features = features;
  }

  @Override
  public @Nullable Object intercept(FrameworkAdapter.Event event, boolean observes, boolean acts)
      throws Throwable {
    if (observes
        && event.point() == InterceptionPoint.TESTNG_LISTENERS
        && TestNgAdapter.isAfterInvocation(event)) {
      excuse(event.value());
    } else if (!acts) {
      return event.passed();
    }
    switch (event.point()) {
      case TESTNG_TEST -> {
        return TestNgAdapter.isSkipped(features, event)
            ? event.passed()
            : runTest(
                event.arguments(),
                () -> features.callOriginal(event, LibraryMethod.INVOKE_TESTNG_TEST.methodName));
      }
      case TESTNG_INVOKE -> {
        Object[] values = event.arguments()[2] instanceof Object[] given ? given : new Object[0];
        if (event.argument(0) instanceof Method method
            && TestNgNode.hasAnnotation(method, "DataProvider")) {
          provider.set(new Provider(method, event.arguments()[1], values));
        }
        return TestNgAdapter.configuresSkipped(features, event)
            ? event.passed()
            : invoke((Method) event.argument(0), event.arguments()[1], values);
      }

      default -> {}
    }
    return event.passed();
  }

  /**
   * Returns the result of a test, given the arguments and the original code of TestNG's invoker.
   */
  private @Nullable Object runTest(
      @Nullable Object[] arguments, Supplier<@Nullable Object> original) throws Throwable {
    TestNgInvocation invocation = TestNgInvocation.of(arguments);
    Class<?> type = invocation.testClass();
    Method method = Objects.requireNonNull(TestNgNode.javaMethodOf(invocation.method()));
    String name = type.getName() + '#' + method.getName();
    Mode mode = selection.decide(type, method, name, null);
    if (mode == Mode.ONCE) {
      return original.get();
    }
    Test test = new Test(name, method, mode == Mode.STRICT, secondRowOf(invocation));
    running.set(test);
    try {
      return original.get();
    } finally {
      running.remove();
      test.finish();
    }
  }

  private Object @Nullable [] secondRowOf(TestNgInvocation invocation) {
    Provider latest = provider.get();
    return (latest != null && invocation.values() instanceof Object[] first)
        ? (Object[])
            secondArguments.rowLike(
                first, invocation.index(), latest, latest.again::get, row -> (Object[]) row)
        : null;
  }

  /** Takes TestNG's call of a method, and returns false if TestNG must make it itself. */
  private boolean tryInvoke(Method method, @Nullable Object instance, @Nullable Object[] arguments)
      throws Throwable {
    Test test = running.get();
    if (test == null || instance == null) {
      return false;
    }
    Call call = new Call(method, Arrays.asList(arguments));
    if (method.equals(test.method) && test.round == null) {
      // A listener may have opened a static mock since the first decision.
      if (selection.decide(instance.getClass(), method, test.name, null) == Mode.ONCE) {
        running.remove();
        test.setUp.forEach(each -> each.runOn(instance));
        return false;
      }
      Throwable outcome = test.runBodies(call, instance);
      if (outcome != null) {
        throw new InvocationTargetException(outcome);
      }
    } else if (TestNgNode.hasAnnotation(method, "BeforeMethod") && test.round == null) {
      test.setUp.add(call);
    } else if (TestNgNode.hasAnnotation(method, "AfterMethod")) {
      test.tearDown.add(call);
    } else {
      return false;
    }
    return true;
  }

  /**
   * What the set-up of a class has stored in its instance exists only once, so a copy shares it.
   */
  private Object secondInstanceOf(Object first) throws ReflectiveOperationException {
    for (Class<?> type = first.getClass(); type != null; type = type.getSuperclass()) {
      if (Stream.of(type.getDeclaredMethods())
          .anyMatch(
              method ->
                  !Modifier.isStatic(method.getModifiers())
                      && TestNgNode.hasAnnotation(method, "Before(Class|Test|Suite|Groups)"))) {
        return TestInstances.copyOf(first);
      }
    }
    Object second = secondInstances.get(first);
    if (second == null) {
      second = TestInstances.ofTestNg(first);
      secondInstances.put(first, second);
    }
    return second;
  }

  private final class Test {
    final String name;
    final Method method;
    final boolean strict;
    final List<Call> setUp = new ArrayList<>();
    final List<Call> tearDown = new ArrayList<>();
    final CompletableFuture<Boolean> tearDownKnown = new CompletableFuture<>();
    volatile @Nullable Round round;
    private volatile @Nullable Throwable failure;
    private volatile @Nullable Throwable expected;

    private final Object @Nullable [] secondRow;

    Test(String name, Method method, boolean strict, Object @Nullable [] secondRow) {
      this.secondRow = secondRow;
      this.name = name;
      this.method = method;
      this.strict = strict;
    }

    /** Returns what the test method is to throw, if anything. */
    @Nullable Throwable runBodies(Call body, Object instance) throws ReflectiveOperationException {
      Object second = secondInstanceOf(instance);
      Call own =
          (secondRow != null && secondRow.length == body.arguments.size())
              ? new Call(body.method, Arrays.<@Nullable Object>asList(secondRow))
              : body;
      Round started = rounds.start(name, strict, () -> run(body, instance), () -> run(own, second));
      round = started;
      failure = TwinFailures.worse(started.awaitBodies(), failure);
      Throwable failed = failure;
      if (failed == null) {
        return expected;
      }
      return strict ? started.explain(failed) : failed;
    }

    private void run(Call body, Object instance) throws Throwable {
      try {
        setUp.forEach(call -> call.runOn(instance));
      } catch (Throwable e) {
        if (!rounds.isInSecondTwin()) {
          fail(e);
        }
        rounds.startTearDown();
        tearDownKnown.join();
        tearDown.stream().filter(Call::alwaysRuns).forEach(call -> call.runOn(instance));
        return;
      }
      rounds.runBody(() -> runMethod(body, instance));
      tearDownKnown.join();
      tearDown.forEach(call -> call.runOn(instance));
    }

    private void runMethod(Call body, Object instance) {
      List<Class<?>> types = Hidden.get(() -> TestNgNode.expectedExceptions(method), List.of());
      try {
        body.runOn(instance);
        if (!types.isEmpty()) {
          fail(new AssertionError("a twin has not thrown " + types.get(0).getName()));
        }
      } catch (Throwable e) {
        if (types.stream().anyMatch(type -> type.isInstance(e))) {
          expected = e;
        } else {
          rounds.onCaughtFailure(e);
          fail(e);
        }
      }
    }

    private synchronized void fail(Throwable e) {
      Hidden.run(() -> failure = TwinFailures.worse(failure, e));
    }

    /** TestNG has reported the test by now, so a failed tear-down becomes a notice. */
    void finish() {
      tearDownKnown.complete(true);
      Round started = round;
      Throwable late = started == null ? null : started.finish();
      if (late != null && failure == null) {
        RunNotices.add(
            strict ? Notice.Kind.INCOMPLETE : Notice.Kind.WARNING,
            "the tear-down of a twin of " + name + " failed with " + late + ".");
      }
    }
  }

  /** Changes the result of a TestNG test that has just been invoked. */
  private void excuse(Object result) throws ReflectiveOperationException {
    if (Reflective.get(Reflective.get(result, "getMethod"), "isTest").equals(true)
        && Reflective.get(result, "getStatus").equals(TestNgNode.FAILURE)
        && !TestNgNode.hasPassed(result)
        && Reflective.call(result, "getThrowable") instanceof Throwable failure
        && excuses(failure)) {
      Reflective.call(
          result,
          "setThrowable",
          selection.skip(
              result,
              "org.testng.SkipException",
              String.valueOf(TestNgNode.nameOf(result)),
              failure));
      Reflective.call(result, "setStatus", TestNgNode.SKIP);
    }
  }

  /** Calls a configuration method of TestNG that runs once. */
  private void configure(Method method, Object instance, @Nullable Object[] arguments)
      throws ReflectiveOperationException {
    try {
      Reflective.invoke(method, instance, arguments);
    } catch (Throwable failure) {
      String name = instance.getClass().getName() + '#' + method.getName();
      throw new InvocationTargetException(
          excuses(failure)
              ? selection.skip(instance, "org.testng.SkipException", name, failure)
              : failure);
    }
  }

  private boolean excuses(Throwable failure) {
    return selection.excuses(failure)
        && !failure.getClass().getName().equals("org.testng.SkipException");
  }

  /** Makes TestNG's call of a method, or returns {@code PROCEED} to leave it to TestNG. */
  private @Nullable Object invoke(
      Method method, @Nullable Object instance, @Nullable Object[] arguments) throws Throwable {
    if (tryInvoke(method, instance, arguments)) {
      return null;
    } else if (instance == null
        || !method.getDeclaringClass().isInstance(instance)
        || !TestNgNode.hasAnnotation(method, "(Before|After).*")) {
      return TestHook.PROCEED;
    }
    configure(method, instance, arguments);
    return null;
  }
}
