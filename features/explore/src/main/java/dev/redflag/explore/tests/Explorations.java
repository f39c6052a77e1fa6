package dev.redflag.explore.tests;

import dev.redflag.agent.lifecycle.JvmEnd;
import dev.redflag.agent.options.ExploreOptions;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.output.StandardError;
import dev.redflag.agent.tests.FoundTest;
import dev.redflag.agent.tests.TestExtension.Addition;
import dev.redflag.agent.tests.TestExtension.Result;
import dev.redflag.agent.tests.TestId;
import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.ExploredTest.Stopped;
import dev.redflag.analysis.explore.Reason;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.run.Notice;
import dev.redflag.explore.search.Limits;
import dev.redflag.explore.worker.Investigation;
import dev.redflag.explore.worker.Results;
import dev.redflag.explore.worker.Supervisor;
import dev.redflag.text.TestNames;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/** Explores the tests of a test JVM one at a time, within their limits, and reports the results. */
final class Explorations {

  static final Reason DID_NOT_PASS = Reason.of("its ordinary run did not pass");

  private static final int SCHEDULES_OF_MARKED_TEST = 1_000;
  private static final int SCHEDULES_IN_SUITE = 100;
  private static final long MILLIS_IN_SUITE = 10_000;

  /**
   * In a repetition with a total time, a search with more time than this ends only when it finds
   * nothing new.
   */
  private static final long LONG_SEARCH_MILLIS = 60_000;

  /** How many of the schedules that other tests have saved one test may use. */
  private static final int MAX_EXTRA_SCHEDULES = 400;

  /** Under a total time, only a test's time limits the schedules that show new orders. */
  private static final int UNLIMITED_SCHEDULES = 1_000_000;

  /** No search starts with less of the total time. */
  private static final long MIN_SEARCH_MILLIS = 500;

  private final Results results;
  private final ExploreOptions options;
  private final BuildProgress progress;
  private final ClassWorkers workers;

  /** Guards the workers and the two sums. Tests that only run need not wait for it. */
  private final ReentrantLock exploring = new ReentrantLock();

  private long savedSchedules;
  private long spentMillis;

  Explorations(Results results, String classPath) {
    this.results = results;
    this.options = results.options();
    this.progress =
        new BuildProgress(
            options.showsProgress() ? StandardError::write : line -> {}, System::nanoTime);
    this.workers = new ClassWorkers(results, classPath, progress);

    JvmEnd.beforeReport(workers::close);
  }

  static boolean isExcluded(FoundTest test, ExploreOptions options) {
    TestId id = test.id();
    return test.mark().excluded()
        || Stream.of(id.className(), TestId.classOf(id.name()), id.method(), id.name())
            .anyMatch(options::excludes);
  }

  Supervisor supervisor() {
    return progress;
  }

  /** Reports that a test of this class starts, so that the worker of another class can end. */
  void onTestOf(String className) {
    unlessExploring(() -> workers.onTestOf(className));
  }

  void onClassEnd() {
    unlessExploring(workers::onClassEnd);
  }

  private void unlessExploring(Runnable step) {
    if (exploring.tryLock()) {
      try {
        step.run();
      } finally {
        exploring.unlock();
      }
    }
  }

  /**
   * Explores a test. Call this in the framework's own call.
   *
   * @param hasPassed whether the test's ordinary run has passed; otherwise it has failed or is yet
   *     to come
   * @param stillAlive the stems of the names of the threads that this run has left behind
   */
  Explored explore(
      FoundTest test, ClassContext context, boolean hasPassed, Set<String> stillAlive) {
    String unsupported =
        options.supported()
            ? test.node().whyUnsupported()
            : "exploration needs the default detector in precise mode";
    if (unsupported != null) {
      String who =
          options.supported() ? "the tests of " + test.id().className() : "tests with @Explore";
      RunNotices.add(Notice.Kind.WARNING, who + " run only once, because " + unsupported + ".");
      return notExplored(test, Reason.of(unsupported));
    }
    return explore(test, workers.investigation(test, context, hasPassed), stillAlive);
  }

  /** Runs the investigation of a test, unless the total time leaves it out. */
  Explored explore(FoundTest test, Investigation investigation, Set<String> stillAlive) {
    exploring.lock();
    try {
      boolean isLimited = options.totalMillis() > 0;
      long left = isLimited ? options.totalMillis() - spentMillis : 0;
      if (isLimited && left < MIN_SEARCH_MILLIS) {
        return notExplored(test, Reason.OUT_OF_TIME);
      }
      long start = System.nanoTime();
      progress.onStart(test.id().name(), left);
      Limits limits = limitsOf(test, left, stillAlive);
      Exploration exploration = results.run(test.id().name(), investigation, limits);
      spentMillis += TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
      ExploredTest entry = exploration.tests().get(0);
      if (limits.inSuite()) {
        long saved = limits.schedules() - exploration.schedules();
        savedSchedules +=
            (entry.stopped() == ExploredTest.Stopped.NOTHING_NEW || saved < 0) ? saved : 0;
      }
      boolean decided = investigation.undecidedKind() == null;
      return new Explored(
          test,
          decided ? record(test, exploration) : exploration,
          workers.takeFindings(),
          decided ? null : investigation);
    } finally {
      exploring.unlock();
    }
  }

  private Explored notExplored(FoundTest test, Reason reason) {
    ExploredTest entry = ExploredTest.notExplored(test.id().name(), reason);
    return new Explored(
        test, results.addQuietly(entry.withDisplayName(test.displayName())), List.of(), null);
  }

  /** Decides an exploration that has awaited the result of the test's ordinary run. */
  Explored decide(Explored explored, Result ordinary) {
    Investigation undecided = explored.undecided();
    if (undecided == null) {
      return explored;
    }
    exploring.lock();
    try {
      Exploration exploration =
          ordinary == Result.FAILED
              ? results.afterOrdinaryFailure(undecided, explored.exploration())
              : explored.exploration();
      List<Finding> findings =
          Stream.concat(explored.findings().stream(), workers.takeFindings().stream()).toList();
      return new Explored(explored.test(), record(explored.test(), exploration), findings, null);
    } finally {
      exploring.unlock();
    }
  }

  /** Says what exploration has shown about a test whose ordinary run has failed before it. */
  Explored explainFailure(Explored explored) {
    Exploration exploration = explored.exploration();
    ExploredTest entry = exploration.tests().get(0);
    String conclusion = "";
    if (entry.isExplored() && exploration.failures().isEmpty()) {
      conclusion =
          ", but under no schedule. It may depend on another test, on real time, or on a rarer order";
    } else if (entry.isExplored()
        && exploration.failures().stream().noneMatch(Failure::suppressed)) {
      conclusion =
          ", and is flaky: other schedules pass. Failure "
              + exploration.failures().get(0).id()
              + " shows one that fails";
    }
    String when = options.repetition() ? "when it was repeated" : "in its ordinary run";
    RunNotices.add(Notice.Kind.WARNING, entry.test() + " failed " + when + conclusion + ".");
    if (explored.undecided() == null) {
      return explored;
    }
    ExploredTest broken =
        entry.stoppedBy(
            Stopped.NOT_EXPLORED, Reason.of("it fails under every schedule that was tried"));
    Exploration result =
        Exploration.of(broken, exploration.seed(), List.of(), exploration.raceSchedules());
    return new Explored(
        explored.test(), record(explored.test(), result), explored.findings(), null);
  }

  private Exploration record(FoundTest test, Exploration exploration) {
    Exploration named = results.add(exploration.withDisplayName(test.displayName()));
    if (named.failures().stream().anyMatch(failure -> !failure.suppressed())) {
      results.log().save();
    }
    progress.onEnd(named);
    return named;
  }

  /**
   * Reports the findings of a test's workers, and returns what fails the test.
   *
   * @param name the name under which this JVM attributes races to the test
   */
  Addition report(Explored explored, String name) {
    String method = explored.test().id().method();
    List<Finding> failing =
        results.report(
            explored.findings(), test -> TestNames.methodOf(test).equals(method) ? name : test);
    if (!failing.isEmpty()) {
      results.log().save();
    }
    List<Failure> failures =
        options.failsTests() ? explored.exploration().openFailures() : List.of();
    return new Addition(failures.isEmpty() ? null : TestSubject.errorOf(failures.get(0)), failing);
  }

  /** Takes what is left of the total time, or 0 without that limit. */
  private Limits limitsOf(FoundTest test, long leftMillis, Set<String> stillAlive) {
    boolean inSuite = !test.isMarked();
    boolean isLong =
        options.repetition() && leftMillis > 0 && options.millis() > LONG_SEARCH_MILLIS;
    int ofSuite = isLong ? UNLIMITED_SCHEDULES : SCHEDULES_IN_SUITE;
    int schedules = inSuite ? ofSuite : test.mark().schedules();
    boolean exact = options.schedules() > 0 || (!inSuite && schedules != SCHEDULES_OF_MARKED_TEST);
    int extra = (int) Math.max(0, Math.min(savedSchedules, MAX_EXTRA_SCHEDULES));
    long millis = (inSuite && options.millis() == 0) ? MILLIS_IN_SUITE : options.millis();
    if (leftMillis > 0) {
      extra = UNLIMITED_SCHEDULES;
      // A failure at the end of the search must still be confirmed.
      millis =
          Math.min(options.millis() == 0 ? Long.MAX_VALUE : options.millis(), leftMillis * 3 / 4);
    }
    return new Limits(
        options.schedules() > 0 ? options.schedules() : schedules,
        exact,
        (inSuite && !exact) ? extra : 0,
        millis,
        results.seed(),
        inSuite,
        Limits.Earlier.NONE,
        stillAlive,
        null);
  }
}
