package dev.redflag.agent.mode.explore.tests;

import dev.redflag.agent.mode.explore.frameworks.Launchers;
import dev.redflag.agent.mode.explore.frameworks.Repeaters;
import dev.redflag.agent.mode.explore.frameworks.TestId;
import dev.redflag.agent.mode.explore.search.CapturedOutput;
import dev.redflag.agent.mode.explore.worker.ControlledJvm;
import dev.redflag.agent.mode.explore.worker.Request;
import dev.redflag.agent.mode.explore.worker.Worker;
import dev.redflag.agent.mode.explore.worker.WorkerChannel;
import dev.redflag.agent.output.StandardError;
import dev.redflag.runtime.mode.explore.schedule.Schedules;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The main loop of a worker JVM. It runs a test class, skips its tests until it reaches the
 * requested one, and waits there for the next request. The class's set-up thus runs only once.
 */
public final class WorkerTests implements ControlledTests {
  /** The start of the reason for a test whose class cannot be set up a second time. */
  static final String SET_UP_FAILED = "its class failed in a worker JVM";

  private final ControlledJvm jvm;
  private final WorkerChannel channel;
  private final Repeaters repeaters = new Repeaters(this);
  private final CapturedOutput output = new CapturedOutput();
  private @Nullable Request request;

  /** Whether the framework has begun to run the class since the request arrived. */
  private boolean seesWholeClass;

  public WorkerTests(ControlledJvm jvm, WorkerChannel channel) {
    this.jvm = jvm;
    this.channel = channel;
  }

  @Override
  public Repeaters repeaters() {
    return repeaters;
  }

  @Override
  public void onTestsBegin() {}

  /** Serves requests until the JVM is killed. */
  public void run() {
    request =
        ControlledJvm.unobserved(
            () -> {
              channel.restoreProperties();
              return channel.next();
            });
    System.setIn(InputStream.nullInputStream());
    output.install();
    jvm.project().setSubject(wanted().name());
    Schedules.beginSetUp(wanted().className().hashCode());
    while (true) {
      seesWholeClass = true;
      repeaters.restart();
      Throwable failure = runClass();
      if (seesWholeClass) {
        String reason =
            failure == null
                ? "a worker JVM did not reach it"
                : SET_UP_FAILED + " (" + failure.toString().lines().findFirst().orElse("") + ")";
        answer(done -> channel.refuse(done, wanted().name(), reason));
      }
    }
  }

  private @Nullable Throwable runClass() {
    try {
      return Launchers.runClassOf(wanted());
    } catch (InvocationTargetException e) {
      return e.getCause();
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      return e;
    }
  }

  private TestId wanted() {
    return Objects.requireNonNull(Objects.requireNonNull(request).test());
  }

  @Override
  public boolean skipsNode(Object descriptor) {
    return Schedules.isInSetUp() && !wanted().isWithin(descriptor);
  }

  @Override
  public boolean skipsMethod(Class<?> type, @Nullable Method method) {
    return repeaters.skipsTestNgMethod();
  }

  @Override
  public boolean takes(TestId test) {
    return test.key().equals(wanted().key()) && test.name().equals(wanted().name());
  }

  @Override
  public boolean skipsOthers() {
    return true;
  }

  @Override
  public void run(TestId test, Schedules.Test body) {
    while (takes(test)) {
      answer(current -> channel.serve(current, new TestSubject(test.name(), body, output)));
    }
    seesWholeClass = false;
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
