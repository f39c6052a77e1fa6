package dev.redflag.explore.tests;

import dev.redflag.agent.options.ExploreOptions;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.tests.FoundTest;
import dev.redflag.agent.tests.TestExtension;
import dev.redflag.agent.tests.TestId;
import dev.redflag.agent.tests.TestIds;
import dev.redflag.agent.tests.TestNode;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.Reason;
import dev.redflag.analysis.run.Notice;
import dev.redflag.explore.worker.Results;
import dev.redflag.repeat.guard.Guard;
import dev.redflag.repeat.guard.GuardModule;
import dev.redflag.runtime.thread.TestCase;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Has worker JVMs explore the tests of this one, which itself has no scheduling points. A marked
 * test that is known early is explored before its ordinary run, which is left out if it might fail
 * or hang. Any other test is explored after its ordinary run.
 */
public final class TestExplorer implements TestExtension {
  private final Results results;
  private final ExploreOptions options;
  private final MarkWatcher marks;

  /** Read when the agent starts, because Surefire later replaces the property. */
  private final String classPath = System.getProperty("java.class.path", "");

  private final TestIds ids = new TestIds();
  private final Map<Object, ThreadUse> running =
      Collections.synchronizedMap(new IdentityHashMap<>());
  private final Map<Object, Explored> exploredEarly =
      Collections.synchronizedMap(new IdentityHashMap<>());

  /** The tests whose failure needs no hint that the agent may be its cause. */
  private final Set<String> explained = Collections.synchronizedSet(new HashSet<>());

  /** By outermost class. */
  private final Map<String, ClassContext> contexts = Collections.synchronizedMap(new HashMap<>());

  /**
   * By name, the running tests of a suite. A framework may report a failure before the end of its
   * test.
   */
  private final Map<String, TestCase> executions = Collections.synchronizedMap(new HashMap<>());

  /** Exists from the first test that may need exploration. */
  private volatile @Nullable Explorations explorations;

  public TestExplorer(Results results, MarkWatcher marks) {
    this.results = results;
    this.options = results.options();
    this.marks = marks;
  }

  /** Returns true while no test can need exploration. */
  private boolean isIdle() {
    return !options.suite() && !marks.hasSeenMark();
  }

  private synchronized Explorations explorations() {
    Explorations known = explorations;
    if (known == null) {

      known = new Explorations(results, classPath);
      explorations = known;
    }
    return known;
  }

  private ClassContext contextOf(String test) {
    return contexts.computeIfAbsent(outermostClassOf(test), name -> new ClassContext());
  }

  private static String outermostClassOf(String test) {
    String type = TestId.classOf(test);
    return type.indexOf('$') < 0 ? type : type.substring(0, type.indexOf('$'));
  }

  @Override
  public @Nullable TestIds ids() {
    return isIdle() ? null : ids;
  }

  @Override
  public boolean replaces(TestNode node, Runnable ordinaryRun) {
    if (isIdle() || !node.isKnownEarly()) {
      return false;
    }
    FoundTest test = node.find(ids);
    if (!test.isMarked() || isExcluded(test)) {
      return false;
    }
    Explored explored = explorations().explore(test, contextOf(test.id().name()), false, Set.of());
    boolean watched = explored.expectsHang();
    if (watched) {
      explored =
          explorations().decide(explored, WatchedRun.of(ordinaryRun, explorations().supervisor()));
    }
    exploredEarly.put(node.source(), explored);
    return watched
        || explored.exploration().failures().stream().anyMatch(failure -> !failure.suspected());
  }

  @Override
  public void onStart(TestNode test, TestCase execution) {
    if (isIdle()) {
      return;
    }
    explorations().onTestOf(TestId.classOf(execution.name()));
    contextOf(execution.name());
    if (options.suite()) {
      running.put(test.source(), new ThreadUse());
      executions.put(execution.name(), execution);
    }
  }

  @Override
  public Addition onFinish(TestNode node, TestCase execution, Result result) {
    if (isIdle()) {
      return Addition.NONE;
    }
    ThreadUse use = running.remove(node.source());
    executions.remove(execution.name());
    if (!node.isTest()) {
      if (node.isOutermostClass()) {
        contexts.remove(outermostClassOf(execution.name()));
        explorations().onClassEnd();
      }
      return Addition.NONE;
    }
    Explored early = exploredEarly.remove(node.source());
    FoundTest test = early == null ? node.find(ids) : early.test();
    if (result == Result.FAILED && !contextOf(test.id().name()).earlier().isEmpty()) {
      explained.add(execution.name());
      RunNotices.add(
          Notice.Kind.WARNING,
          test.id().name()
              + " failed after a worker JVM had repeated earlier tests of its class. If one of them changes a file or a database, mark it with @NotExplored, so that it runs only once.");
    }
    Explored explored =
        early == null
            ? exploreLate(test, execution, result, use)
            : explorations().decide(early, result);
    if (result == Result.SUCCESSFUL
        && !isExcluded(test)
        && (test.isMarked() || !isStopped(test))
        && (explored == null || explored.canRunInWorker())) {
      contextOf(test.id().name()).onPassed(test);
    }
    return explored == null ? Addition.NONE : explorations().report(explored, execution.name());
  }

  private @Nullable Explored exploreLate(
      FoundTest test, TestCase execution, Result result, @Nullable ThreadUse use) {
    Reason reason;

    if (use == null && !test.isMarked()) {
      return null;
    } else if (isExcluded(test)) {
      reason = Reason.EXCLUDED;
    } else if (result == Result.ABORTED
        || (result == Result.FAILED && !test.isMarked() && !execution.contacts.usedThread)) {
      reason = Explorations.DID_NOT_PASS;
    } else if (use != null && !test.isMarked() && !execution.contacts.usedThread) {
      reason = Reason.NO_SECOND_THREAD;
    } else if (isStopped(test)) {
      reason = Reason.of("Redflag has refused one of its effects");
    } else if (!test.isMarked()
        && !contextOf(test.id().name()).canRepeat(test.node().prerequisites())) {
      reason = Reason.of("it depends on a test that a worker JVM cannot repeat");
    } else {
      Explored explored =
          explorations()
              .explore(
                  test,
                  contextOf(test.id().name()),
                  result == Result.SUCCESSFUL,
                  use == null ? Set.of() : use.stillAlive());
      if (result == Result.FAILED && explored.exploration().tests().get(0).isExplored()) {
        explained.add(execution.name());
      }
      return result == Result.FAILED ? explorations().explainFailure(explored) : explored;
    }
    results.addQuietly(
        ExploredTest.notExplored(test.id().name(), reason).withDisplayName(test.displayName()));
    return null;
  }

  @Override
  public boolean hasExplained(String test) {
    TestCase execution = executions.get(test);
    return explained.remove(test) || (execution != null && execution.contacts.usedThread);
  }

  private static boolean isStopped(FoundTest test) {
    Guard guard = GuardModule.guard();
    return guard != null && guard.hasStopped(test.id().method());
  }

  private boolean isExcluded(FoundTest test) {
    return Explorations.isExcluded(test, options);
  }
}
