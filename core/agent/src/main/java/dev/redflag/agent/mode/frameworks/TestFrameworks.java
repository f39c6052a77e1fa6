package dev.redflag.agent.mode.frameworks;

import static dev.redflag.agent.tests.TestTracker.unobserved;

import dev.redflag.agent.mode.frameworks.adapter.Framework;
import dev.redflag.agent.mode.frameworks.adapter.FrameworkAdapter;
import dev.redflag.agent.mode.frameworks.adapter.TestFeatures;
import dev.redflag.agent.mode.frameworks.junit4.Junit4Adapter;
import dev.redflag.agent.mode.frameworks.platform.PlatformAdapter;
import dev.redflag.agent.mode.frameworks.testng.TestNgAdapter;
import dev.redflag.agent.tests.TestFailures;
import dev.redflag.agent.tests.TestTracker;
import dev.redflag.agent.transform.Feature;
import dev.redflag.instrument.pipeline.ReceivedClass;
import dev.redflag.instrument.tests.InterceptionPoint;
import dev.redflag.instrument.tests.TestFrameworkWeaver;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.work.TestListener;
import java.redflag.TestHook;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Instruments the test frameworks as they are loaded, and passes their events to their adapters.
 */
public final class TestFrameworks implements Feature, TestListener {
  private final TestFailures failures;
  private final TestFeatures features;
  private final List<FrameworkAdapter.Factory> factories;
  private final boolean isScheduled;
  private final Map<Framework, List<FrameworkAdapter>> adapters = new HashMap<>();
  private volatile @Nullable TestFrameworkWeaver weaver;

  /**
   * Creates the router.
   *
   * @param factories those of the features, in the order in which they see an event
   * @param isScheduled whether the points for a JVM that runs schedules are needed
   */
  public TestFrameworks(
      TestFailures failures,
      TestTracker tracker,
      List<FrameworkAdapter.Factory> factories,
      boolean isScheduled) {
    this.failures = failures;
    this.features = new TestFeatures(failures, tracker);
    this.factories = factories;
    this.isScheduled = isScheduled;
  }

  @Override
  public void requestHooks(Definition definition, ReceivedClass received) {
    if (TestFrameworkWeaver.concerns(definition.className())) {
      TestFrameworkWeaver known = weaver;
      known = known == null ? new TestFrameworkWeaver(isScheduled) : known;
      weaver = known;
      known.weave(received);
    }
  }

  @Override
  public void reportFailure(String className, Throwable error) {
    if (TestFrameworkWeaver.concerns(className)) {
      Faults.caught(className, error);
    }
  }

  @Override
  public void failRacingTests() {
    failures.enable();
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public @Nullable Object intercept(
      @Nullable Object value, String name, Object receiver, @Nullable Object[] arguments)
      throws Throwable {
    InterceptionPoint point = InterceptionPoint.valueOf(name);
    List<FrameworkAdapter> chain =
        features.takeOriginalCall() ? null : unobserved(t -> adaptersOf(Framework.of(point)));
    Object passed = value;
    for (int i = 0; chain != null && i < chain.size(); i++) {
      passed =
          chain.get(i).intercept(new FrameworkAdapter.Event(point, passed, receiver, arguments));
      if (value == TestHook.PROCEED && passed != TestHook.PROCEED) {
        break; // That adapter has taken the place of the framework's method.
      }
    }
    return passed;
  }

  private synchronized List<FrameworkAdapter> adaptersOf(Framework framework) {
    return adapters.computeIfAbsent(framework, this::createAdapters);
  }

  private List<FrameworkAdapter> createAdapters(Framework framework) {
    List<FrameworkAdapter> chain = new ArrayList<>();
    for (FrameworkAdapter.Factory factory : factories) {
      chain.add(factory.create(framework, features));
    }
    switch (framework) {
      case JUPITER -> chain.add(new PlatformAdapter(features));
      case JUNIT4 -> chain.add(new Junit4Adapter(features));
      case TESTNG -> chain.add(new TestNgAdapter(features));
      case ANY -> {}
    }
    return chain;
  }
}
