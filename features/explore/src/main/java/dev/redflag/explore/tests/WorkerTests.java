package dev.redflag.explore.tests;

import dev.redflag.agent.output.StandardError;
import dev.redflag.agent.tests.FoundTest;
import dev.redflag.agent.tests.TestId;
import dev.redflag.agent.tests.TestNode;
import dev.redflag.analysis.explore.Reason;
import dev.redflag.explore.runtime.schedule.Schedules;
import dev.redflag.explore.search.CapturedOutput;
import dev.redflag.explore.tests.ControlledTests.Admission;
import dev.redflag.explore.worker.ControlledJvm;
import dev.redflag.explore.worker.Reply;
import dev.redflag.explore.worker.Request;
import dev.redflag.explore.worker.Target;
import dev.redflag.explore.worker.Worker;
import dev.redflag.explore.worker.WorkerChannel;
import dev.redflag.repeat.guard.GuardModule;
import dev.redflag.repeat.launch.TestLauncher;
import dev.redflag.repeat.launch.TestSelection;
import dev.redflag.runtime.race.Races;
import dev.redflag.text.Throwables;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The main loop of a worker JVM. It runs a test class, skips its tests until it reaches the
 * requested one, and waits there for the next request. The class's set-up thus runs only once, and
 * its tear-down never. A request for another class starts that class in place of the tear-down.
 */
public final class WorkerTests extends ControlledTests {

  private final ControlledJvm jvm;
  private final WorkerChannel channel;
  private final Function<String, TestLauncher> launchers;
  private final CapturedOutput output = new CapturedOutput();
  private @Nullable Request request;
  private boolean hasSeenTest;

  private Supplier<@Nullable Throwable> firstFailure = () -> null;
  private String runningClass = "";

  public WorkerTests(
      ControlledJvm jvm, WorkerChannel channel, Function<String, TestLauncher> launchers) {
    this.launchers = launchers;
    this.jvm = jvm;
    this.channel = channel;
  }

  /** Serves requests until the JVM is killed. */
  public void run() {
    request = ControlledJvm.unobserved(channel::next);
    onRequestedTest(target().isRequested());
    System.setIn(InputStream.nullInputStream());
    output.install();
    Schedules.beginSetUp(wanted().className().hashCode());
    onClassEnd(runClass());
  }

  private @Nullable Throwable runClass() {
    runningClass = wanted().className();
    hasSeenTest = false;
    TestLauncher launcher = launchers.apply(wanted().framework());
    firstFailure = launcher::firstFailure;
    jvm.project().setSubject(wanted().name());
    try {
      launcher.run(
          new TestSelection(
              List.of(runningClass), target().parameters(), target().selected(), List.of()));
      return null;
    } catch (InvocationTargetException e) {
      return e.getCause();
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      return e;
    }
  }

  /** Goes on with other classes and never returns, so that the framework tears nothing down. */
  @Override
  public void onClassEnd(@Nullable Throwable ofSetUp) {
    refuseRequests(ofSetUp);
    while (true) {
      refuseRequests(runClass());
    }
  }

  /** Refuses all requests until one names another class. */
  private void refuseRequests(@Nullable Throwable ofSetUp) {
    Throwable failure = ofSetUp == null ? firstFailure.get() : ofSetUp;
    // A later failure may be that of another test, or of one method's arguments.
    Reply.State state =
        (failure != null && !hasSeenTest) ? Reply.State.SET_UP_FAILED : Reply.State.NOT_REACHED;
    Reason reason =
        failure == null
            ? Reason.of("a worker JVM did not reach it")
            : new Reason(
                Reason.Cause.FAILED_IN_WORKER,
                "its class failed in a worker JVM (" + describe(failure) + ")");
    while (wanted().className().equals(runningClass)) {
      answer(current -> channel.refuse(current, state, wanted().name(), reason));
    }
  }

  /** A framework wraps the cause, such as a locked file, in exceptions that say little. */
  private static String describe(Throwable failure) {
    List<String> chain =
        Throwables.chainOf(failure).stream()
            .map(cause -> cause.toString().lines().findFirst().orElse(""))
            .toList();
    return chain.get(0) + (chain.size() == 1 ? "" : ", caused by " + chain.get(chain.size() - 1));
  }

  private Target target() {
    return Objects.requireNonNull(Objects.requireNonNull(request).target());
  }

  private TestId wanted() {
    return target().test();
  }

  @Override
  public boolean isWorker() {
    return true;
  }

  @Override
  public boolean skipsNode(TestNode node) {
    boolean skips = Schedules.isInSetUp() && !node.leadsTo(target().paths(), ids());
    hasSeenTest |= !skips && node.isMethod();
    return skips;
  }

  @Override
  public boolean isUnselected(String id) {
    return !target().selected().isEmpty() && !target().selected().contains(id);
  }

  /** After a failed set-up, a framework may still go through the tests in order to skip them. */
  @Override
  public void onReached(FoundTest test) {
    if (!hasSeenTest && firstFailure.get() != null) {
      onClassEnd(null);
    }
  }

  /** The test JVM judges the failures of a worker. */
  @Override
  public boolean hasExplained(String test) {
    return true;
  }

  @Override
  public Admission admit(TestId test) {
    if (test.isAt(wanted().path())) {
      return Admission.TAKE;
    } else if (target().earlier().stream().noneMatch(test::isAt)) {
      return Admission.SKIP;
    }
    onRequestedTest(false);
    Races.pause(true); // The races of an earlier test must not fail the requested one.
    return Admission.RUN;
  }

  @Override
  public void run(TestId test, Schedules.Test body) {
    hasSeenTest = true;
    Races.pause(false);
    while (test.isAt(wanted().path())) {
      onRequestedTest(target().isRequested());
      answer(
          current ->
              channel.serve(
                  current, new TestSubject(wanted().name(), target().paths(), body, output)));
    }
  }

  private static void onRequestedTest(boolean isRunning) {
    Objects.requireNonNull(GuardModule.guard()).onRequestedTest(isRunning);
  }

  private interface Answer {
    void give(Request request) throws IOException;
  }

  /** Answers the request, and waits for the next one. The other threads stand still meanwhile. */
  private void answer(Answer answer) {
    Schedules.endSetUp();
    try {
      request =
          ControlledJvm.unobserved(
              () -> {
                answer.give(Objects.requireNonNull(request));
                return channel.next();
              });
    } catch (RuntimeException | Error e) {
      StandardError.write(
          "an internal error occurred: " + e + " at " + e.getStackTrace()[0] + "\n");
      // The framework would take the error for that of the test.
      Runtime.getRuntime().halt(Worker.INTERNAL_ERROR);
    }
    Schedules.beginSetUp(wanted().key().hashCode());
  }
}
