package dev.redflag.explore.frameworks;

import dev.redflag.agent.mode.frameworks.adapter.Framework;
import dev.redflag.agent.mode.frameworks.adapter.FrameworkAdapter;
import dev.redflag.agent.mode.frameworks.adapter.TestFeatures;
import dev.redflag.explore.tests.ControlledTests;
import dev.redflag.explore.tests.InPlaceTests;
import dev.redflag.instrument.tests.InterceptionPoint;
import dev.redflag.repeat.launch.PlatformLauncher;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/** Connects the test frameworks to the tests of a JVM that runs schedules. */
public final class ExploredFrameworks implements FrameworkAdapter.Factory {
  private final ControlledTests tests;

  public ExploredFrameworks(ControlledTests tests) {
    this.tests = tests;
    if (tests instanceof InPlaceTests) {
      System.setProperty(PlatformLauncher.PARALLEL, "false");
    }
  }

  @Override
  public FrameworkAdapter create(Framework framework, TestFeatures features) {
    return switch (framework) {
      case JUPITER -> new JupiterExploration(tests);
      case JUNIT4 -> new Junit4Exploration(tests);
      case TESTNG -> new TestNgExploration(tests, features);
      case ANY -> this::interceptForAll;
    };
  }

  private @Nullable Object interceptForAll(FrameworkAdapter.Event event) {
    if (event.point() == InterceptionPoint.TESTS_BEGIN) {
      tests.onTestsBegin();
    }
    return event.passed();
  }

  /** Returns a listener that does nothing. */
  static Object muted(Class<?> type) {
    return Proxy.newProxyInstance(
        type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> null);
  }
}
