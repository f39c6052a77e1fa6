package dev.redflag.agent.tests;

import dev.redflag.analysis.run.Notice;
import dev.redflag.text.TestPattern;
import dev.redflag.text.Throwables;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Skips the tests that are disabled under Redflag, and adds a hint if a test fails by itself. */
public final class TestControls {
  private static final String ANNOTATION = "dev.redflag.junit.DisabledUnderRedflag";
  public static final String REASON = "disabled under Redflag";

  private final List<String> patterns;
  private final BiConsumer<Notice.Kind, String> notices;
  private final TestExtension extension;
  private final TestObserver observer;
  private final AtomicBoolean hinted;

  /** Creates the controls. With twins, a failed test is reported as skipped, and gets no hint. */
  TestControls(
      List<String> patterns,
      BiConsumer<Notice.Kind, String> notices,
      TestExtension extension,
      TestObserver observer,
      boolean hints) {
    this.observer = observer;
    this.hinted = new AtomicBoolean(!hints);
    this.extension = extension;
    this.notices = notices;
    this.patterns = patterns;
  }

  /** Returns true if a test method is disabled, and counts it as skipped. */
  public boolean trySkip(@Nullable Object testClass, @Nullable Object testMethod) {
    if (!(testClass instanceof Class<?> c) || !(testMethod instanceof Method method)) {
      return false;
    } else if (extension.skipsMethod(c, method)
        || leavesOut(c.getName() + "#" + method.getName())) {
      return true;
    } else if (isDisabled(c, method)) {
      noteSkipped(c.getName() + "#" + method.getName());
      return true;
    }
    return false;
  }

  /**
   * Returns true if a test that is known only by its name is skipped, and counts a disabled one.
   */
  public boolean trySkip(String name) {
    if (skips(name) && !leavesOut(name)) {
      noteSkipped(name);
    }
    return skips(name);
  }

  /** Returns false if {@link #skips} is false for every name. */
  public boolean maySkipByName() {
    return !patterns.isEmpty() || observer.mayLeaveOut();
  }

  /**
   * Returns true if a feature or the option {@code disabled-tests} leaves out a test or a class.
   */
  public boolean skips(String name) {
    return leavesOut(name) || matches(name) || matches(TestId.classOf(name));
  }

  /** Returns true if a feature does not need this test or container. */
  public boolean leavesOut(@Nullable String name) {
    return name != null && observer.leavesOut(name);
  }

  /**
   * Returns true if a framework's id names something that the build's own filters have excluded.
   */
  public boolean isUnselected(String id) {
    return extension.isUnselected(id) || observer.isUnselected(id);
  }

  /** Reports that JUnit 4 is about to set up a class. */
  public void onClass(String name) {
    observer.onClass(name);
  }

  /** Returns true if Redflag has kept one of some tests from running in full. */
  @SuppressWarnings("ReferenceEquality")
  public boolean hasStoppedAny(Supplier<List<String>> tests) {
    return observer != TestObserver.NONE && tests.get().stream().anyMatch(observer::hasStopped);
  }

  public boolean isDisabled(Class<?> c, @Nullable Method method) {
    return isAnnotated(c)
        || matches(c.getName())
        || (method != null
            && (isAnnotated(method) || matches(c.getName() + "#" + method.getName())));
  }

  private static boolean isAnnotated(AnnotatedElement element) {
    return Stream.of(element.getAnnotations())
        .anyMatch(a -> a.annotationType().getName().equals(ANNOTATION));
  }

  public boolean matches(String name) {
    return TestPattern.anyMatches(patterns, name);
  }

  public void noteSkipped(@Nullable String test) {
    notices.accept(Notice.Kind.SKIPPED_TEST, test + " is " + REASON + ".");
  }

  /** Adds the hint for the first test that fails without a finding, and returns true if it did. */
  public boolean hint(@Nullable String test, @Nullable Object thrown) {
    if (test != null
        && thrown instanceof Throwable failure
        && !(thrown instanceof RaceFailure)
        && !extension.isRepeating()) {
      observer.onException(test, failure);
      observer.onFailure(test, failure);
    }
    if (test == null
        || thrown instanceof RaceFailure
        || isWrongSql(thrown)
        || extension.isRepeating()
        || extension.hasExplained(test)
        || hinted.getAndSet(true)) {
      return false;
    }
    notices.accept(
        Notice.Kind.HINT,
        test
            + " failed without a finding. The agent slows tests down, which can break a test that depends on timing."
            + " To compare, run it without the agent (-Dredflag.skip in Maven, -Predflag.skip in Gradle)."
            + " To skip it under the agent only, use @DisabledUnderRedflag or the option disabledTests.");
    return true;
  }

  /** Returns true if a database has refused a statement's text, which no delay can cause. */
  private static boolean isWrongSql(@Nullable Object thrown) {
    return thrown instanceof Throwable failure
        && Throwables.chainOf(failure).stream()
            .anyMatch(
                cause ->
                    Reflective.declared(cause.getClass(), "getSQLState", 0) != null
                        && String.valueOf(Reflective.call(cause, "getSQLState")).startsWith("42"));
  }
}
