package dev.redflag.explore.frameworks;

import dev.redflag.agent.mode.libraries.LibraryField;
import dev.redflag.agent.mode.libraries.LibraryMethod;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.explore.runtime.schedule.Schedules;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs one JUnit 4 test any number of times, between one start and one end that JUnit reports. */
final class Junit4Test implements Schedules.Test {
  private final Object statement;
  private final Object runner;
  private final Object description;
  private final @Nullable Object method;
  private final List<Object> runnerListeners;
  private boolean hasRun;

  Junit4Test(Object statement, Object runner, Object description, Object notifier) {
    this.statement = statement;
    this.runner = runner;
    this.description = description;
    this.method = findMethod(runner, description);
    this.runnerListeners = findListeners(runner, notifier);
  }

  @Override
  public void run() {
    if (hasRun) {
      runnerListeners.forEach(listener -> Reflective.call(listener, "testFinished", description));
      runnerListeners.forEach(listener -> Reflective.call(listener, "testStarted", description));
    }
    hasRun = true;
    // Before JUnit 4.13, and in some runners, a statement keeps its instance of the test class.
    Object fresh = method == null ? null : LibraryMethod.METHOD_BLOCK.call(runner, method);
    Reflective.call(fresh == null ? statement : fresh, "evaluate");
  }

  private static @Nullable Object findMethod(Object runner, Object description) {
    if (Reflective.declared(runner.getClass(), LibraryMethod.METHOD_BLOCK.methodName, 1) != null
        && LibraryMethod.FILTERED_CHILDREN.call(runner) instanceof Collection<?> children) {
      for (Object child : children) {
        if (description.equals(LibraryMethod.DESCRIBE_CHILD.call(runner, child))) {
          return child;
        }
      }
    }
    return null;
  }

  /**
   * Returns the listeners from the runner's package, by which it resets its state between tests.
   * The other listeners belong to build tools, and must see each test once.
   */
  private static List<Object> findListeners(Object runner, Object notifier) {
    List<Object> found = new ArrayList<>();
    if (LibraryField.NOTIFIER_LISTENERS.of(notifier) instanceof Collection<?> listeners) {
      for (Object wrapper : listeners) {
        Object listener =
            Objects.requireNonNullElse(LibraryField.WRAPPED_LISTENER.of(wrapper), wrapper);
        if (listener.getClass().getPackageName().equals(runner.getClass().getPackageName())) {
          found.add(listener);
        }
      }
    }
    return found;
  }
}
