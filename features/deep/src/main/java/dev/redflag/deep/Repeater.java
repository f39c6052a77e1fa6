package dev.redflag.deep;

import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionException;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Tool;
import dev.redflag.text.Plural;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the repetitions of the {@link Agenda} within the total time, and keeps their results. One
 * thread repeats at a time, and any other may read the results.
 */
final class Repeater {
  /** Stands for no limit of the total time. */
  static final long UNLIMITED = TimeUnit.HOURS.toMillis(1_000);

  private static final long PROGRESS_SECONDS = 20;

  private interface Planner {
    TimePlan plan(Agenda agenda, DeepStep step, Predicate<ClassTask> scope, long now, long end);
  }

  private final long totalMillis;
  private final boolean addsStarts;
  private final Consumer<String> console;
  private final Tool tool;
  private final Repetition.Starter starter;

  /** Guarded by this object, like all fields below. */
  private final Agenda agenda = new Agenda();

  private final Discoveries discoveries = new Discoveries();
  private final Map<DeepStep, StepLedger> ledgers = new EnumMap<>(DeepStep.class);
  private final List<Notice> faults = new ArrayList<>();

  /** By step, the time for its start that has come on top of the total. */
  private final Map<DeepStep, Long> starts = new EnumMap<>(DeepStep.class);

  private @Nullable Repetition current;
  private @Nullable Repetition aside;
  private boolean isStopped;

  /** The highest number that a line of progress has shown. */
  private int latestStep;

  private boolean hasBegun;
  private boolean hasEnded;

  /** The time that is left, which passes only while a step runs. */
  private long millisLeft;

  /** When that time ends, while tests are repeated. */
  private long deadline;

  Repeater(
      long totalMillis,
      boolean addsStarts,
      Consumer<String> console,
      Tool tool,
      Repetition.Starter starter) {
    this.totalMillis = totalMillis;
    this.addsStarts = addsStarts;
    this.millisLeft = totalMillis;
    this.console = console;
    this.tool = tool;
    this.starter = starter;
  }

  private static long now() {
    return System.currentTimeMillis();
  }

  private StepLedger ledgerOf(DeepStep step) {
    return ledgers.computeIfAbsent(step, StepLedger::new);
  }

  synchronized void add(DeepStep step, OrdinaryRun suite) {
    agenda.add(step, suite);
    ledgerOf(step).plan(agenda.tasksOf(step));
    for (ClassTask task :
        (addsStarts && step != DeepStep.SHARING) ? agenda.tasksOf(step) : List.<ClassTask>of()) {
      DeepStep payer = task.type.startsApplication() ? DeepStep.TWINS : step;
      long before = starts.getOrDefault(payer, 0L);
      millisLeft +=
          starts.merge(payer, task.type.startMillis() + task.type.coldTest, Math::max) - before;
    }
  }

  synchronized void addScan(Run scan) {
    discoveries.addScan(scan);
    agenda.prefer(scan.openCandidates(), Entries.isOfChange(scan));
  }

  synchronized boolean hasTests(DeepStep step) {
    return ledgerOf(step).countPlanned() > 0;
  }

  /** Returns what a function reads from the accounts of a step. */
  synchronized <T extends @Nullable Object> T read(DeepStep step, Function<StepLedger, T> reader) {
    return reader.apply(ledgerOf(step));
  }

  synchronized long millisLeft() {
    return millisLeft;
  }

  synchronized void charge(long millis) {
    millisLeft = Math.max(0, millisLeft - millis);
  }

  /** Runs some tasks for at most this long. Time that one round leaves goes to the next. */
  void repeat(Predicate<ClassTask> scope, long millis)
      throws IOException, OptionException, InterruptedException {
    long start = now();
    synchronized (this) {
      deadline = start + millisLeft;
      hasBegun = true;
    }
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    try {
      var unused =
          timer.scheduleAtFixedRate(
              this::showProgress, PROGRESS_SECONDS, PROGRESS_SECONDS, TimeUnit.SECONDS);
      runSingleStarts(scope, start + millis);
      runRounds(scope, start + millis, TimePlan::sharing);
      // A later step may never fit into the time that was left for it.
      runRounds(scope, start + millis, TimePlan::alone);
      searchLonger(scope, start + millis);
    } finally {
      timer.shutdownNow();
      charge(now() - start);
    }
  }

  /** Runs the applications of a change, and leaves the other tasks their share of the time. */
  private void runSingleStarts(Predicate<ClassTask> scope, long end)
      throws IOException, OptionException, InterruptedException {
    List<SingleStart> jvms;
    long later;
    synchronized (this) {
      jvms = SingleStart.of(agenda, scope);
      Predicate<ClassTask> isOwn =
          task -> jvms.stream().anyMatch(jvm -> jvm.launch().equals(task.type.launch));
      for (ClassTask task : agenda.waiting(DeepStep.EXPLORATION, scope.and(isOwn))) {
        task.waiting.forEach(test -> ledgerOf(task.step).drop(test, Miss.NEEDS_START));
        task.waiting.clear();
      }
      later = jvms.stream().mapToLong(SingleStart::millis).sum();
      for (DeepStep step : DeepStep.OF_DEEP) {
        later += Agenda.millisOf(agenda.fresh(step, scope.and(isOwn.negate())));
      }
    }
    for (SingleStart jvm : jvms) {
      long now = now();
      long share = (long) ((double) (end - now) * jvm.millis() / later);
      later -= jvm.millis();
      if (!isStopped() && now < end) {
        run(jvm.lastStarts(now, Math.min(end, now + Math.max(share, jvm.millis()))), end);
      }
    }
  }

  private void runRounds(Predicate<ClassTask> scope, long end, Planner planner)
      throws IOException, OptionException, InterruptedException {
    for (int before = -1; before < countDone(); ) {
      before = countDone();
      for (DeepStep step : DeepStep.values()) {
        TimePlan plan;
        synchronized (this) {
          plan = planner.plan(agenda, step, scope, now(), end);
        }
        follow(plan, end);
      }
    }
  }

  private synchronized int countDone() {
    return ledgers.values().stream().mapToInt(StepLedger::countDone).sum();
  }

  private void follow(TimePlan plan, long end)
      throws IOException, OptionException, InterruptedException {
    for (int batch = 0; batch < plan.batches().size(); batch++) {
      boolean isDue = true;
      while (isDue && !isStopped()) {
        Map<ClassTask, Long> lastStarts = plan.lastStarts(batch, now());
        isDue = !lastStarts.isEmpty() && run(lastStarts, end).needsAnotherJvm();
      }
    }
  }

  /** Spends the last time on the searches that the clock has cut short. */
  private void searchLonger(Predicate<ClassTask> scope, long end)
      throws IOException, OptionException, InterruptedException {
    while (!isStopped()) {
      Map<TestClass.Launch, Map<ClassTask, Long>> jvms = new LinkedHashMap<>();
      synchronized (this) {
        TimePlan.longerSearches(agenda.cutShort(scope), end - now())
            .forEach(
                (task, millis) -> {
                  task.searchAgain(millis);
                  jvms.computeIfAbsent(task.type.launch, key -> new LinkedHashMap<>())
                      .put(task, end);
                });
      }
      if (jvms.isEmpty()) {
        return;
      }
      for (Map<ClassTask, Long> lastStarts : jvms.values()) {
        if (!isStopped() && now() < end) {
          run(lastStarts, end);
        }
      }
    }
  }

  private RepetitionResult run(Map<ClassTask, Long> lastStarts, long end)
      throws IOException, OptionException, InterruptedException {
    long start = now();
    try (Repetition repetition = new Repetition(lastStarts, end, Map.of())) {
      synchronized (this) {
        current = repetition;
        if (isStopped) {
          repetition.cancel();
        }
      }
      RepetitionResult result;
      try {
        if (repetition.origin.isDeep) {
          showProgress(); // A short step alone adds no line to a build.
        }
        repetition.run(starter);
      } finally {
        result = record(repetition, start);
      }
      return result;
    }
  }

  /** Runs a repetition whose results and time do not count for any step. */
  List<RepetitionResult> runAside(Repetition repetition) throws IOException, InterruptedException {
    synchronized (this) {
      aside = repetition;
      if (isStopped) {
        repetition.cancel();
      }
    }
    repetition.run(starter);
    return RepetitionResult.read(repetition, tool, true);
  }

  private synchronized RepetitionResult record(Repetition repetition, long start)
      throws IOException {
    current = null;
    List<RepetitionResult> results = RepetitionResult.read(repetition, tool, !isStopped);
    RepetitionResult result = results.get(0);
    repetition.origin.noteRefusals(repetition.log(), repetition.testsOf(repetition.step).keySet());
    for (RepetitionResult each : results) {
      discoveries.add(repetition, each);
      account(repetition, each);
    }
    long end = now();
    if (results.size() > 1) { // The time after the first step's share went to the twins.
      end = Math.min(end, Collections.max(repetition.testsOf(repetition.step).values()));
    }
    ledgerOf(repetition.step).usedMillis += end - start;
    if (result.needsTestJvm()) {
      agenda.exploreInPlace(repetition.launch);
    }
    return result;
  }

  private void account(Repetition repetition, RepetitionResult result) {
    DeepStep step = result.step();
    ledgerOf(step).add(repetition, result);
    Set<String> done = new HashSet<>(result.finished());
    done.addAll(result.leftOut().keySet());
    for (ClassTask task : repetition.lastStarts.keySet()) {
      if (task.step == step) {
        task.hasRun |= task.waiting.stream().anyMatch(result::hasCovered);
        task.cutShort =
            (repetition.origin.options.containsKey(Option.FOR) || !repetition.origin.hasTotal())
                ? 0
                : result.countCutShort(task.tests);
        if (step == repetition.step
            || (repetition.checksAll() && !needsOwnJvm(task, repetition, result))) {
          task.waiting.removeAll(done);
        } else if (!repetition.checksAll()) {
          task.hasFollowed = done.containsAll(task.waiting);
        }
      }
    }
    result.leftOut().forEach(this::dropFromLaterSteps);
    result.leftOut().entrySet().stream()
        .filter(test -> test.getValue() == Miss.HUNG)
        .limit(1)
        .forEach(
            test ->
                console.accept(
                    "Redflag: stopped "
                        + result.describe(test.getKey())
                        + ", which took too long."));
  }

  /** What an earlier pass of a class has left in the JVM may keep all its tests from running. */
  private static boolean needsOwnJvm(
      ClassTask task, Repetition repetition, RepetitionResult result) {
    return task.waiting.stream()
            .noneMatch(test -> result.started().contains(test) && result.hasCovered(test))
        && repetition.lastStarts.keySet().stream()
            .anyMatch(other -> other.type.equals(task.type) && other.step.compareTo(task.step) < 0);
  }

  private void dropFromLaterSteps(String test, Miss miss) {
    for (DeepStep step : miss.barredSteps()) {
      agenda.tasksOf(step).forEach(task -> task.waiting.remove(test));
      agenda.tasksOf(step).stream()
          .filter(task -> task.tests.contains(test))
          .forEach(task -> task.cutShort = 0);
      ledgerOf(step).drop(test, miss);
    }
  }

  /** Notes the steps that broke, and a run that has finished no repetition. */
  synchronized void judge() {
    hasEnded = !isStopped;
    ledgers.values().stream()
        .flatMap(ledger -> Stream.ofNullable(ledger.fault()))
        .forEach(faults::add);
    boolean hasPlanned = ledgers.values().stream().anyMatch(StepLedger::hasUnrefusedTest);
    if (faults.isEmpty()
        && hasPlanned
        && !isStopped
        && ledgers.values().stream().noneMatch(StepLedger::hasChecked)) {
      long needed =
          Stream.of(DeepStep.values())
              .flatMap(step -> agenda.tasksOf(step).stream())
              .mapToLong(task -> task.type.startMillis() + task.millis)
              .min()
              .orElse(0);
      faults.add(
          new Notice(
              Notice.Kind.INCOMPLETE,
              "no repetition finished in the time of the option total. "
                  + unlessHung(
                      "Try total=%dm."
                          .formatted(
                              1 + TimeUnit.MILLISECONDS.toMinutes(totalMillis + 2 * needed)))));
    }
  }

  /** Returns advice to spend more time, unless a hang has used up the time. */
  private String unlessHung(String advice) {
    return (discoveries.hasDeadlocked()
            || ledgers.values().stream().anyMatch(StepLedger::hasStoppedTest))
        ? "A test that hung has used some of that time, so fix the hang, or name that test in not-repeated."
        : advice;
  }

  synchronized void stop() {
    isStopped = true;
    Stream.of(current, aside).filter(Objects::nonNull).forEach(Repetition::cancel);
  }

  synchronized boolean isStopped() {
    return isStopped;
  }

  private synchronized void showProgress() {
    Repetition running = current;
    if (running == null) {
      return;
    }
    List<Pass> passes = Pass.split(List.of());
    try {
      passes = Pass.split(running.log());
    } catch (IOException e) {
      // The next line counts them.
    }
    DeepStep step = running.steps().get(passes.size() - 1);
    Set<String> logged = new HashSet<>();
    passes.get(passes.size() - 1).lines().forEach(line -> logged.add(line.subject()));
    StepLedger ledger = ledgerOf(step);
    logged.retainAll(running.testsOf(step).keySet());
    String done = ledger.countDoneWith(logged) + " of " + Plural.of(ledger.countPlanned(), "test");
    String left = running.origin.hasTotal() ? "; " + clockTime(deadline - now()) + " left." : ".";
    if (!running.origin.isDeep) {
      console.accept("Redflag: " + step.noun + ": " + done + left);
      return;
    }
    for (DeepStep idle : DeepStep.OF_DEEP) {
      if (idle.whyIdle != null && latestStep < idle.number && idle.number < step.number) {
        console.accept(
            "Redflag: step %d of %d, %s: %s."
                .formatted(
                    idle.number,
                    DeepStep.COUNT,
                    idle.noun,
                    hasTests(idle) ? "no time now" : "no tests"));
      }
    }
    latestStep = Math.max(latestStep, step.number);
    console.accept(
        "Redflag: %s %s: %s%s"
            .formatted(
                step.number < latestStep
                    ? "more"
                    : "step " + step.number + " of " + DeepStep.COUNT + ',',
                step.noun,
                done,
                left));
  }

  /** Returns a duration as minutes and seconds. */
  static String clockTime(long millis) {
    long seconds = Math.max(0, millis) / 1_000;
    return String.format(Locale.ROOT, "%d:%02d", seconds / 60, seconds % 60);
  }

  /** Returns the ordinary run, followed by what each repetition has found so far. */
  synchronized List<Run> resultsAfter(Run ordinary) {
    List<Run> runs = discoveries.after(ordinary);
    try {
      if (current != null) {
        for (RepetitionResult result : RepetitionResult.read(current, tool, false)) {
          runs.add(Discoveries.judge(current, result));
        }
      }
    } catch (IOException e) {
      // A JVM is replacing its files. They are read again when it has ended.
    }
    return runs;
  }

  synchronized <T> T withDiscoveries(Function<Discoveries, T> reader) {
    return reader.apply(discoveries);
  }

  /** Returns the tests that twins or rehearsals have finished. */
  synchronized Set<String> overlappedTests() {
    Set<String> tests = new HashSet<>();
    ledgers.forEach(
        (step, ledger) ->
            tests.addAll(step == DeepStep.EXPLORATION ? Set.of() : ledger.finished()));
    return tests;
  }

  synchronized List<Notice> faults() {
    return List.copyOf(faults);
  }

  /** Returns the sentences that say how far each step got. */
  synchronized List<String> coverage(Run all) {
    if (!hasBegun) {
      return List.of();
    }
    return Stream.concat(
            Stream.ofNullable(
                RowCoverage.of(
                    all.rehearsals(), agenda, ledgerOf(DeepStep.REHEARSALS), totalMillis)),
            ledgers.values().stream().flatMap(ledger -> Stream.ofNullable(ledger.summary())))
        .toList();
  }

  /** Returns the sentences that name the tests that a step has not finished. */
  synchronized List<Gap> omissions(Function<Set<String>, String> names) {
    String advice = hasEnded ? unlessHung("Try a larger total, or select fewer tests.") : null;
    boolean hasRehearsedAll =
        ledgerOf(DeepStep.REHEARSALS).hasChecked()
            && agenda.fresh(DeepStep.REHEARSALS, task -> true).isEmpty();
    return ledgers.values().stream()
        .filter(ledger -> hasBegun)
        .flatMap(ledger -> ledger.omissions(names, advice, hasRehearsedAll).stream())
        .toList();
  }
}
