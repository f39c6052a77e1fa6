package dev.redflag.agent.mode.twins.frameworks;

import static dev.redflag.agent.tests.FrameworkObjects.TESTNG_FAILURE;
import static dev.redflag.agent.tests.FrameworkObjects.TESTNG_SKIP;

import dev.redflag.agent.mode.twins.round.Hidden;
import dev.redflag.agent.tests.FrameworkObjects;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.thread.Work;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/**
 * Reports failures as skips, because only findings decide a run with twins. That includes the
 * failures of classes and of tests that ran once, which the twins of other tests can cause.
 */
record Skips(TwinSelection selection) {
  private static final int TESTNG_HAS_SKIPS = 2;

  /** Returns the result that the JUnit Platform is to report for a node. */
  Object ofPlatform(Object descriptor, Object result) throws ReflectiveOperationException {
    String name = FrameworkObjects.platformName(descriptor);
    Object reported = result;
    if (name != null
        && Reflective.get(result, "getStatus").toString().equals("FAILED")
        && Reflective.orNull(Reflective.call(result, "getThrowable")) instanceof Throwable failure
        && selection.excuses(failure)) {
      reported =
          Reflective.get(
              result,
              "aborted",
              skip(result, "org.opentest4j.TestAbortedException", name, failure));
    }
    if (name != null && Reflective.get(descriptor, "isTest").equals(true)) {
      String id = Reflective.get(descriptor, "getUniqueId").toString();
      int start = id.lastIndexOf("[engine:") + "[engine:".length();
      String engine = id.substring(start, id.indexOf(']', start));
      selection.finish(
          name,
          switch (engine) {
            case "junit-jupiter", "testng" -> "it did not start";
            case "junit-vintage" -> "its runner is not supported";
            default -> "the test engine " + engine + " is not supported";
          });
    }
    return reported;
  }

  /**
   * Reports a {@code Failure} of JUnit 4 as a skip, and returns false if it must stay a failure.
   */
  boolean tryReportJunit4(Object notifier, Object report) throws ReflectiveOperationException {
    Throwable failure = (Throwable) Reflective.get(report, "getException");
    if (!selection.excuses(failure)) {
      return false;
    }
    Object description = Reflective.get(report, "getDescription");
    Throwable skip =
        skip(
            notifier,
            "org.junit.internal.AssumptionViolatedException",
            FrameworkObjects.junit4Name(description),
            failure);
    Hidden.run(Races::drain);
    Work work = Threads.current().history.work;
    if (work != null && work.test().failsByRace) {
      return true; // JUnit 4 would list the test twice, as skipped and as failed.
    }
    Object skipped =
        FrameworkObjects.type(notifier, "org.junit.runner.notification.Failure")
            .getConstructors()[0]
            .newInstance(description, skip);
    Reflective.call(notifier, "fireTestAssumptionFailed", skipped);
    return true;
  }

  /** Changes the result of a TestNG test that has just been invoked. */
  void applyToTestNg(Object result) throws ReflectiveOperationException {
    if (Reflective.get(Reflective.get(result, "getMethod"), "isTest").equals(true)
        && Reflective.get(result, "getStatus").equals(TESTNG_FAILURE)
        && !FrameworkObjects.testNgPassed(result)
        && Reflective.call(result, "getThrowable") instanceof Throwable failure
        && excusesInTestNg(failure)) {
      Reflective.call(
          result,
          "setThrowable",
          skip(
              result,
              "org.testng.SkipException",
              String.valueOf(FrameworkObjects.testNgName(result)),
              failure));
      Reflective.call(result, "setStatus", TESTNG_SKIP);
    }
  }

  /** Returns the exit status of TestNG, which would fail a run for a skipped test. */
  int statusOfTestNg(int status) {
    return selection.twinsAll() ? (status & ~TESTNG_HAS_SKIPS) : status;
  }

  /** Calls a configuration method of TestNG that runs once. */
  void configureTestNg(Method method, Object instance, @Nullable Object[] arguments)
      throws ReflectiveOperationException {
    try {
      Reflective.invoke(method, instance, arguments);
    } catch (Throwable failure) {
      String name = instance.getClass().getName() + '#' + method.getName();
      throw new InvocationTargetException(
          excusesInTestNg(failure)
              ? skip(instance, "org.testng.SkipException", name, failure)
              : failure);
    }
  }

  private boolean excusesInTestNg(Throwable failure) {
    return selection.excuses(failure)
        && !failure.getClass().getName().equals("org.testng.SkipException");
  }

  private Throwable skip(Object near, String type, String test, Throwable failure)
      throws ReflectiveOperationException {
    Throwable skip =
        (Throwable)
            FrameworkObjects.type(near, type)
                .getConstructor(String.class)
                .newInstance(selection.excuse(test, failure));
    skip.setStackTrace(new StackTraceElement[0]);
    skip.addSuppressed(failure);
    return skip;
  }
}
