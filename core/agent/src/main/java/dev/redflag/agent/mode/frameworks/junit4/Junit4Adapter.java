package dev.redflag.agent.mode.frameworks.junit4;

import static dev.redflag.agent.tests.TestTracker.unobserved;

import dev.redflag.agent.mode.frameworks.adapter.BuildListeners;
import dev.redflag.agent.mode.frameworks.adapter.FrameworkAdapter;
import dev.redflag.agent.mode.frameworks.adapter.TestFeatures;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.agent.tests.TestExtension.Result;
import dev.redflag.agent.tests.TestIds;
import dev.redflag.runtime.race.Faults;
import org.jspecify.annotations.Nullable;

/** Follows, skips and fails the tests of JUnit 3 and 4. */
public final class Junit4Adapter implements FrameworkAdapter {
  private final TestFeatures features;

  /** The thread that has reported the failure of its running test. */
  private volatile @Nullable Thread lastFailure;

  public Junit4Adapter(TestFeatures features) {
    this.features = features;
  }

  @Override
  public @Nullable Object intercept(Event event) throws Throwable {
    Object value = event.passed();
    Junit4Skips skips = new Junit4Skips(features.controls);
    switch (event.point()) {
      case JUNIT4_ADD_LISTENER -> unobserved(t -> value != null && BuildListeners.add(value));
      case JUNIT4_STARTED -> start(event.value());
      case JUNIT4_FAILURE -> onFailure(event.argument(0));
      case JUNIT4_FINISHED -> finish(event);
      case JUNIT4_IGNORED -> {
        return event.value().equals(true)
            || Boolean.TRUE.equals(
                unobserved(t -> skips.trySkip(event.receiver(), event.argument(0))));
      }
      case JUNIT4_CLASS -> {
        unobserved(t -> noteClass(event.receiver()));
        return event.returnIf(skips.trySkipAll(event.receiver(), event.argument(0)));
      }
      case JUNIT4_CHILDREN -> {
        unobserved(t -> register(event.receiver()));
        return skips.enabledChildren(event.value(), event.receiver(), event.argument(0));
      }
      case JUNIT3_SUITE -> skips.removeDisabled(event.value(), event.argument(0));
      default -> {}
    }
    return value;
  }

  private boolean register(Object runner) {
    TestIds ids = features.extension.ids();
    if (ids != null) {
      Junit4Node.onRunner(ids, runner);
    }
    return ids != null;
  }

  private void start(Object description) {
    takeFailure(); // It belongs to an earlier test, or to its class.
    if (!features.onPlatform) {
      unobserved(
          t ->
              features.tracker.start(
                  t, t, new Junit4Node(description), Junit4Node.nameOf(description), false));
    }
  }

  private boolean noteClass(Object runner) {
    String name = Junit4Node.nameOf(Reflective.get(runner, "getDescription"));
    // The runner of one set of parameters has no class in its name.
    boolean isClass = !features.onPlatform && !name.startsWith("[");
    if (isClass) {
      features.controls.onClass(name);
    }
    return isClass;
  }

  private void onFailure(Object failure) {
    lastFailure = Thread.currentThread();
    unobserved(
        t ->
            features.controls.hint(
                Junit4Node.nameOf(Reflective.get(failure, "getDescription")),
                Reflective.call(failure, "getException")));
  }

  /** Returns true if the current thread has reported a failure since the last call. */
  private boolean takeFailure() {
    boolean failed = Thread.currentThread().equals(lastFailure);
    lastFailure = failed ? null : lastFailure;
    return failed;
  }

  private void finish(Event event) {
    Result result = Result.of(!takeFailure());
    if (features.onPlatform) {
      return;
    }
    AssertionError error = unobserved(t -> features.tracker.finish(t, t, result));
    if (error != null) {
      try { // The framework's listeners run with their synchronization tracked.
        Class<?> failure = Reflective.type(event.value(), "org.junit.runner.notification.Failure");
        Reflective.call(
            event.receiver(),
            "fireTestFailure",
            failure.getConstructors()[0].newInstance(event.value(), error));
      } catch (Throwable e) {
        Faults.caught(e);
      }
    }
  }
}
