package dev.redflag.explore.frameworks;

import static dev.redflag.agent.tests.TestTracker.unobserved;

import dev.redflag.agent.mode.frameworks.adapter.FrameworkAdapter;
import dev.redflag.agent.mode.frameworks.adapter.TestFeatures;
import dev.redflag.agent.mode.frameworks.testng.TestNgAdapter;
import dev.redflag.agent.mode.frameworks.testng.TestNgInvocation;
import dev.redflag.agent.mode.frameworks.testng.TestNgNode;
import dev.redflag.agent.tests.FoundTest;
import dev.redflag.explore.tests.ControlledTests;
import dev.redflag.explore.tests.ControlledTests.Admission;
import java.lang.reflect.Proxy;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs the tests of TestNG under the scheduler. */
final class TestNgExploration implements FrameworkAdapter {
  private final ControlledTests tests;
  private final TestFeatures features;
  private final TestNgAdapter results;
  private volatile @Nullable TestNgRepetition repetition;

  /** Whether the explorer has refused the test that TestNG is about to invoke. */
  private volatile boolean refused;

  TestNgExploration(ControlledTests tests, TestFeatures features) {
    this.tests = tests;
    this.features = features;
    this.results = new TestNgAdapter(features);
  }

  @Override
  public @Nullable Object intercept(Event event) throws Throwable {
    switch (event.point()) {
      case TESTNG_LISTENERS -> {
        if (refused
            && !TestNgAdapter.isAfterInvocation(event)
            && Boolean.TRUE.equals(unobserved(t -> TestNgAdapter.canSkip(event.value())))) {
          throw TestNgAdapter.skipOf(event.value());
        }
      }
      case TESTNG_TEST -> {
        return Objects.requireNonNullElse(repeat(event), event.value());
      }
      case TESTNG_CLASS_END -> {
        if (tests.isBetweenRuns()) {
          tests.onClassEnd(null);
        }
      }
      case TESTNG_TEAR_DOWN -> {
        return event.returnIf(tests.isWorker());
      }
      case TESTNG_STORE -> {
        TestNgRepetition runs = repetition;
        if (runs != null) {
          runs.deferStoring(event.receiver());
        }
        return event.returnIf(runs != null);
      }
      case TESTNG_LISTENER -> {
        return listenerFor(event.value(), (Class<?>) event.receiver());
      }
      default -> {}
    }
    return event.passed();
  }

  /** Returns the result of a test that the explorer has taken, or else null. */
  private @Nullable Object repeat(Event event) throws Throwable {
    if (!tests.isBetweenRuns()
        || repetition != null
        || TestNgInvocation.isDryRun()
        || TestNgAdapter.isSkipped(features, event)) {
      return null;
    }
    TestNgInvocation call = TestNgInvocation.of(event.arguments());
    FoundTest test =
        new TestNgNode(call).find(tests.ids(), call.testClass(), call.methodName(), call.values());
    tests.onReached(test);
    Admission admission = tests.admit(test.id());
    refused = admission == Admission.SKIP;
    if (admission != Admission.TAKE) {
      return null;
    }
    TestNgRepetition runs = new TestNgRepetition(event.receiver(), event.arguments());
    Throwable thrown = null;
    repetition = runs;
    tests.repeating = true;
    try {
      tests.run(test.id(), runs::runOnce);
    } catch (Throwable failure) {
      thrown = failure;
    }
    repetition = null;
    tests.repeating = false;
    return runs.finish(thrown, result -> unobserved(t -> results.judge(t, result)));
  }

  private Object listenerFor(Object listener, Class<?> type) {
    TestNgRepetition runs = repetition;
    if (tests.isWorker()) {
      return listener.getClass().getName().startsWith("org.testng.")
          ? listener
          : onlyStarting(listener, type);
    }
    return runs == null ? listener : runs.listenerFor(listener, type);
  }

  /** Returns a listener that may set tests up, but learns of no result. */
  private static Object onlyStarting(Object listener, Class<?> type) {
    return Proxy.newProxyInstance(
        type.getClassLoader(),
        new Class<?>[] {type},
        (proxy, method, arguments) ->
            method.getName().matches("on(Start|ExecutionStart|BeforeClass)")
                ? method.invoke(listener, arguments)
                : null);
  }
}
