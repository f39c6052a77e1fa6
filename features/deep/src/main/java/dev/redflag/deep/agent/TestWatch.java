package dev.redflag.deep.agent;

import dev.redflag.agent.mode.frameworks.adapter.Framework;
import dev.redflag.agent.tests.TestExtension;
import dev.redflag.agent.tests.TestId;
import dev.redflag.agent.tests.TestObserver;
import dev.redflag.analysis.finding.Remark;
import dev.redflag.repeat.guard.Causes;
import dev.redflag.repeat.record.TestLog;
import dev.redflag.repeat.record.TestPlan;
import dev.redflag.runtime.thread.Contacts;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.text.Throwables;
import java.redflag.JvmHook;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Logs the tests of this JVM and what is charged to them, and skips those that a plan leaves out.
 */
final class TestWatch implements TestObserver {

  /**
   * The time from one start or end of a test or a set-up to the next.
   *
   * @param test the key of the running test, or else an empty string
   */
  record Phase(long number, String test) {}

  private record Start(long time, HeapProbe heap) {}

  /** By mark, the flags of {@link JvmHook} since the last test ended. */
  final byte[] entered;

  private final TestLog log;
  private volatile @Nullable TestPlan plan;

  /** A worker of exploration runs what it is asked for, and its test JVM logs the results. */
  private final boolean isWorker;

  /** The starts of what is running, the outermost first. Guarded by this, like all below. */
  private final Map<TestCase, Start> running = new LinkedHashMap<>();

  private final Causes causes = new Causes();

  /** A class that was set up gets its tear-down, even after its time. */
  private final Set<String> admittedClasses = new HashSet<>();

  private final Set<String> ended = new HashSet<>();

  private String lastAdmitted = "";
  private long lastEnd = now();
  private long events;
  private boolean hasStartedTest;
  private boolean isStopped;

  TestWatch(TestLog log, @Nullable TestPlan plan, boolean isRecorded, boolean isWorker) {
    this.log = log;
    this.plan = plan;
    this.isWorker = isWorker;
    this.entered = new byte[isRecorded ? MethodMarks.COUNT : 0];
  }

  private static long now() {
    return System.currentTimeMillis();
  }

  /** Follows the plan of the next pass, given the ids of the findings so far. */
  synchronized void beginPass(TestPlan next, List<String> findingIds) {
    plan = next;
    admittedClasses.clear();
    ended.clear();
    log.addNextPass(findingIds);
  }

  private TestPlan.@Nullable Launch launch() {
    TestPlan current = plan;
    return current == null ? null : current.launch();
  }

  synchronized boolean hasStartedTest() {
    return hasStartedTest;
  }

  /** Returns true if every planned test has ended or is out of time, and none is running. */
  synchronized boolean hasOnlyTearDownsLeft() {
    return plan != null
        && hasStartedTest
        && running.keySet().stream().noneMatch(TestCase::isRunningTest)
        && plan.lastStarts().entrySet().stream()
            .allMatch(test -> ended.contains(test.getKey()) || now() > test.getValue());
  }

  /** Returns how long the running test or set-up may wait at one line, in milliseconds. */
  long patienceIn(Phase phase) {
    TestPlan.Launch launch = Objects.requireNonNull(launch());
    return launch.patience().getOrDefault(phase.test(), launch.setUpPatience());
  }

  synchronized boolean isStopped() {
    return isStopped;
  }

  synchronized Phase phase() {
    return new Phase(
        events,
        running.keySet().stream()
            .filter(TestCase::isRunningTest)
            .map(test -> TestPlan.keyOf(test.name()))
            .findFirst()
            .orElse(""));
  }

  /** Logs what is running, given the line at which each waits, and lets no further test start. */
  synchronized void stop(UnaryOperator<String> lines) {
    isStopped = true;
    // JUnit 4 reports no class, but asks for its tests before it sets it up.
    (running.isEmpty() ? List.of(lastAdmitted) : causes.of(null))
        .stream()
            .map(TestPlan::keyOf)
            .forEach(name -> log.add(TestLog.Kind.STOPPED, name, lines.apply(name)));
  }

  @Override
  public boolean mayLeaveOut() {
    return plan != null && !isWorker;
  }

  @Override
  public synchronized boolean leavesOut(String name) {
    if (plan == null || isWorker || admittedClasses.contains(name)) {
      return false;
    }
    long lastStart = plan.lastStartOf(name);
    TestPlan.Launch launch = plan.launch();
    if (lastStart > 0 && launch != null && !hasStartedTest) {
      lastStart = Math.max(lastStart, launch.deadline());
    }
    boolean isLeftOut = isStopped || now() > lastStart;
    if (!isLeftOut) {
      lastAdmitted = TestId.classOf(TestPlan.keyOf(name));
    }
    if (!isLeftOut && name.indexOf('#') < 0) {
      admittedClasses.add(name);
    }
    return isLeftOut;
  }

  @Override
  public boolean isUnselected(String id) {
    TestPlan.Launch launch = launch();
    // Only TestNG's own ids are the same in a worker, which runs a class without its suite.
    return launch != null
        && (!isWorker || launch.framework() == Framework.TESTNG)
        && !launch.tests().includes(id)
        && !launch.tests().includesAsPart(id);
  }

  @Override
  public Turn turn() {
    TestPlan.Launch launch = launch();
    return launch == null ? Turn.EITHER : launch.turn();
  }

  @Override
  public Set<String> guessedClasses() {
    TestPlan.Launch launch = launch();
    return launch == null ? Set.of() : launch.guessed();
  }

  @Override
  public Set<String> unguardedMembers() {
    TestPlan.Launch launch = launch();
    return launch == null ? Set.of() : launch.unguarded();
  }

  @Override
  public synchronized void onStart(TestCase test) {
    events++;
    JvmHook.onTestStart();

    running.put(test, new Start(now(), new HeapProbe()));
    causes.onStart(test);
    if (test.isRunningTest()) {
      hasStartedTest |=
          plan == null
              || plan.lastStarts().isEmpty()
              || plan.lastStarts().containsKey(TestPlan.keyOf(test.name()));
      if (running.keySet().stream().filter(TestCase::isRunningTest).count() == 1) {
        clearOtherThreads();
      }
    }
  }

  /** What an application's threads do while it starts does not make its first test concurrent. */
  private void clearOtherThreads() {
    JvmHook.resetOverlap();
    for (int mark = 0; mark < entered.length; mark++) {
      entered[mark] = (byte) (entered[mark] & JvmHook.ENTERED);
    }
  }

  @Override
  public void onFailure(String name, Throwable thrown) {
    if (isWorker) {
      return;
    }
    log.add(TestLog.Kind.FAILED, TestPlan.keyOf(name), Remark.reasonOf(Throwables.rootOf(thrown)));
  }

  @Override
  public void onOutcome(String test, Outcome outcome, String reason) {
    if (!isWorker) {
      log.addOnce(TestLog.Kind.valueOf(outcome.name()), TestPlan.keyOf(test), reason);
    }
  }

  @Override
  public synchronized void onFinish(
      TestCase test, boolean isTest, TestExtension.@Nullable Result result) {
    events++;
    Start start = running.remove(test);
    causes.onFinish(test);
    String key = TestPlan.keyOf(test.name());
    if (start == null || result == null || isWorker) {
      return;
    } else if (result != TestExtension.Result.SUCCESSFUL) {
      log.add(
          result == TestExtension.Result.FAILED ? TestLog.Kind.FAILED : TestLog.Kind.ABORTED,
          key,
          "");
    } else if (isTest) {
      log.add(
          TestLog.Kind.PASSED, key, (now() - start.time) + " " + Math.max(0, start.time - lastEnd));
      if (start.heap.hasRunOut()) {
        log.addOnce(TestLog.Kind.FULL_HEAP, key, "");
      }
    }
    if (isTest) {
      lastEnd = now();
      ended.add(key);
      if (test.contacts.usedThread) {
        log.add(TestLog.Kind.THREADED, key, Long.toString(now() - start.time));
      }
      logEntries(key, test.contacts);
    }
  }

  private void logEntries(String key, Contacts contacts) {
    // A test that runs beside this one may have entered the same methods.
    boolean isAlone = running.keySet().stream().noneMatch(TestCase::isRunningTest);
    StringJoiner all = new StringJoiner(" ");
    StringJoiner beside = new StringJoiner(" ");
    for (int mark = 0; mark < entered.length; mark++) {
      if (entered[mark] != 0) {
        all.add(Integer.toString(mark));
        if (mark != MethodMarks.DATABASE && (entered[mark] & JvmHook.ENTERED_BESIDE_TEST) != 0) {
          beside.add(Integer.toString(mark));
        }
        entered[mark] = isAlone ? 0 : entered[mark];
      }
    }
    if (all.length() > 0) {
      log.add(TestLog.Kind.ENTERED, key, all.toString());
    }
    if (contacts.usedThread && JvmHook.hasOverlapped() && beside.length() > 0) {
      log.add(TestLog.Kind.CONCURRENT, key, beside.toString());
    }
    if (contacts.sharedAClass) {
      log.add(TestLog.Kind.SHARING, key, "");
    }
  }

  /** Logs that the running tests have called a method that writes to a database. */
  synchronized void chargeWriter(String method) {
    running.keySet().stream()
        .filter(TestCase::isRunningTest)
        .forEach(test -> log.addOnce(TestLog.Kind.WRITER, TestPlan.keyOf(test.name()), method));
  }
}
