package dev.redflag.explore.tests;

import dev.redflag.agent.tests.TestId;
import dev.redflag.agent.tests.TestNode;
import dev.redflag.analysis.explore.ScheduleFile;
import dev.redflag.analysis.explore.TestPath;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.explore.runtime.schedule.Schedules;
import dev.redflag.explore.runtime.schedule.Turns;
import dev.redflag.explore.search.CapturedOutput;
import dev.redflag.explore.search.FileReplay;
import dev.redflag.explore.search.Forcing;
import dev.redflag.explore.worker.ControlledJvm;
import dev.redflag.runtime.thread.OwnPackages;
import dev.redflag.text.TestNames;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs tests under the scheduler in the test JVM itself, where a debugger can stop them. It does so
 * for a replay, which skips all other tests, and for {@code redflag confirm}.
 */
public final class ReplayedTests extends ControlledTests {
  private final ControlledJvm jvm;
  private final @Nullable String replayed;

  /**
   * The earlier tests, followed by the replayed one. Older files name the test only as the subject.
   */
  private final List<TestPath> paths;

  private boolean failed;

  public ReplayedTests(ControlledJvm jvm) {
    this.jvm = jvm;
    this.replayed = jvm.replay() == null ? null : jvm.replay().subject();
    this.paths = jvm.replay() == null ? List.of() : jvm.replay().context().tests();
    if (replayed != null) {
      jvm.project().setSubject(replayed);
    }
  }

  @Override
  public synchronized void onTestsBegin() {
    if (Turns.active() == null && (replayed != null || jvm.steering() != null)) {
      Schedules.beginSetUp(replayed == null ? 0 : TestId.classOf(replayed).hashCode());
    }
  }

  @Override
  public boolean skipsMethod(Class<?> type, @Nullable Method method) {
    if (replayed == null || !replayed.contains("#")) {
      return false;
    }
    Stream<String> methods =
        Stream.concat(
            paths.stream().map(TestPath::method), Stream.of(TestNames.methodOf(replayed)));
    if (method == null) {
      // A suite, an enclosing class or a superclass may contain the test.
      return !isSuite(type)
          && methods.noneMatch(
              name -> (TestId.classOf(name) + '$').startsWith(type.getName() + '$'));
    }
    return methods.noneMatch(name -> name.endsWith('#' + method.getName()));
  }

  @Override
  public boolean skipsNode(TestNode node) {
    return Schedules.isInSetUp()
        && node.isKnownEarly()
        && admit(node.find(ids()).id()) == Admission.SKIP;
  }

  private static boolean isSuite(Class<?> type) {
    return Stream.of(type.getAnnotations()).anyMatch(a -> a.toString().contains("Suite"));
  }

  @Override
  public Admission admit(TestId test) {
    if (replayed == null) {
      return Admission.TAKE;
    }
    boolean wanted =
        paths.isEmpty() ? replayed.equals(test.name()) : test.isAt(paths.get(paths.size() - 1));
    if (wanted && !failed) {
      return Admission.TAKE;
    }
    return (!failed && paths.stream().anyMatch(test::isAt)) ? Admission.RUN : Admission.SKIP;
  }

  @Override
  public void run(TestId test, Schedules.Test body) {
    String name = replayed == null ? test.name() : replayed;
    AssertionError error =
        betweenSetUps(() -> run(new TestSubject(name, paths, body, new CapturedOutput())))
            .orElse(null);
    if (error != null && jvm.results().options().failsTests()) {
      throw error;
    }
  }

  private Optional<AssertionError> run(TestSubject subject) throws IOException {
    ScheduleFile file = jvm.replay();
    if (file == null) {
      new Forcing(Objects.requireNonNull(jvm.steering()), subject).run();
      return Optional.empty();
    }
    FileReplay.Result result = jvm.results().replay(subject, file);
    Failure failure = result.failure();
    failed = failure != null;
    if (failure == null || !failure.fails()) {
      return Optional.empty();
    }
    AssertionError error = TestSubject.errorOf(failure);
    error.initCause(withoutExplorerFrames(result.error()));
    return Optional.of(error);
  }

  private static @Nullable Throwable withoutExplorerFrames(@Nullable Throwable error) {
    if (error != null) {
      error.setStackTrace(
          Stream.of(error.getStackTrace())
              .takeWhile(frame -> !OwnPackages.isAgent(frame.getClassName()))
              .toArray(StackTraceElement[]::new));
    }
    return error;
  }
}
