package dev.redflag.explore.frameworks;

import dev.redflag.agent.mode.frameworks.testng.TestNgInvocation;
import dev.redflag.agent.mode.frameworks.testng.TestNgNode;
import dev.redflag.agent.mode.libraries.LibraryField;
import dev.redflag.agent.mode.libraries.LibraryMethod;
import dev.redflag.agent.tests.Reflective;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets TestNG's invoker run one test many times, so that TestNG selects the configuration methods
 * itself. Its listeners see one test: the start of the first run, and later the verdict of all.
 */
final class TestNgRepetition {
  private static final String LISTENER = "org.testng.ITestListener";
  private static final String NOTIFIER = "org.testng.internal.ITestResultNotifier";

  /** The statuses of {@code ITestResult}, and the methods that report them. */
  private enum Status {
    SUCCESS(TestNgNode.SUCCESS, "onTestSuccess", "addPassedTest"),
    FAILURE(TestNgNode.FAILURE, "onTestFailure", "addFailedTest"),
    SKIP(TestNgNode.SKIP, "onTestSkipped", "addSkippedTest");

    final int code;
    final String ofListener;
    final String ofNotifier;

    Status(int code, String ofListener, String ofNotifier) {
      this.code = code;
      this.ofListener = ofListener;
      this.ofNotifier = ofNotifier;
    }

    static Status of(Object result) {
      Object code = Reflective.get(result, "getStatus");
      return code.equals(SUCCESS.code) ? SUCCESS : (code.equals(SKIP.code) ? SKIP : FAILURE);
    }
  }

  /** A listener, and the interface through which TestNG calls it. */
  private record Recipient(Object target, Class<?> type) {
    /** Reflection on the target's own class could fail on an optional dependency of TestNG. */
    void call(String name, Object... values) {
      Method method = Objects.requireNonNull(Reflective.declared(type, name, values.length));
      Reflective.invoke(method, target, values);
    }
  }

  private final Object invoker;
  private final @Nullable Object[] arguments;

  /** TestNG's count of the method's invocations, from which reports take the name of a test. */
  private final AtomicInteger invocations;

  private final int earlierInvocations;

  /** Those to which the first run would have reported its result, in TestNG's order. */
  private final List<Recipient> recipients = new ArrayList<>();

  /** The {@code ITestResult} of the first run. Listeners match an end with its start by this. */
  private @Nullable Object first;

  /** The {@code TestRunner} that would have stored the result of each run itself, if any. */
  private @Nullable Object runner;

  private boolean hasPassed;

  /** Takes the receiver and the arguments of TestNG's {@code invokeMethod}. */
  TestNgRepetition(Object invoker, @Nullable Object[] arguments) {
    this.invoker = invoker;
    this.arguments = arguments;
    Object method = TestNgInvocation.of(arguments).method();
    this.invocations =
        LibraryField.INVOCATION_COUNT.of(method) instanceof AtomicInteger count
            ? count
            : new AtomicInteger();
    this.earlierInvocations = invocations.get();
  }

  /** Runs the test with its configuration methods, and throws its failure. */
  void runOnce() throws Throwable {
    invocations.set(earlierInvocations);
    Object result =
        Objects.requireNonNull(LibraryMethod.INVOKE_TESTNG_TEST.call(invoker, arguments));
    if (first == null) {
      first = result;
    }
    if (Status.of(result) != Status.SUCCESS) {
      throw Reflective.call(result, "getThrowable") instanceof Throwable thrown
          ? thrown
          : new AssertionError("a configuration method has failed");
    }
    hasPassed = true;
  }

  /** Returns the object that TestNG is to call in place of a listener, which has this type. */
  Object listenerFor(Object listener, Class<?> type) {
    if (!type.getName().equals(LISTENER) && !type.getName().equals(NOTIFIER)) {
      return listener;
    }
    return Proxy.newProxyInstance(
        type.getClassLoader(),
        new Class<?>[] {type},
        (proxy, method, values) -> {
          boolean starts = List.of("onTestStart", "addInvokedMethod").contains(method.getName());
          if (first == null && starts) {
            Reflective.invoke(method, listener, values);
          } else if (first == null) {
            recipients.add(new Recipient(listener, type));
          }
          return null;
        });
  }

  /** Notes a runner that is to store only the verdict, and not the result of each run. */
  void deferStoring(Object runner) {
    this.runner = runner;
  }

  /**
   * Reports the verdict, and returns the result of the test.
   *
   * @param thrown why the test fails or is skipped, if it does
   * @param judge sees the result before the listeners do
   * @return null if the test has never run
   */
  @Nullable Object finish(@Nullable Throwable thrown, Consumer<Object> judge) throws Throwable {
    Object result = first;
    if (result == null) {
      if (thrown != null) {
        throw thrown;
      }
      return null;
    }
    if (thrown != null || hasPassed) {
      Reflective.call(result, "setThrowable", new Object[] {thrown});
      Reflective.call(result, "setStatus", statusOf(thrown).code);
    }
    Reflective.call(result, "setEndMillis", System.currentTimeMillis());
    judge.accept(result); // A data race can still fail the test.
    Status status = Status.of(result);
    for (Recipient recipient : recipients) {
      if (recipient.type.getName().equals(LISTENER)) {
        recipient.call(status.ofListener, result);
      } else {
        recipient.call(status.ofNotifier, Reflective.get(result, "getMethod"), result);
      }
    }
    if (runner != null) {
      MethodType type =
          MethodType.methodType(void.class, Reflective.type(result, "org.testng.ITestResult"));
      MethodHandles.publicLookup().bind(runner, "classifyIfNeeded", type).invoke(result);
    }
    return result;
  }

  private static Status statusOf(@Nullable Throwable thrown) {
    if (thrown == null) {
      return Status.SUCCESS;
    }
    for (Class<?> type = thrown.getClass(); type != null; type = type.getSuperclass()) {
      if (type.getName().equals("org.testng.SkipException")) {
        return Status.SKIP;
      }
    }
    return Status.FAILURE;
  }
}
