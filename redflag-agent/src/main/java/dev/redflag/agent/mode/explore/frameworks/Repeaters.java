package dev.redflag.agent.mode.explore.frameworks;

import dev.redflag.agent.mode.explore.frameworks.TestHandler.Admission;
import dev.redflag.agent.tests.JupiterTests;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.agent.tests.TestNgInvocation;
import dev.redflag.runtime.mode.explore.schedule.Schedules;
import dev.redflag.runtime.mode.explore.schedule.Schedules.Test;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Knows how each test framework runs one test again. The scheduler controls the calling thread. */
public final class Repeaters {
  private final TestHandler handler;

  /** By Jupiter descriptor, the context from which its test can be prepared again. */
  private final Map<Object, Object> parentContexts =
      Collections.synchronizedMap(new WeakHashMap<>());

  private final TestIds ids = new TestIds();
  private volatile boolean skipsTestNgMethod;
  private volatile @Nullable TestNgRepetition testNg;

  /** Whether JUnit 4 runs a test that is not taken. Its tear-down is not that of a class. */
  private volatile boolean inOtherTest;

  public Repeaters(TestHandler handler) {
    this.handler = handler;
  }

  public TestIds ids() {
    return ids;
  }

  /** Reports that a framework is about to tear down a class; Jupiter passes the class's context. */
  public void onClassEnd(@Nullable Object context) {
    if (Schedules.isInSetUp() && !inOtherTest) {
      // The engine's own context has no collector, and the getter of JUnit 6 throws in that case.
      Object state = context == null ? null : Reflective.field(context, "state");
      Object collector = state == null ? null : Reflective.field(state, "throwableCollector");
      handler.onClassEnd(
          collector == null ? null : (Throwable) Reflective.call(collector, "getThrowable"));
    }
  }

  /** Runs a JUnit 4 statement that the tear-down of a test or of a class follows. */
  public void runJunit4BeforeTearDown(Object statement) {
    boolean ofClass = Schedules.isInSetUp() && !inOtherTest;
    try {
      Reflective.call(statement, "evaluate");
    } catch (Throwable failure) {
      if (ofClass) {
        handler.onClassEnd(failure);
      }
      throw failure;
    }
    if (ofClass) {
      handler.onClassEnd(null);
    }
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
    TestId id = ids.ofJupiter(descriptor);
    Object parentContext = parentContexts.remove(descriptor);
    if (handler.admit(id) != Admission.TAKE) {
      return false;
    } else if (parentContext == null) { // A dynamic test has no set-up of its own.
      handler.run(id, () -> Reflective.call(descriptor, "execute", context, executor));
      return true;
    }
    handler.run(id, () -> JupiterTests.runAnew(descriptor, parentContext, executor));
    return true;
  }

  /** Runs the statement of a JUnit 4 test. */
  public void runJunit4(Object statement, Object runner, Object description, Object notifier)
      throws Throwable {
    run(
        ids.ofJunit4(description),
        () -> Reflective.call(statement, "evaluate"),
        () -> new Junit4Test(statement, runner, description, notifier));
  }

  /** Runs a JUnit 3 test. */
  public void runJunit3(Object testCase) throws Throwable {
    String name = String.valueOf(Reflective.call(testCase, "getName"));
    Test body = () -> Reflective.call(testCase, "runBare");
    run(ids.ofJunit4Name(testCase.getClass().getName() + "#" + name), body, () -> body);
  }

  private void run(TestId id, Test once, Supplier<Test> repeatable) throws Throwable {
    if (!Schedules.isInSetUp() || inOtherTest) {
      once.run();
      return;
    }
    Admission admission = handler.admit(id);
    if (admission == Admission.TAKE) {
      handler.run(id, repeatable.get());
    } else if (admission == Admission.RUN) {
      inOtherTest = true;
      try {
        once.run();
      } finally {
        inOtherTest = false;
      }
    }
  }

  /** Returns the result of a TestNG test that the handler has taken, or else null. */
  public @Nullable Object tryRunTestNg(Object invoker, @Nullable Object[] arguments)
      throws Throwable {
    if (!Schedules.isInSetUp() || testNg != null || TestNgInvocation.isDryRun()) {
      return null;
    }
    TestNgInvocation test = TestNgInvocation.of(arguments);
    TestId id = ids.ofTestNg(test.testClass(), test.methodName(), test.values());
    handler.onTestNg(TestFinder.ofTestNg(id, test, test.testClass(), test.values()));
    Admission admission = handler.admit(id);
    skipsTestNgMethod = admission == Admission.SKIP;
    if (admission != Admission.TAKE) {
      return null;
    }
    TestNgRepetition repetition = new TestNgRepetition(invoker, arguments);
    Throwable thrown = null;
    testNg = repetition;
    try {
      handler.run(id, repetition::runOnce);
    } catch (Throwable failure) {
      thrown = failure;
    } finally {
      testNg = null;
    }
    return repetition.finish(thrown);
  }

  /** Returns true while TestNG runs a test for the handler. */
  public boolean isRepeatingTestNg() {
    return testNg != null;
  }

  /** Returns the object that a framework is to call in place of a listener of this type. */
  public Object listenerFor(Object listener, Class<?> type) {
    TestNgRepetition repetition = testNg;
    if (handler.isWorker()) {
      return Launchers.muted(listener, type);
    }
    return repetition == null ? listener : repetition.listenerFor(listener, type);
  }
}
