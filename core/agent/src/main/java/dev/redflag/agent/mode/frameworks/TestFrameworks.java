package dev.redflag.agent.mode.frameworks;

import static dev.redflag.agent.tests.TestTracker.unobserved;

import dev.redflag.agent.mode.explore.tests.ControlledTests;
import dev.redflag.agent.mode.explore.tests.InPlaceTests;
import dev.redflag.agent.mode.frameworks.adapter.FrameworkAdapter;
import dev.redflag.agent.mode.frameworks.adapter.TestFeatures;
import dev.redflag.agent.mode.frameworks.junit4.Junit4Adapter;
import dev.redflag.agent.mode.frameworks.junit4.Junit4Launcher;
import dev.redflag.agent.mode.frameworks.platform.PlatformAdapter;
import dev.redflag.agent.mode.frameworks.platform.PlatformLauncher;
import dev.redflag.agent.mode.frameworks.testng.TestNgAdapter;
import dev.redflag.agent.mode.frameworks.testng.TestNgLauncher;
import dev.redflag.agent.mode.twins.TwinMode;
import dev.redflag.agent.mode.twins.round.Rounds;
import dev.redflag.agent.tests.TestFailures;
import dev.redflag.agent.tests.TestLauncher;
import dev.redflag.agent.tests.TestTracker;
import dev.redflag.agent.transform.Feature;
import dev.redflag.instrument.pipeline.ReceivedClass;
import dev.redflag.instrument.tests.InterceptionPoint;
import dev.redflag.instrument.tests.TestFrameworkWeaver;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.work.TestListener;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Instruments the test frameworks as they are loaded, and passes their events to their adapters.
 */
public final class TestFrameworks implements Feature, TestListener {
  private final TestFailures failures;
  private final TestFeatures features;
  private final Map<String, FrameworkAdapter> adapters = new HashMap<>();
  private volatile @Nullable TestFrameworkWeaver weaver;

  public TestFrameworks(TestFailures failures, TestTracker tracker, TwinMode twins) {
    this.failures = failures;
    this.features = new TestFeatures(failures, tracker, twins);
    if (features.extension instanceof InPlaceTests) {
      System.setProperty(PlatformLauncher.PARALLEL, "false");
    }
  }

  /** Returns a new launcher for the framework that a test's id names. */
  public static TestLauncher launcherOf(String framework) {
    return switch (framework) {
      case PlatformLauncher.NAME -> new PlatformLauncher();
      case Junit4Launcher.NAME -> new Junit4Launcher();
      default -> new TestNgLauncher();
    };
  }

  @Override
  public void requestHooks(Definition definition, ReceivedClass received) {
    if (TestFrameworkWeaver.concerns(definition.className())) {
      TestFrameworkWeaver known = weaver;
      known =
          known == null
              ? new TestFrameworkWeaver(features.extension instanceof ControlledTests)
              : known;
      weaver = known;
      known.weave(received);
    }
  }

  @Override
  public void reportFailure(String className, Throwable error) {
    if (TestFrameworkWeaver.concerns(className)) {
      Faults.caught("the instrumentation of ", className, error);
    }
  }

  @Override
  public void failRacingTests() {
    failures.enable();
  }

  @Override
  public @Nullable Object intercept(
      @Nullable Object value, String name, Object receiver, @Nullable Object[] arguments)
      throws Throwable {
    InterceptionPoint point = InterceptionPoint.valueOf(name);
    if (point == InterceptionPoint.TESTS_BEGIN) {
      features.controlled().onTestsBegin();
      return value;
    } else if (point == InterceptionPoint.SPRING_CONTEXT_DIRTIED) {
      Rounds rounds = features.rounds(); // Both twins use the first one's context.
      return (rounds != null && rounds.isInSecondTwin()) ? null : value;
    }
    FrameworkAdapter adapter =
        features.takeOriginalCall() ? null : unobserved(t -> adapterOf(name));
    return adapter == null
        ? value
        : adapter.intercept(new FrameworkAdapter.Event(point, value, receiver, arguments));
  }

  /** The name of a point starts with that of its framework. */
  private synchronized FrameworkAdapter adapterOf(String point) {
    if (point.startsWith("TESTNG")) {
      return adapters.computeIfAbsent(TestNgLauncher.NAME, name -> new TestNgAdapter(features));
    } else if (point.startsWith("JUNIT")) {
      return adapters.computeIfAbsent(Junit4Launcher.NAME, name -> new Junit4Adapter(features));
    }
    return adapters.computeIfAbsent(PlatformLauncher.NAME, name -> new PlatformAdapter(features));
  }
}
