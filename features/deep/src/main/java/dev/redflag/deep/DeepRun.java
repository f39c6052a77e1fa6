package dev.redflag.deep;

import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.Options;
import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.Failure;
import dev.redflag.analysis.finding.Result;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Tool;
import dev.redflag.analysis.scan.Candidate;
import dev.redflag.deep.agent.MethodMarks;
import dev.redflag.deep.agent.TestPlan;
import dev.redflag.report.Version;
import dev.redflag.text.Plural;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Everything that follows the ordinary run: the scan, and then the {@linkplain Step steps} that
 * repeat tests.
 *
 * <p>Each step with work gets an equal part of the time that is left, so what one step does not
 * need goes to the next. Time that remains at the end goes to the tests that are still waiting.
 * Other threads may ask for the results at any time.
 */
public final class DeepRun {
  /** A JVM cannot start and run a test in less time. */
  private static final long MIN_SHARE_MILLIS = 4_000;

  private static final long PROGRESS_SECONDS = 20;

  /** Scans the project. */
  public interface Scanner {
    /** Returns the result, given the directories and jars from which the tests loaded main code. */
    Run scan(List<Path> mainCode) throws IOException;
  }

  private final DeepOptions options;
  private final Consumer<String> console;
  private final Tool tool = new Tool(Version.text(), "", "");
  private final Omissions omissions = new Omissions();
  private final List<OrdinaryRun> suites = new CopyOnWriteArrayList<>();
  private final List<Batch> batches = new ArrayList<>();

  /** Guarded by this object, like the next three fields. */
  private final List<Run> finished = new ArrayList<>();

  /** By the id of a result, the step that found it first. */
  private final Map<String, Step> finders = new HashMap<>();

  private @Nullable Repetition current;
  private boolean isComplete;

  private volatile boolean isStopped;
  private volatile long deadline;

  /** Creates a run that prints its progress, one line at a time. */
  public DeepRun(DeepOptions options, Consumer<String> console) {
    this.options = options;
    this.console = console;
  }

  /** Runs all steps. A step that breaks leaves a notice that keeps the run from passing. */
  public void execute(List<? extends TestSuite> ordinary, Scanner scanner)
      throws IOException, OptionException, InterruptedException {
    deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(options.totalMillis());
    for (TestSuite suite : ordinary) {
      suites.add(new OrdinaryRun(suite, omissions));
    }
    plan(scan(scanner));
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    try {
      var unused =
          timer.scheduleAtFixedRate(
              this::showProgress, PROGRESS_SECONDS, PROGRESS_SECONDS, TimeUnit.SECONDS);
      List<Batch> open = batches;
      while (!open.isEmpty()) {
        open = runRound(open);
      }
    } finally {
      timer.shutdownNow();
    }
    noteWaitingTests();
    synchronized (this) {
      isComplete = !isStopped;
    }
  }

  /** Keeps any further JVM from starting. */
  public void stop() {
    isStopped = true;
  }

  /** Adds a sentence about something else that was not checked. */
  public void addOmission(String sentence) {
    omissions.add(sentence);
  }

  /** Returns the marks of the methods that access a likely candidate. */
  private Set<Integer> scan(Scanner scanner) {
    console.accept("Redflag: step 2 of " + Step.COUNT + ", the scan; " + timeLeft() + ".");
    List<Path> code = suites.stream().flatMap(suite -> suite.mainCode.stream()).distinct().toList();
    Run run;
    try {
      run = scanner.scan(code);
    } catch (IOException e) {
      omissions.add("the scan was left out: " + e.getMessage() + ".");
      return Set.of();
    }
    synchronized (this) {
      finished.add(run);
    }
    return run.openCandidates().stream()
        .filter(Candidate::isLikely)
        .flatMap(candidate -> candidate.accesses().stream())
        .map(access -> MethodMarks.of(access.method()))
        .collect(Collectors.toSet());
  }

  private void plan(Set<Integer> likely) throws IOException {
    if (suites.stream().noneMatch(OrdinaryRun::hasTests)) {
      omissions.add("nothing was repeated, because no test of JUnit or TestNG ran.");
      return;
    } else if (OrdinaryRun.hasUnmatchedExclusion(suites, tool)) {
      String refusal =
          "nothing was repeated, because a pattern that matches no test may be meant for one that must run only once. Correct or remove it, or include the module of its test.";
      synchronized (this) {
        finished.add(
            new Run(tool, List.of(), Coverage.NONE).withNotice(Notice.Kind.INCOMPLETE, refusal));
      }
      return;
    }
    for (Step step : Step.values()) {
      String obstacle = obstacleTo(step);
      int before = batches.size();
      if (obstacle == null) {
        addBatches(step, true, likely);
        addBatches(step, false, likely);
      }
      if (batches.size() == before) {
        omissions.add(
            "no "
                + step.noun()
                + ", because "
                + (obstacle == null ? step.whyIdle : obstacle)
                + ".");
      }
    }
  }

  private @Nullable String obstacleTo(Step step) {
    try {
      for (OrdinaryRun suite : suites) {
        Options.of(Repetition.optionsOf(step, suite.options));
      }
    } catch (OptionException e) {
      return String.valueOf(e.getMessage());
    }
    return options.leftOut().contains(step.option)
        ? "the option " + step.option.key() + " is off"
        : null;
  }

  private void addBatches(Step step, boolean isUrgent, Set<Integer> likely) {
    for (OrdinaryRun suite : suites) {
      List<TestClass> classes =
          suite.repeatable().stream()
              .filter(
                  type -> step.fits(type) && isUrgent != Collections.disjoint(type.marks, likely))
              .toList();
      if (!classes.isEmpty()) {
        batches.add(new Batch(step, suite, isUrgent, classes));
      }
    }
  }

  /** Runs each batch once, and returns those that their share of the time has cut off. */
  private List<Batch> runRound(List<Batch> open)
      throws IOException, OptionException, InterruptedException {
    List<Batch> cutOff = new ArrayList<>();
    List<Step> steps = open.stream().map(batch -> batch.step).distinct().toList();
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      long reserved = millisLeft() - millisLeft() / (steps.size() - i);
      List<Batch> own = open.stream().filter(batch -> batch.step == step).toList();
      for (int j = 0; j < own.size(); j++) {
        long available = millisLeft() - reserved;
        long share = own.get(j).shareOf(available, own.subList(j + 1, own.size()));
        if (available < MIN_SHARE_MILLIS
            || !tryFinish(own.get(j), Math.max(MIN_SHARE_MILLIS, share))) {
          cutOff.add(own.get(j));
        }
      }
    }
    // The last step has had all the time, so another round is worth it only if that one left some.
    boolean hasTime = millisLeft() >= 2 * MIN_SHARE_MILLIS && cutOff.size() < open.size();
    return (hasTime && !isStopped) ? cutOff : List.of();
  }

  /** Runs a batch, and returns false if more time would let more of its tests run. */
  private boolean tryFinish(Batch batch, long millis)
      throws IOException, OptionException, InterruptedException {
    if (isStopped) {
      return false;
    }
    long start = System.nanoTime();
    try (Repetition repetition = new Repetition(batch, millis)) {
      synchronized (this) {
        current = repetition;
      }
      try {
        showProgress();
        repetition.run();
      } finally {
        record(repetition);
      }
    }
    return batch.waiting.isEmpty()
        || TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start) < millis / 2;
  }

  private synchronized void record(Repetition repetition) throws IOException {
    current = null;
    Run run = repetition.results(tool, omissions);
    run.results().forEach(result -> finders.putIfAbsent(result.id(), repetition.batch.step));
    finished.add(run);
    repetition.batch.waiting.removeAll(repetition.finishedTests());
  }

  private void noteWaitingTests() {
    for (Step step : Step.values()) {
      int waiting = countTests(step, batch -> batch.waiting.size());
      if (waiting > 0) {
        omissions.add(
            step.noun()
                + " did not reach "
                + waiting
                + " of "
                + Plural.of(countTests(step, batch -> batch.size), "test")
                + (millisLeft() < 2 * MIN_SHARE_MILLIS
                    ? "; the option total gives more time."
                    : "."));
      }
    }
  }

  private int countTests(Step step, ToIntFunction<Batch> count) {
    return batches.stream().filter(batch -> batch.step == step).mapToInt(count).sum();
  }

  private synchronized void showProgress() {
    Repetition running = current;
    if (running == null) {
      return;
    }
    Step step = running.batch.step;
    int done = countTests(step, batch -> batch.size - batch.waiting.size());
    try {
      done += running.finishedTests().size();
    } catch (IOException e) {
      // The next line counts them.
    }
    console.accept(
        "Redflag: step %d of %d, %s: %d of %s%s; %s."
            .formatted(
                step.number(),
                Step.COUNT,
                step.noun(),
                done,
                Plural.of(countTests(step, batch -> batch.size), "test"),
                running.batch.isUrgent ? ", first those that reach a likely candidate" : "",
                timeLeft()));
  }

  private long millisLeft() {
    return Math.max(0, TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime()));
  }

  private String timeLeft() {
    long seconds = millisLeft() / 1_000;
    return String.format(Locale.ROOT, "%d:%02d left", seconds / 60, seconds % 60);
  }

  /** Returns the ordinary run together with what the steps have found so far. */
  public synchronized Run addTo(Run ordinary) {
    ordinary.results().forEach(result -> finders.remove(result.id()));
    List<Run> runs = new ArrayList<>(finished);
    try {
      if (current != null) {
        runs.add(current.results(tool, omissions));
      }
    } catch (IOException e) {
      // A JVM is replacing its files. They are read again when it has ended.
    }
    runs.add(0, ordinary);
    Run all = Run.merge(runs, tool);
    // Merging drops a notice that some runs lack, but only the ordinary run judges the options.
    Set<Notice> notices = new LinkedHashSet<>(omissions.notices(true));
    notices.addAll(ordinary.notices());
    notices.addAll(all.notices());
    if (!isComplete) {
      notices.add(
          new Notice(
              Notice.Kind.INCOMPLETE, "the search ended before its last step was complete."));
    }
    return all.withNotices(List.copyOf(notices));
  }

  /** Returns the closing lines for the console, given the results of {@link #addTo}. */
  public synchronized String answer(Run all, FailurePolicy policy, String scanCommand) {
    return new Answer(all, policy, result -> commandFor(result, all, scanCommand))
        .text(omissions.notices(false));
  }

  /** Returns the command that repeats only the step and the test that showed a result. */
  private String commandFor(Result result, Run all, String scanCommand) {
    if (result.family() == Result.Family.CANDIDATE || suites.isEmpty()) {
      return scanCommand;
    }
    String test = result.tests().isEmpty() ? null : result.tests().get(0);
    OrdinaryRun origin =
        suites.stream()
            .filter(suite -> test != null && suite.has(test))
            .findFirst()
            .orElse(suites.get(0));
    Step step = finders.get(result.id());
    Exploration explored = step == Step.EXPLORATION ? all.exploration() : null;
    String schedule =
        result instanceof Failure failure
            ? (failure.replayable() ? failure.schedule() : null)
            : explored == null ? null : explored.raceSchedules().get(result.id());
    Map<Option, String> added =
        schedule != null
            ? Map.of(Option.REPLAY, schedule)
            : step == null ? Map.of() : Map.of(step.option, "true");
    return origin.suite.commandFor(test == null ? null : TestPlan.keyOf(test), added);
  }
}
