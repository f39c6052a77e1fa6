package dev.redflag.agent.mode.explore.frameworks;

import dev.redflag.agent.output.StandardError;
import dev.redflag.runtime.mode.explore.schedule.Schedules;
import dev.redflag.runtime.mode.explore.schedule.Schedules.Test;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/** Knows how each test framework runs one test again. The scheduler controls the calling thread. */
public final class Repeaters {
  private static final int TESTNG_SUCCESS = 1;
  private static final int TESTNG_FAILURE = 2;

  private final TestHandler handler;

  /** By Jupiter descriptor, the context from which its test can be prepared again. */
  private final Map<Object, Object> parentContexts =
      Collections.synchronizedMap(new WeakHashMap<>());

  private final Map<String, Integer> testNgInvocations =
      Collections.synchronizedMap(new HashMap<>());
  private volatile boolean skipsTestNgMethod;

  public Repeaters(TestHandler handler) {
    this.handler = handler;
  }

  /** Reports that a framework starts to run classes, and so to count invocations anew. */
  public void restart() {
    testNgInvocations.clear();
  }

  /** Returns true if TestNG is about to invoke a test that must not run. */
  public boolean skipsTestNgMethod() {
    return skipsTestNgMethod;
  }

  /** Remembers the context from which a Jupiter test can be prepared again. */
  public void onJupiterPrepare(Object descriptor, Object parentContext) {
    if (Schedules.isInSetUp()) {
      parentContexts.put(descriptor, parentContext);
    }
  }

  /** Runs a Jupiter test if the handler takes it, and returns false otherwise. */
  public boolean tryRunJupiter(Object descriptor, Object context, Object executor)
      throws Throwable {
    if (!Schedules.isInSetUp() || !TestFinder.isTest(descriptor)) {
      return false;
    }
    TestId id = TestId.ofJupiter(descriptor);
    Object parentContext = parentContexts.remove(descriptor);
    if (!handler.takes(id)) {
      return false;
    } else if (parentContext == null) { // A dynamic test has no set-up of its own.
      handler.run(id, () -> Reflective.call(descriptor, "execute", context, executor));
      return true;
    }
    handler.run(
        id,
        () -> {
          Object fresh = Reflective.get(descriptor, "prepare", parentContext);
          try {
            execute(descriptor, fresh, executor);
          } finally {
            Reflective.call(descriptor, "cleanUp", fresh);
          }
        });
    return true;
  }

  /** Jupiter collects a test's failure, and depending on its version throws it only later. */
  private static void execute(Object descriptor, Object context, Object executor) {
    Object collector = Reflective.get(context, "getThrowableCollector");
    if (Reflective.call(collector, "getThrowable") == null) {
      Reflective.call(descriptor, "execute", context, executor);
    }
    Reflective.call(collector, "assertEmpty");
  }

  /** Runs the statement of a JUnit 4 test. */
  public void runJunit4(Object statement, Object runner, Object description, Object notifier)
      throws Throwable {
    TestId id = TestId.ofJunit4(description);
    boolean taken = Schedules.isInSetUp() && handler.takes(id);
    run(
        id,
        taken
            ? new Junit4Test(statement, runner, description, notifier)
            : () -> Reflective.call(statement, "evaluate"));
  }

  /** Runs a JUnit 3 test. */
  public void runJunit3(Object testCase) throws Throwable {
    String name = String.valueOf(Reflective.call(testCase, "getName"));
    run(
        TestId.ofJunit4(testCase.getClass().getName(), name),
        () -> Reflective.call(testCase, "runBare"));
  }

  private void run(TestId id, Test body) throws Throwable {
    if (!Schedules.isInSetUp()) {
      body.run();
    } else if (handler.takes(id)) {
      handler.run(id, body);
    } else if (!handler.skipsOthers()) {
      body.run();
    }
  }

  /**
   * Lets TestNG repeat a test, so that it selects the configuration methods itself.
   *
   * @return the last result, or null if the caller must run the test
   */
  public @Nullable Object tryRunTestNg(Object invoker, @Nullable Object[] arguments)
      throws Throwable {
    if (!Schedules.isInSetUp()) {
      return null;
    }
    Object first = Objects.requireNonNull(arguments[0]);
    // TestNG 7 passes one object with all arguments, and TestNG 6 the instance and the method.
    boolean bundled = first.getClass().getName().endsWith(".TestMethodArguments");
    Object method =
        bundled ? Reflective.get(first, "getTestMethod") : Objects.requireNonNull(arguments[1]);
    Class<?> type =
        (Class<?>) Reflective.get(Reflective.get(method, "getTestClass"), "getRealClass");
    TestId id =
        TestId.ofTestNg(type, (String) Reflective.get(method, "getMethodName"), testNgInvocations);
    boolean taken = handler.takes(id);
    skipsTestNgMethod = !taken && handler.skipsOthers();
    if (!taken) {
      return null;
    }
    @Nullable Object[] last = {null};
    try {
      handler.run(id, () -> invokeTestNg(invoker, arguments, last));
    } catch (AssertionError failure) {
      StandardError.write(failure + "\n"); // TestNG has already reported the plain result.
      if (last[0] != null) {
        Reflective.call(last[0], "setThrowable", failure);
        Reflective.call(last[0], "setStatus", TESTNG_FAILURE);
      }
    }
    return last[0];
  }

  private static void invokeTestNg(
      Object invoker, @Nullable Object[] arguments, @Nullable Object[] last) throws Throwable {
    Object result =
        Objects.requireNonNull(Reflective.callDeclared(invoker, "invokeMethod", arguments));
    last[0] = result;
    if (!Reflective.get(result, "getStatus").equals(TESTNG_SUCCESS)) {
      throw Reflective.call(result, "getThrowable") instanceof Throwable thrown
          ? thrown
          : new AssertionError("a configuration method has failed");
    }
  }
}
