package dev.redflag.explore.tests;

import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.tests.FoundTest;
import dev.redflag.agent.tests.TestId;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.Reason;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.explore.search.Limits;
import dev.redflag.explore.search.SearchResult;
import dev.redflag.explore.worker.Investigation;
import dev.redflag.explore.worker.Reply;
import dev.redflag.explore.worker.Results;
import dev.redflag.explore.worker.Supervisor;
import dev.redflag.explore.worker.Target;
import dev.redflag.explore.worker.Worker;
import dev.redflag.explore.worker.WorkerCommand;
import dev.redflag.repeat.launch.JvmArguments;
import java.io.IOException;
import java.redflag.ExploreMain;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one worker JVM for the class whose tests are being explored. Classes with {@link
 * CachedApplications} pass it on. Callers synchronize.
 */
final class ClassWorkers {
  /** A worker never returns from a class, so each one makes its stack deeper. */
  private static final int MAX_CLASSES = 20;

  private final Results results;
  private final Supervisor supervisor;
  private final String classPath;

  /** The reports of the workers that no test has taken yet. */
  private final List<Run> reports = new ArrayList<>();

  /** By class, why a worker cannot set it up. */
  private final Map<String, Reason> refusals = new HashMap<>();

  /** The methods whose invocations have other arguments in each JVM. */
  private final Set<String> byPosition = new HashSet<>();

  private volatile @Nullable Worker worker;
  private String className = "";

  /** The classes that the worker has been asked for. */
  private final Set<String> served = new HashSet<>();

  /** Whether the worker may go on to another class. */
  private boolean shareable;

  /** Whether the worker was started for a test that asks for stale reads. */
  private boolean weakMemory;

  ClassWorkers(Results results, String classPath, Supervisor supervisor) {
    this.classPath = classPath;
    this.results = results;
    this.supervisor = supervisor;
  }

  /** A test with its context, as an investigation sees it. */
  private final class Job implements Investigation.Test {
    private final FoundTest test;
    private final ClassContext context;
    private final boolean hasPassed;

    Job(FoundTest test, ClassContext context, boolean hasPassed) {
      this.test = test;
      this.context = context;
      this.hasPassed = hasPassed;
    }

    @Override
    public Target target() {
      return new Target(
          known(test.id()),
          context.earlier().stream().map(id -> known(id).path()).toList(),
          test.node().parameters(),
          test.node().selectedInClass(),
          test.isMarked());
    }

    @Override
    public boolean hasPassed() {
      return hasPassed;
    }

    @Override
    public Supervisor supervisor() {
      return supervisor;
    }
  }

  private TestId known(TestId id) {
    return byPosition.contains(id.method()) ? id.byPosition() : id;
  }

  /**
   * Returns the investigation of a test in the worker of its class.
   *
   * @param hasPassed whether the test's ordinary run has passed; otherwise it is yet to come
   */
  Investigation investigation(FoundTest test, ClassContext context, boolean hasPassed) {
    Job job = new Job(test, context, hasPassed);
    return results.investigation(job, limits -> search(job, limits), () -> start(job));
  }

  /** Returns true if a running worker can serve the class of a test. */
  boolean serves(FoundTest test) {
    String wanted = test.id().className();
    return worker != null
        && weakMemory == test.mark().weakMemory()
        && (className.equals(wanted)
            || (shareable && !served.contains(wanted) && CachedApplications.areUsedBy(test)));
  }

  /** Returns the findings since the last call. */
  List<Finding> takeFindings() {
    List<Finding> taken = new ArrayList<>();
    reports.forEach(report -> taken.addAll(results.takeNew(report)));
    reports.clear();
    return taken;
  }

  /**
   * A test that passes on its own spares the earlier ones. Any other result may be due to their
   * absence. If the guard allows the user's data, the earlier tests run first, because one of them
   * may select the scratch copy.
   */
  private SearchResult search(Job job, Limits limits) throws IOException {
    if (results.allowsUserData()
        && !job.test.isMarked()
        && !job.test.node().prerequisites().isEmpty()
        && job.context.omitsEarlier()) {
      close();
      job.context.repeatEarlier();
    }
    int known = reports.size();
    SearchResult alone = searchOnce(job, limits);
    boolean passes =
        alone.test().isExplored()
            && alone.suspect() == null
            && alone.raceSchedules().isEmpty()
            && alone.settled().stream()
                .allMatch(failure -> failure.isOnlyLate() || failure.suppressed());
    if (passes
        || !job.context.omitsEarlier()
        || refusals.containsKey(TestId.classOf(job.test.id().name()))) {
      return alone;
    }
    close();
    reports.subList(known, reports.size()).clear();
    job.context.repeatEarlier();
    return searchOnce(job, limits);
  }

  private SearchResult searchOnce(Job job, Limits limits) throws IOException {
    TestId id = job.test.id();
    Reason refusal = refusals.get(TestId.classOf(id.name()));
    if (refusal != null) {
      return SearchResult.notExplored(id.name(), refusal);
    }
    boolean wasRunning = serves(job.test);
    Reply reply = ask(job, limits);
    // A worker cannot go back in its class, and what another class has left may disturb this one.
    if (wasRunning
        && (reply.state() == Reply.State.NOT_REACHED || (served.size() > 1 && wasRefused(reply)))) {
      close();
      reply = ask(job, limits);
    }
    if (reply.state() == Reply.State.NOT_REACHED && !known(id).equals(id.byPosition())) {
      byPosition.add(id.method());
      reply = ask(job, limits);
    }
    if (reply.state() == Reply.State.SET_UP_FAILED) {
      refusals.put(
          TestId.classOf(id.name()), Objects.requireNonNull(reply.search().test().reason()));
    }
    if (reply.state() != Reply.State.DONE
        && !(results.options().repetition() && reply.search().test().hasFailedInWorker())) {
      String type = id.className();
      RunNotices.add(
          Notice.Kind.WARNING,
          "a worker JVM cannot set up "
              + type
              + ". To explore it in the test JVM, add --in-place to the redflag command, or run: mvn verify -Dredflag.explore -Dredflag.inPlace -Dtest='"
              + type
              + "' (in Gradle, -Predflag.explore -Predflag.inPlace).");
    }
    return reply.search();
  }

  private boolean wasRefused(Reply reply) {
    ExploredTest test = reply.search().test();
    return !test.isExplored()
        && reply.refused() == null
        && !test.has(Reason.Cause.NO_SECOND_THREAD)
        && !supervisor.isOverdue();
  }

  private Reply ask(Job job, Limits limits) throws IOException {
    Worker current = worker;
    if (current == null || !serves(job.test)) {
      close();
      served.clear();

      weakMemory = job.test.mark().weakMemory();
      shareable = CachedApplications.areUsedBy(job.test);
      current = start(job);
      worker = current;
    }
    className = job.test.id().className();
    served.add(className);
    shareable =
        shareable && served.size() < MAX_CLASSES && !CachedApplications.needTearDownOf(job.test);
    Reply reply = current.search(job.target(), limits);
    if (reply.search().damaged() || reply.refused() != null) {
      close();
    }
    return reply;
  }

  private Worker start(Job job) throws IOException {
    Class<?> type = Objects.requireNonNull(job.test.type());
    List<String> main = new ArrayList<>(type.desiredAssertionStatus() ? List.of("-ea") : List.of());
    main.addAll(
        List.of(
            "-cp",
            JvmArguments.classPathOf(type.getClassLoader(), classPath),
            ExploreMain.class.getName()));
    WorkerCommand command = results.command(main, job.context.properties(), new byte[0]);
    return Worker.start(
        job.test.mark().weakMemory() ? command.withWeakMemory() : command,
        reports::add,
        supervisor);
  }

  /** Reports that a test starts, which ends any class that does not contain it. */
  void onTestOf(String otherClass) {
    if (!(otherClass + '$').startsWith(className + '$')) {
      onClassEnd();
    }
  }

  /** Ends the worker, unless a later class may use it. */
  void onClassEnd() {
    if (!shareable) {
      close();
    }
  }

  /**
   * Ends the worker. The tear-down of its class does not run, because it might harm later tests.
   */
  void close() {
    Worker current = worker;
    worker = null;
    if (current != null) {
      current.close();
    }
  }
}
