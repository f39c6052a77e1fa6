package dev.redflag.agent.mode.explore.tests;

import dev.redflag.agent.mode.explore.search.Explorer;
import dev.redflag.agent.mode.explore.search.Subject;
import dev.redflag.agent.options.ExploreOptions;
import dev.redflag.agent.tests.RaceFailure;
import dev.redflag.analysis.explore.Failure;
import dev.redflag.report.text.FailureText;
import dev.redflag.runtime.mode.explore.hook.FailureHooks;
import dev.redflag.runtime.mode.explore.hook.ThreadHooks;
import dev.redflag.runtime.mode.explore.schedule.Outcome;
import dev.redflag.runtime.mode.explore.schedule.Schedules;
import dev.redflag.runtime.mode.explore.schedule.Schedules.Test;
import dev.redflag.runtime.mode.explore.schedule.Settings;
import dev.redflag.runtime.mode.explore.strategy.Strategy;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides whether a test is explored, and turns a failed schedule into the test's failure. */
public final class TestExplorer {
  static final String ANNOTATION = "dev.redflag.junit.Explore";

  private static final String PACKAGE = TestExplorer.class.getPackageName();
  private static final int SCHEDULES_OF_MARKED_TEST = 1_000;
  private static final int SCHEDULES_IN_SUITE = 100;
  private static final long MILLIS_IN_SUITE = 10_000;

  /** The exceptions by which a test skips itself. */
  private static final List<String> SKIPS =
      List.of("TestAbortedException", "AssumptionViolatedException", "SkipException");

  private final Explorer explorer;
  private final ExploreOptions options;

  public TestExplorer(Explorer explorer) {
    this.explorer = explorer;
    this.options = explorer.options();
  }

  /** Returns true if {@link #run} may do more than run a test once. */
  boolean concerns(String name, List<?> annotations) {
    String replayed = explorer.replayedSubject();
    return replayed != null
        ? replayed.equals(name)
        : (options.all() || Reflective.find(annotations, ANNOTATION) != null);
  }

  /**
   * Runs a test in place of its framework. A marked test runs only under the scheduler, because it
   * may hang otherwise. Any other test first runs as usual, and is explored only if it passes and
   * uses a second thread.
   *
   * @param annotations those of the test's method, followed by those of its class
   * @param first the run that the framework has prepared
   * @param again a further run, with its own set-up and tear-down
   */
  void run(String name, List<?> annotations, Test first, Test again) throws Throwable {
    if (!concerns(name, annotations) || ThreadHooks.isControlled()) {
      first.run();
      return;
    }
    Annotation mark = Reflective.find(annotations, ANNOTATION);
    boolean inSuite = mark == null && explorer.replayedSubject() == null;
    long activity = ThreadHooks.activity();
    FailureHooks.takeUncaught();
    if (inSuite) {
      first.run();
      if (ThreadHooks.activity() == activity) {
        return;
      }
      Schedules.awaitQuiet();
    }
    TestSubject subject = new TestSubject(name, again, inSuite, FailureHooks.takeUncaught());
    Explorer.Result result = explorer.explore(subject, limits(mark, subject));
    Failure failure = result.failure();
    if (failure != null && options.failsTests()) {
      AssertionError error = new RaceFailure(FailureText.ofTest(failure));
      error.setStackTrace(new StackTraceElement[0]); // The text and the cause say where it failed.
      throw error.initCause(withoutExplorerFrames(result.error()));
    } else if (subject.skip != null && !inSuite) {
      throw subject.skip;
    }
  }

  private static @Nullable Throwable withoutExplorerFrames(@Nullable Throwable error) {
    if (error != null) {
      error.setStackTrace(
          Stream.of(error.getStackTrace())
              .takeWhile(frame -> !frame.getClassName().startsWith(PACKAGE))
              .toArray(StackTraceElement[]::new));
    }
    return error;
  }

  private Explorer.Limits limits(@Nullable Annotation mark, TestSubject subject) {
    int schedules = mark == null ? SCHEDULES_IN_SUITE : SCHEDULES_OF_MARKED_TEST;
    if (mark != null && Reflective.get(mark, "schedules") instanceof Integer wanted) {
      schedules = Math.max(1, wanted);
    }
    long millis = (options.millis() == 0 && mark == null) ? MILLIS_IN_SUITE : options.millis();
    return new Explorer.Limits(
        options.schedules() == 0 ? schedules : options.schedules(),
        millis,
        explorer.seed(),
        done -> subject.skip == null);
  }

  private static final class TestSubject implements Subject {
    private final String name;
    private final Test test;
    private final boolean passedUncontrolled;
    private final Set<String> tolerated;
    private @Nullable Throwable skip;

    TestSubject(String name, Test test, boolean passedUncontrolled, Set<String> tolerated) {
      this.name = name;
      this.test = test;
      this.passedUncontrolled = passedUncontrolled;
      this.tolerated = tolerated;
    }

    @Override
    public String name() {
      return name;
    }

    @Override
    public boolean isProgram() {
      return false;
    }

    @Override
    public Outcome run(Settings settings, Strategy strategy) {
      return Schedules.runTest(settings, strategy, this::runUnlessSkipped);
    }

    private void runUnlessSkipped() throws Throwable {
      try {
        test.run();
      } catch (RuntimeException e) {
        if (!SKIPS.contains(e.getClass().getSimpleName())) {
          throw e;
        }
        skip = e;
      }
    }

    @Override
    public Set<String> toleratedExceptions() {
      return tolerated;
    }

    @Override
    public boolean hasPassedUncontrolled() {
      return passedUncontrolled;
    }

    @Override
    public boolean passesUncontrolled() {
      try {
        test.run();
        return true;
      } catch (Throwable failure) {
        return false;
      } finally {
        Schedules.awaitQuiet();
      }
    }
  }
}
