package dev.redflag.explore.worker;

import dev.redflag.agent.lifecycle.JvmEnd;
import dev.redflag.agent.options.ExploreOptions;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.ExplorationLog;
import dev.redflag.agent.output.FindingPrinter;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.Reason;
import dev.redflag.analysis.explore.ScheduleFile;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.explore.search.FileReplay;
import dev.redflag.explore.search.Limits;
import dev.redflag.explore.search.ScheduleStore;
import dev.redflag.explore.search.Subject;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds what explorations and worker JVMs have found to the report of this JVM. */
public final class Results {
  private final Options options;
  private final Map<Option, String> texts;
  private final ExplorationLog log;
  private final FindingPrinter printer;

  private final Suppressions suppressions;
  private final long seed;

  /** The ids of the findings that workers have reported. Guarded by this object. */
  private final Set<String> imported = new HashSet<>();

  /**
   * Creates the results of a JVM, and arranges for a notice if it ends without exploring anything.
   */
  public Results(
      Options options,
      Map<Option, String> texts,
      ExplorationLog log,
      FindingPrinter printer,
      Suppressions suppressions) {

    this.options = options;
    this.texts = texts;
    this.log = log;
    this.printer = printer;
    this.suppressions = suppressions;
    this.seed = options.explore().chooseSeed();
    if (options.explore().all() || options.explore().replay() != null) {
      JvmEnd.beforeReport(this::reportIfIdle);
    }
  }

  public ExploreOptions options() {
    return options.explore();
  }

  /** Returns true if the user has named something of their own that repetitions may change. */
  public boolean allowsUserData() {
    return options.twins().allowsUserData();
  }

  public ExplorationLog log() {
    return log;
  }

  /** Returns the seed of this JVM's searches. */
  public long seed() {
    return seed;
  }

  /** Returns the command of a worker with this JVM's options. */
  public WorkerCommand command(List<String> main, Map<String, String> properties, byte[] input) {
    return new WorkerCommand(texts, options.reporting().layout(), main, properties, input);
  }

  /** Explores the program to its verdict, and records the result. */
  public Exploration investigate(
      String name, Limits limits, Investigation.Searcher searcher, Investigation.Workers workers) {
    return add(run(name, investigation(null, searcher, workers), limits));
  }

  /** Returns an investigation whose schedule files and harmful races belong to this JVM. */
  public Investigation investigation(
      Investigation.@Nullable Test test,
      Investigation.Searcher searcher,
      Investigation.@Nullable Workers workers) {
    return new Investigation(
        test, searcher, workers, new ScheduleStore(options().directory()), log());
  }

  /** Runs an investigation, and does not record its result. */
  public Exploration run(String name, Investigation investigation, Limits limits) {
    return guarded(name, () -> investigation.run(limits, seed));
  }

  /** Decides an investigation that awaited the test's ordinary run, which has failed. */
  public Exploration afterOrdinaryFailure(Investigation investigation, Exploration before) {
    return guarded(before.tests().get(0).test(), () -> investigation.afterOrdinaryFailure(before));
  }

  /** An internal error makes the run incomplete. */
  private Exploration guarded(String name, ControlledJvm.Task<Exploration> task) {
    boolean interrupted = Thread.interrupted(); // It would close the files that are being read.
    try {
      return task.run();
    } catch (IOException | RuntimeException | LinkageError e) {
      RunNotices.add(Notice.Kind.INCOMPLETE, "the exploration of " + name + " failed: " + e + ".");
      return Exploration.of(
          ExploredTest.notExplored(name, Reason.of("its exploration failed: " + e)),
          seed,
          List.of(),
          Map.of());
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Records the exploration of one subject, with a warning if it could not be explored. */
  public Exploration add(Exploration exploration) {
    ExploredTest test = exploration.tests().get(0);
    if (!test.isExplored()
        && !test.has(Reason.Cause.NO_SECOND_THREAD)
        && !test.isOutOfTime()
        && !(options().repetition()
            && test.hasFailedInWorker())) { // The launcher explores that test in place.
      RunNotices.add(
          Notice.Kind.WARNING, test.test() + " was not explored: " + test.reason() + ".");
    }
    log().add(exploration);
    return exploration;
  }

  /** Records a subject that was not explored, without a warning. */
  public Exploration addQuietly(ExploredTest test) {
    Exploration exploration = Exploration.of(test, seed, List.of(), Map.of());
    log().add(exploration);
    return exploration;
  }

  /** Replays a schedule file in this JVM, and records the result. */
  public FileReplay.Result replay(Subject subject, ScheduleFile file) {
    FileReplay.Result result =
        new FileReplay(subject, file)
            .run(!subject.isProgram(), true, TimeUnit.MINUTES.toMillis(10));
    Failure failure = result.failure();
    ExploredTest test = result.test();
    if (failure != null) {
      failure =
          failure
              .withSchedule(String.valueOf(options().replay()), true)
              .withSuppression(suppressions.coveringId(failure, subject.name()));
    } else if (result.difference() != null) {
      RunNotices.add(Notice.Kind.WARNING, result.difference());
      test =
          test.stoppedBy(
              ExploredTest.Stopped.NOT_EXPLORED, Reason.of("the replay differs from the schedule"));
    }
    log().add(Exploration.of(test, file.seed(), Stream.ofNullable(failure).toList(), Map.of()));
    return new FileReplay.Result(test, failure, result.error(), result.difference());
  }

  /** Takes over a worker's notices, and returns those of its findings that no worker had before. */
  public synchronized List<Finding> takeNew(Run ofWorker) {
    for (Notice notice : ofWorker.notices()) {
      if (Set.of(
              Notice.Kind.WARNING,
              Notice.Kind.UNSUPPORTED,
              Notice.Kind.HINT,
              Notice.Kind.INCOMPLETE)
          .contains(notice.kind())) {
        RunNotices.add(notice.kind(), notice.text());
      }
    }
    List<Finding> fresh =
        ofWorker.findings().stream().filter(f -> !imported.contains(f.id())).toList();
    fresh.forEach(finding -> imported.add(finding.id()));
    return fresh;
  }

  /**
   * Reports the findings of workers, and returns those that fail the run.
   *
   * @param names maps a worker's name for a test to this JVM's, whose launcher may differ
   */
  public List<Finding> report(List<Finding> ofWorkers, UnaryOperator<String> names) {
    List<Finding> findings =
        ofWorkers.stream().map(f -> f.withContext(f.context().withTestNames(names))).toList();
    findings.forEach(printer::imported);
    return findings.stream()
        .filter(f -> !f.suppressed() && options.reporting().policy().fails(f))
        .toList();
  }

  private void reportIfIdle() {
    if (log().hasExplored() || options().worker()) {
      return;
    }
    Reason noneEnded = log().whyNoneEnded().orElse(null);
    if (options().replay() != null) {
      RunNotices.nothingChecked(
          "the schedule in '" + options().replay() + "' could not be replayed.");
    } else if (log().hasRunOutOfTime()) {
      RunNotices.nothingChecked(
          "the total time ended before any test was explored. It includes the start of each worker JVM,"
              + " so raise the option total, or run fewer test JVMs at once.");
    } else if (noneEnded != null && noneEnded.needsMoreTime()) {
      RunNotices.nothingChecked(
          "no schedule ended in time. Give the search a longer limit with the option for, or give the code less work.");
    } else if (noneEnded != null) {
      RunNotices.nothingChecked(noneEnded + ".");
    } else {
      RunNotices.nothingChecked(
          "nothing could be explored. Exploration needs a main class on the class path, or a test"
              + " that uses a second thread, and must be able to repeat it.");
    }
  }
}
