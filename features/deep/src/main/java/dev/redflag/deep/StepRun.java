package dev.redflag.deep;

import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionException;
import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.Reason;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.repeat.record.TestPlan;
import dev.redflag.text.Plural;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One pass of some selected steps over the tests of an ordinary run. */
final class StepRun {
  final OrdinaryRun origin;
  private final List<DeepStep> steps;
  private final Run ordinary;
  private final Omissions omissions = new Omissions();
  private volatile @Nullable Repeater repeater;
  private volatile boolean isStopped;

  /** Reads the logs of the ordinary run, given the options that apply unless the user sets them. */
  StepRun(
      TestSuite suite, Path logs, List<DeepStep> steps, Map<Option, String> defaults, Run ordinary)
      throws IOException, OptionException {
    this.origin = new OrdinaryRun(suite, logs, omissions, null, steps);
    this.steps = steps;
    this.ordinary = ordinary;
    defaults.forEach(origin.options::putIfAbsent);
    // The ordinary run has explored the tests with @Explore.
    Set<String> explored = testsIn(ordinary);
    origin.repeatable().forEach(type -> type.concurrent.keySet().removeAll(explored));
  }

  private static Set<String> testsIn(Run run) {
    return Stream.ofNullable(run.exploration())
        .flatMap(all -> all.tests().stream())
        .map(test -> TestPlan.keyOf(test.test()))
        .collect(Collectors.toSet());
  }

  /** Runs the steps for at most this long, and returns their results and notices. */
  Run run(long millis, Consumer<String> console)
      throws IOException, OptionException, InterruptedException {
    Repeater running = new Repeater(millis, false, console, ordinary.tool(), Repetition.JVM);
    repeater = running;
    if (isStopped) {
      running.stop();
    }
    steps.forEach(step -> running.add(step, origin));
    if (steps.contains(DeepStep.TWINS) || steps.contains(DeepStep.EXPLORATION)) {
      origin.repeatable().forEach(type -> omissions.addOfOtherEngine(type.ofOtherEngine));
    }
    running.repeat(task -> true, millis);
    running.judge();
    Run found = soFar();
    Set<Notice> notices = new LinkedHashSet<>();
    Stream.concat(
            omissions.gaps(Omissions::first).stream(), running.omissions(Omissions::first).stream())
        .forEach(gap -> notices.add(new Notice(Notice.Kind.WARNING, gap.text())));
    notices.addAll(found.notices());
    for (DeepStep step : steps) {
      Stream.ofNullable(running.read(step, StepLedger::fault)).forEach(notices::add);
      List<Notice> common = running.read(step, StepLedger::commonNotices);
      boolean isDone = step == DeepStep.EXPLORATION && hasExploredMarkedTest();
      (common == null ? List.of(whyIdle(step, running.hasTests(step))) : common)
          .stream()
              .filter(each -> !isDone || each.kind() != Notice.Kind.NOTHING_CHECKED)
              .forEach(notices::add);
    }
    // Only the ordinary run has seen all tests, and only a step all that its options are for.
    notices.removeIf(each -> each.kind() == Notice.Kind.UNMATCHED);
    ordinary.notices().stream()
        .filter(each -> steps.isEmpty() || each.kind() == Notice.Kind.UNMATCHED)
        .forEach(notices::add);
    return (steps.contains(DeepStep.EXPLORATION) ? withUnexplored(found) : found)
        .withNotices(List.copyOf(notices));
  }

  private boolean hasExploredMarkedTest() {
    return ordinary.exploration() != null
        && ordinary.exploration().tests().stream().anyMatch(ExploredTest::isExplored);
  }

  /** Returns the notice of a step that has started no JVM. */
  private static Notice whyIdle(DeepStep step, boolean hasTests) {
    String text =
        switch (step) {
          case REHEARSALS -> "no writing method was rehearsed, because " + step.whyIdle;
          case EXPLORATION ->
              "nothing could be explored, because no repeatable test uses a second thread";
          default -> "no test ran as twins, because " + DeepStep.TWINS.whyIdle;
        };
    String late =
        "the total time ended before any test was %s. Raise the option total"
            .formatted(step == DeepStep.EXPLORATION ? "explored" : "repeated");
    return new Notice(Notice.Kind.NOTHING_CHECKED, (hasTests ? late : text) + '.');
  }

  /** Adds the tests that no JVM was asked to explore, so that the summary counts all. */
  private Run withUnexplored(Run found) {
    Set<String> rest = new TreeSet<>(origin.tests());
    rest.removeAll(testsIn(ordinary));
    rest.removeAll(testsIn(found));
    List<ExploredTest> tests = new ArrayList<>();
    for (String test : rest) {
      Reason reason = Reason.OUT_OF_TIME;
      if (!origin.threaded.contains(test)) {
        reason = Reason.NO_SECOND_THREAD;
      } else if (origin.leftOut.containsKey(test)
          || Objects.requireNonNull(repeater)
              .read(DeepStep.EXPLORATION, ledger -> ledger.hasLeftOut(test))
          || Objects.requireNonNull(origin.classOf(test)).ofOtherEngine.contains(test)) {
        reason = Reason.of("it cannot be repeated");
      }
      tests.add(ExploredTest.notExplored(test, reason));
    }
    Exploration others = new Exploration(0, 0, 0, 0, List.of(), Map.of(), tests);
    return (tests.isEmpty() || (found.exploration() == null && ordinary.exploration() == null))
        ? found
        : found.withExploration(Exploration.merge(found.exploration(), others));
  }

  /** Returns what the repetitions have found until now. */
  Run soFar() {
    Run nothing = new Run(ordinary.tool(), List.of(), Coverage.NONE);
    return Run.merge(Objects.requireNonNull(repeater).resultsAfter(nothing), ordinary.tool());
  }

  /** Returns the sentences that say how many of the ordinary run's tests each step has finished. */
  String summary() {
    Repeater ended = Objects.requireNonNull(repeater);
    return steps.stream()
        .map(
            step ->
                "%s finished %d of %s"
                    .formatted(
                        step.noun,
                        ended.read(step, StepLedger::finished).size(),
                        Plural.of(origin.countTests(), "test")))
        .collect(Collectors.joining(", ", "", "."));
  }

  /** Ends the running repetition, and keeps any further one from starting. */
  void stop() {
    isStopped = true;
    Repeater running = repeater;
    if (running != null) {
      running.stop();
    }
  }
}
