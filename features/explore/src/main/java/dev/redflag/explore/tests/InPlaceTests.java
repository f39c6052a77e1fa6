package dev.redflag.explore.tests;

import dev.redflag.agent.options.ExploreOptions;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.tests.FoundTest;
import dev.redflag.agent.tests.TestId;
import dev.redflag.agent.tests.TestIds;
import dev.redflag.agent.tests.TestNode;
import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.Reason;
import dev.redflag.analysis.run.Notice;
import dev.redflag.explore.runtime.schedule.Schedules;
import dev.redflag.explore.runtime.schedule.Turns;
import dev.redflag.explore.search.CapturedOutput;
import dev.redflag.explore.search.SearchListener;
import dev.redflag.explore.worker.ControlledJvm;
import dev.redflag.explore.worker.Investigation;
import dev.redflag.explore.worker.Supervisor;
import dev.redflag.explore.worker.Target;
import dev.redflag.runtime.thread.TestCase;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Explores tests in the test JVM itself, for classes that a worker cannot set up. The schedules
 * take the place of a test's ordinary run, and no new JVM confirms a failure.
 */
public final class InPlaceTests extends ControlledTests {
  private final ControlledJvm jvm;
  private final ExploreOptions options;

  /** These are separate, because creating an id counts an invocation. */
  private final TestIds startedIds = new TestIds();

  private final Explorations explorations;

  /** The only thread whose tests are explored, because a JVM runs one schedule at a time. */
  private volatile @Nullable Thread runner;

  /** The tests that were selected for exploration and have not been taken yet, by their threads. */
  private final Map<Thread, FoundTest> pending = Collections.synchronizedMap(new HashMap<>());

  private record Job(Target target, boolean hasPassed, Supervisor supervisor)
      implements Investigation.Test {}

  public InPlaceTests(ControlledJvm jvm) {
    this.jvm = jvm;
    this.options = jvm.results().options();
    this.explorations = new Explorations(jvm.results(), "");
  }

  @Override
  public synchronized void onTestsBegin() {
    if (Turns.active() == null) {
      runner = Thread.currentThread();
      Schedules.beginSetUp(0);
    }
  }

  @Override
  public void onStart(TestNode node, TestCase execution) {
    if (!node.isTest() || isRepeating()) {
      return;
    }
    offer(node.find(startedIds));
  }

  @Override
  public void onReached(FoundTest test) {
    ControlledJvm.unobserved(
        () -> {
          offer(test);
          return test;
        });
  }

  private void offer(FoundTest test) {
    pending.compute(
        Thread.currentThread(),
        (thread, old) -> (options.suite() || test.isMarked()) ? test : null);
  }

  @Override
  public Addition onFinish(TestNode node, TestCase execution, Result result) {
    FoundTest missed = pending.remove(Thread.currentThread());
    if (missed == null) {
      return Addition.NONE;
    }
    Reason reason;

    if (Explorations.isExcluded(missed, options)) {
      reason = Reason.EXCLUDED;
    } else if (result != Result.SUCCESSFUL) {
      reason = Explorations.DID_NOT_PASS;

    } else {
      reason =
          Reason.of("the option in-place needs tests of JUnit or TestNG that run one at a time");
      RunNotices.add(
          Notice.Kind.WARNING,
          "the tests of "
              + missed.id().className()
              + " run only once, because "
              + reason
              + ". Remove that option to explore them in a worker JVM.");
    }
    jvm.results().addQuietly(ExploredTest.notExplored(missed.id().name(), reason));
    return Addition.NONE;
  }

  @Override
  public Admission admit(TestId test) {
    return ControlledJvm.unobserved(this::mayTakePending) ? Admission.TAKE : Admission.RUN;
  }

  private boolean mayTakePending() {
    Thread me = Thread.currentThread();
    FoundTest test = pending.get(me);
    return me.equals(runner) && test != null && !Explorations.isExcluded(test, options);
  }

  @Override
  public void run(TestId id, Schedules.Test body) throws Throwable {
    TestSubject subject =
        new TestSubject(id.name(), List.of(id.path()), body, new CapturedOutput());
    Exploration result = betweenSetUps(() -> explore(id, subject));
    ExploredTest entry = result.tests().get(0);
    if (!result.openFailures().isEmpty() && options.failsTests()) {
      throw TestSubject.errorOf(result.openFailures().get(0));
    } else if (!entry.isExplored()) {
      subject.rethrowSkip();
    }
    if (!subject.hasPassed()) {
      body.run(); // A test passes only if it has run to its end.
    }
  }

  private Exploration explore(TestId id, TestSubject subject) {
    FoundTest found = Objects.requireNonNull(pending.remove(Thread.currentThread()));
    if (found.mark().weakMemory() && !options.weakMemory()) {
      RunNotices.add(
          Notice.Kind.INCOMPLETE,
          id.name()
              + " asks for stale reads, but had none. With the option in-place, add the option weak-memory.");
    }
    Supervisor supervisor = explorations.supervisor();
    SearchListener progress =
        soFar -> {
          supervisor.onSchedules(soFar.test().schedules());
          supervisor.onWait();
        };
    Investigation investigation =
        jvm.results()
            .investigation(
                new Job(
                    new Target(id, List.of(), Map.of(), Set.of(), found.isMarked()),
                    false,
                    supervisor),
                limits -> jvm.explorer().search(subject, limits, progress),
                null);
    return explorations
        .explore(
            new FoundTest(id, found.node(), found.type(), found.displayName(), found.mark()),
            investigation,
            Set.of())
        .exploration();
  }
}
