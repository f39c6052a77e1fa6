package dev.redflag.deep.agent;

import dev.redflag.agent.lifecycle.OwnThread;
import dev.redflag.agent.mode.FullRun;
import dev.redflag.agent.tests.TestExtension;
import dev.redflag.agent.tests.TestId;
import dev.redflag.agent.tests.TestObserver;
import dev.redflag.agent.tests.TestTracker;
import dev.redflag.runtime.hook.OutputListener;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Work;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.Path;
import java.redflag.JvmHook;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Logs what the tests of this JVM do. In a repetition it also follows the plan, and refuses every
 * {@link OutsideEffect}: a test may set up a shared client that another test had set up in the
 * ordinary run.
 */
final class TestWatch implements TestObserver, OutputListener {
  private final FullRun run;
  private final TestLog log;
  private final @Nullable TestPlan plan;
  private final boolean[] entered;

  /** The start times of what is running, the outermost first. Guarded by this, like all below. */
  private final Map<TestCase, Long> running = new LinkedHashMap<>();

  private final Set<Object> logged = new HashSet<>();

  /** The effects between two tests, of which either class may be the cause. */
  private final Set<OutsideEffect> unclaimed = new HashSet<>();

  private String lastClass = "";

  TestWatch(FullRun run) {
    this.run = run;
    this.log = new TestLog(run.options().deep());
    try {
      this.plan = TestPlan.readFrom(run.options().deep());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    this.entered = new boolean[plan == null ? MethodMarks.COUNT : 0];
  }

  /**
   * Adds the hooks. They follow the detector's, which then sees the classes as in any other run.
   */
  void start() {
    JvmHook.watch(this, entered);
    try {
      OutputPatch.install(run.instrumentation());
    } catch (ClassNotFoundException | UnmodifiableClassException e) {
      throw new IllegalStateException("the sockets of this JDK cannot be watched", e);
    }
    TestPlan known = plan;
    if (known == null) {
      run.instrumentation().addTransformer(new MethodMarks(run.roles(), this::addCode), true);
    } else if (!run.options().explore().worker()) {
      OwnThread.start("Redflag deadline", () -> stopAt(known.end()));
    }
  }

  private synchronized void addCode(Path root) {
    if (logged.add(root)) {
      log.add(TestLog.Kind.CODE, "", root.toString());
    }
  }

  private void stopAt(long end) {
    for (long left = end - now(); left > 0; left = end - now()) {
      try {
        Thread.sleep(left);
      } catch (InterruptedException e) {
        // A test has interrupted every thread.
      }
    }
    TestTracker.unobserved(t -> abandonTests());
    Runtime.getRuntime().halt(0); // The agent writes its report first.
  }

  private synchronized boolean abandonTests() {
    for (TestCase test : running.keySet()) {
      if (test.isRunningTest()) {
        log.add(TestLog.Kind.STOPPED, TestPlan.keyOf(test.name()), "");
      }
    }
    run.context().tests().abandonRunningTests();
    return true;
  }

  private static long now() {
    return System.currentTimeMillis();
  }

  @Override
  public boolean leavesOut(String name) {
    return plan != null
        && !run.options().explore().worker()
        && (!plan.allows(name) || now() > plan.lastStart());
  }

  @Override
  public synchronized void onStart(TestCase test) {
    running.put(test, now());
    lastClass = TestId.classOf(TestPlan.keyOf(test.name()));
    unclaimed.forEach(effect -> charge(lastClass, effect));
    unclaimed.clear();
  }

  @Override
  public synchronized void onFinish(TestCase test, TestExtension.@Nullable Result result) {
    Long start = running.remove(test);
    if (result == null || start == null || run.options().explore().worker()) {
      return;
    }
    String key = TestPlan.keyOf(test.name());
    TestLog.Kind outcome =
        switch (result) {
          case SUCCESSFUL -> TestLog.Kind.PASSED;
          case ABORTED -> TestLog.Kind.ABORTED;
          case FAILED -> TestLog.Kind.FAILED;
        };
    log.add(outcome, key, Long.toString(now() - start));
    if (test.contacts.usedThread) {
      log.add(TestLog.Kind.CONCURRENT, key, "");
    }
    logEntries(TestId.classOf(key));
  }

  private void logEntries(String className) {
    StringJoiner marks = new StringJoiner(" ");
    for (int mark = 0; mark < entered.length; mark++) {
      if (entered[mark]) {
        // A test that runs beside this one may have entered the method too.
        entered[mark] = running.keySet().stream().anyMatch(TestCase::isRunningTest);
        marks.add(Integer.toString(mark));
      }
    }
    if (marks.length() > 0) {
      log.add(TestLog.Kind.ENTERED, className, marks.toString());
    }
  }

  @Override
  public void onOutput(Object target) throws IOException {
    OutsideEffect effect = TestTracker.unobserved(t -> note(t, target));
    if (effect != null && plan != null) {
      throw new IOException("Redflag does not let a repeated test reach " + effect.target());
    }
  }

  private @Nullable OutsideEffect note(ThreadState t, Object target) {
    OutsideEffect effect = OutsideEffect.of(target, run.options().twins().rowHosts());
    if (effect != null) {
      chargeCauses(t.history.work, effect);
    }
    return effect;
  }

  /** Charges every test that may be the cause, or else the class that is being set up. */
  private synchronized void chargeCauses(@Nullable Work work, OutsideEffect effect) {
    List<TestCase> causes = new ArrayList<>(running.keySet());
    if (causes.stream().anyMatch(TestCase::isRunningTest)) {
      causes.removeIf(TestCase::isRunningContainer);
    } else if (!causes.isEmpty()) {
      causes.subList(0, causes.size() - 1).clear();
    } else {
      charge(lastClass, effect);
      unclaimed.add(effect);
    }
    if (work != null && work.source() == Work.Source.TASK) {
      causes.add(work.test()); // The test may have ended before its task.
    }
    causes.forEach(cause -> charge(TestPlan.keyOf(cause.name()), effect));
  }

  private void charge(String name, OutsideEffect effect) {
    if (!name.isEmpty() && logged.add(List.of(name, effect))) {
      log.add(effect.kind(), name, effect.target());
    }
  }
}
