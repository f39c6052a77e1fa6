package dev.redflag.agent.mode.frameworks.junit4;

import static dev.redflag.agent.tests.Reflective.callAs;
import static dev.redflag.agent.tests.TestTracker.unobserved;

import dev.redflag.agent.mode.libraries.LibraryField;
import dev.redflag.agent.mode.libraries.LibraryMethod;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.agent.tests.TestControls;
import dev.redflag.runtime.race.Faults;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Takes disabled tests away from the runners of JUnit 4, and reports them as ignored. */
record Junit4Skips(TestControls controls) {
  private static final String METHOD = "org.junit.runners.model.FrameworkMethod";
  private static final String DESCRIPTION = "org.junit.runner.Description";
  private static final String CASE = "junit.framework.TestCase";

  /** Returns true if a child of a {@code ParentRunner} is a disabled test, and counts it. */
  boolean trySkip(Object runner, Object child) throws ReflectiveOperationException {
    Object testClass = Objects.requireNonNull(LibraryMethod.TEST_CLASS.call(runner));
    if (!Reflective.type(runner, METHOD).isInstance(child)) { // It may be a scenario from a file.
      if (!controls.maySkipByName()) {
        return false;
      }
      Object description = describe(runner, child);
      String name = Junit4Node.nameOf(description);
      return name.contains("#")
          && Reflective.get(description, "isTest").equals(true)
          && controls.trySkip(name);
    }
    return controls.trySkip(
        callAs(testClass, "org.junit.runners.model.TestClass", "getJavaClass"),
        callAs(child, METHOD, "getMethod"));
  }

  /** Returns true if all tests of a runner are skipped, so that its class needs no set-up. */
  boolean trySkipAll(Object runner, Object notifier) {
    List<Object> tests =
        controls.maySkipByName() ? unobserved(t -> Junit4Node.testsOf(runner)) : null;
    boolean skips = tests != null && Boolean.TRUE.equals(unobserved(t -> trySkipAll(tests)));
    if (tests != null && skips) {
      report(tests, notifier);
    }
    return skips;
  }

  private boolean trySkipAll(List<Object> tests) {
    List<String> names = tests.stream().map(Junit4Node::nameOf).toList();
    return names.stream().allMatch(controls::skips) && names.stream().allMatch(controls::trySkip);
  }

  /** Returns the children that a {@code ParentRunner} is to run. */
  Object enabledChildren(Object children, Object runner, Object notifier) {
    List<Object> ignored = new ArrayList<>();
    List<Object> enabled =
        unobserved(
            t -> {
              List<Object> kept = new ArrayList<>();
              for (Object child : (Collection<?>) children) {
                if (trySkip(runner, child)) {
                  ignored.add(describe(runner, child));
                } else {
                  kept.add(child);
                }
              }
              return kept;
            });
    if (enabled == null || ignored.isEmpty()) {
      return children;
    }
    report(ignored, notifier);
    return enabled;
  }

  private static Object describe(Object runner, Object child) throws ReflectiveOperationException {
    return Objects.requireNonNull(LibraryMethod.DESCRIBE_CHILD.call(runner, child));
  }

  /** Removes the disabled tests from a suite in the style of JUnit 3. */
  void removeDisabled(Object suite, Object notifier) {
    List<Object> ignored = new ArrayList<>();
    unobserved(
        t -> {
          remove(suite, notifier, ignored);
          return null;
        });
    report(ignored, notifier);
  }

  private void remove(Object suite, Object notifier, List<Object> ignored)
      throws ReflectiveOperationException {
    Class<?> suites = Reflective.type(notifier, "junit.framework.TestSuite");
    if (!suites.isInstance(suite)) {
      return;
    }
    for (Iterator<?> all = ((Collection<?>) LibraryField.SUITE_TESTS.require(suite)).iterator();
        all.hasNext(); ) {
      Object test = all.next();
      Method method = Reflective.type(notifier, CASE).isInstance(test) ? methodOf(test) : null;
      if (method != null && controls.trySkip(test.getClass(), method)) {
        all.remove();
        ignored.add(
            Reflective.type(notifier, DESCRIPTION)
                .getMethod("createTestDescription", Class.class, String.class)
                .invoke(null, test.getClass(), method.getName()));
      } else {
        remove(test, notifier, ignored);
      }
    }
  }

  private static @Nullable Method methodOf(Object testCase) throws ReflectiveOperationException {
    try {
      return testCase.getClass().getMethod(String.valueOf(callAs(testCase, CASE, "getName")));
    } catch (NoSuchMethodException e) {
      return null; // The test overrides runTest.
    }
  }

  /** The framework's listeners run with their synchronization tracked. */
  private static void report(List<Object> descriptions, Object notifier) {
    try {
      for (Object description : descriptions) {
        Reflective.type(notifier, "org.junit.runner.notification.RunNotifier")
            .getMethod("fireTestIgnored", Reflective.type(notifier, DESCRIPTION))
            .invoke(notifier, description);
      }
    } catch (ReflectiveOperationException e) {
      Faults.caught(e);
    }
  }
}
