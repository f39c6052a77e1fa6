package dev.redflag.agent.mode.explore.tests;

import dev.redflag.agent.lifecycle.JvmEnd;
import dev.redflag.agent.mode.explore.frameworks.FoundTest;
import dev.redflag.agent.mode.explore.frameworks.TestFinder;
import dev.redflag.agent.mode.explore.frameworks.TestId;
import dev.redflag.agent.mode.explore.search.Explorer;
import dev.redflag.agent.mode.explore.search.Limits;
import dev.redflag.agent.mode.explore.worker.Results;
import dev.redflag.agent.options.ExploreOptions;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.tests.TestExtension;
import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.Failure;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.run.Notice;
import dev.redflag.runtime.thread.TestCase;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Has worker JVMs explore the tests of this one, which itself has no scheduling points. A marked
 * Jupiter test is explored before its ordinary run, which is left out if it might fail or hang. Any
 * other test is explored after its ordinary run has passed.
 */
public final class TestExplorer implements TestExtension {
  private static final int SCHEDULES_OF_MARKED_TEST = 1_000;
  private static final int SCHEDULES_IN_SUITE = 100;
  private static final long MILLIS_IN_SUITE = 10_000;

  /** How many of the schedules that other tests have saved one test may use. */
  private static final int MAX_EXTRA_SCHEDULES = 400;

  private final Results results;
  private final ExploreOptions options;
  private final MarkWatcher marks;
  private final TestFinder finder = new TestFinder();
  private final ClassWorkers workers;

  /** Guards the workers and the saved schedules. Tests that only run need not wait for it. */
  private final ReentrantLock exploring = new ReentrantLock();

  private final Map<Object, ThreadUse> running =
      Collections.synchronizedMap(new IdentityHashMap<>());
  private final Map<Object, Explored> exploredEarly =
      Collections.synchronizedMap(new IdentityHashMap<>());
  private volatile @Nullable ThreadUse ofRunner;
  private long savedSchedules;

  private record Explored(List<Failure> failures, List<Finding> findings) {
    static final Explored NOTHING = new Explored(List.of(), List.of());
  }

  public TestExplorer(Results results, MarkWatcher marks) {
    this.marks = marks;
    this.results = results;
    this.options = results.options();
    this.workers = new ClassWorkers(results);
  }

  /** Returns true while no test can need exploration. */
  private boolean isIdle() {
    return !options.all() && !marks.hasSeenMark();
  }

  @Override
  public boolean replaces(Object descriptor) {
    if (isIdle()) {
      return false;
    }
    noteRunner();
    if (!TestFinder.isMarkedJupiterTest(descriptor)) {
      return false;
    }
    Explored explored = explore(finder.find(descriptor, ""), Set.of());
    exploredEarly.put(descriptor, explored);
    return explored.failures().stream().anyMatch(failure -> !failure.suspected());
  }

  @Override
  public void onStart(Object test, TestCase execution) {
    if (isIdle()) {
      return;
    }
    noteRunner();
    if (options.all()) {
      running.put(test, new ThreadUse());
    }
    if (exploring.tryLock()) {
      try {
        workers.closeUnlessOf(TestId.classOf(execution.name()));
      } finally {
        exploring.unlock();
      }
    }
  }

  private synchronized void noteRunner() {
    if (ofRunner == null) {
      ofRunner = new ThreadUse();
      workers.noteProperties();
      JvmEnd.beforeReport(workers::close);
    }
  }

  @Override
  public Addition onFinish(Object test, TestCase execution, boolean passed) {
    if (isIdle()) {
      return Addition.NONE;
    }
    ThreadUse use = running.remove(test);
    Explored explored = exploredEarly.remove(test);
    if (explored == null) {
      explored =
          TestFinder.isTest(test) ? exploreLate(test, execution, passed, use) : Explored.NOTHING;
    }
    if (TestFinder.isOutermostClass(test) && exploring.tryLock()) {
      try {
        workers.close();
      } finally {
        exploring.unlock();
      }
    }
    Failure failure = explored.failures().stream().filter(Failure::fails).findFirst().orElse(null);
    return new Addition(
        (failure != null && options.failsTests()) ? TestSubject.errorOf(failure) : null,
        results.report(explored.findings()));
  }

  private Explored exploreLate(
      Object source, TestCase execution, boolean passed, @Nullable ThreadUse use) {
    if (use == null && TestFinder.isJupiterTest(source)) {
      return Explored.NOTHING; // Its mark has been looked for.
    }
    FoundTest test = finder.find(source, execution.name());
    String name = test.id().name();
    if (use == null && !test.isMarked()) {
      return Explored.NOTHING;
    } else if (!passed) {
      results.addQuietly(ExploredTest.notExplored(name, "its ordinary run did not pass"));
      return Explored.NOTHING;
    } else if (use != null
        && !test.isMarked()
        && !use.isConcurrent(execution, Objects.requireNonNull(ofRunner))) {
      results.addQuietly(ExploredTest.notExplored(name, Explorer.NO_SECOND_THREAD));
      return Explored.NOTHING;
    }
    return explore(test, use == null ? Set.of() : use.stillAlive());
  }

  private Explored explore(FoundTest test, Set<String> stillAlive) {
    if (!options.supported() || test.unsupported() != null) {
      String reason =
          options.supported()
              ? String.valueOf(test.unsupported())
              : "exploration needs the default detector in precise mode";
      String who =
          options.supported() ? "the tests of " + test.id().className() : "tests with @Explore";
      RunNotices.add(Notice.Kind.WARNING, who + " run only once, because " + reason + ".");
      results.addQuietly(ExploredTest.notExplored(test.id().name(), reason));
      return Explored.NOTHING;
    }
    exploring.lock();
    try {
      Limits limits = limitsOf(test, stillAlive);
      Exploration exploration = workers.explore(test, limits);
      if (limits.inSuite()) {
        boolean exhausted =
            exploration.tests().get(0).stopped() == ExploredTest.Stopped.NOTHING_NEW;
        long saved = limits.schedules() - exploration.schedules();
        savedSchedules += (exhausted || saved < 0) ? saved : 0;
      }
      return new Explored(exploration.failures(), workers.takeFindings());
    } finally {
      exploring.unlock();
    }
  }

  private Limits limitsOf(FoundTest test, Set<String> stillAlive) {
    boolean inSuite = !test.isMarked();
    int schedules = inSuite ? SCHEDULES_IN_SUITE : test.markedSchedules();
    boolean exact = options.schedules() > 0 || (!inSuite && schedules != SCHEDULES_OF_MARKED_TEST);
    return new Limits(
        options.schedules() > 0 ? options.schedules() : schedules,
        exact,
        (inSuite && !exact) ? (int) Math.max(0, Math.min(savedSchedules, MAX_EXTRA_SCHEDULES)) : 0,
        (inSuite && options.millis() == 0) ? MILLIS_IN_SUITE : options.millis(),
        results.seed(),
        inSuite,
        Set.of(),
        stillAlive);
  }
}
