package dev.redflag.deep;

import dev.redflag.agent.options.Option;
import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.finding.Evidence;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Result;
import dev.redflag.analysis.run.Run;
import dev.redflag.repeat.record.TestPlan;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The results of the steps so far, each with the way to repeat it. Callers synchronize. */
final class Discoveries {
  /**
   * Where a result was first found.
   *
   * @param guessed the classes that were shared without being declared thread-safe
   * @param outputs the files of the ordinary run that the step has used. They are old in the next
   *     build.
   */
  private record Source(
      DeepStep step,
      OrdinaryRun origin,
      List<String> guessed,
      boolean isInPlace,
      List<Path> outputs) {}

  private final List<Run> runs = new ArrayList<>();
  private final Map<String, Source> sources = new HashMap<>();

  /** The tests that have attempted an effect only when they were repeated. */
  private final Set<String> refused = new HashSet<>();

  /** By id, each result as its repetition has reported it, before any guess has weakened it. */
  private final Map<String, BaseRuns.Sighting> sightings = new LinkedHashMap<>();

  /** The classes that two threads of a repetition have shared. */
  private final Set<String> shared = new HashSet<>();

  List<BaseRuns.Sighting> sightings() {
    return List.copyOf(sightings.values());
  }

  Set<String> sharedClasses() {
    return Set.copyOf(shared);
  }

  void addScan(Run scan) {
    runs.add(scan);
  }

  void add(Repetition repetition, RepetitionResult outcome) throws IOException {
    DeepStep step = outcome.step();
    Run found = outcome.run();
    List<Path> outputs = repetition.changedOutputs();
    Set<String> ranAsTwins =
        repetition.testsOf(step).keySet().stream()
            .filter(outcome::hasCovered)
            .collect(Collectors.toSet());
    outcome
        .leftOut()
        .forEach(
            (test, miss) -> {
              if (miss == Miss.REFUSED) {
                refused.add(test);
              }
            });
    for (Result result : found.results()) {

      List<String> guessed =
          (step == DeepStep.SHARING && result instanceof Finding finding)
              ? repetition.origin.guesses.behind(finding)
              : List.of();
      sources.merge(
          result.id(),
          new Source(step, repetition.origin, guessed, repetition.isInPlace, outputs),
          (first, next) -> first.step == DeepStep.SHARING ? next : first);
      if (step != DeepStep.SHARING || !guessed.isEmpty()) {
        List<String> tests = testsOf(result, repetition.origin);
        sightings.merge(
            result.id(),
            new BaseRuns.Sighting(
                result,
                step,
                repetition.origin,
                tests.isEmpty() ? List.copyOf(outcome.finished()) : tests,
                step == DeepStep.TWINS ? ranAsTwins : Set.of(),
                repetition.isInPlace),
            (first, next) -> first.step() == DeepStep.SHARING ? next : first);
      }
    }
    shared.addAll(repetition.sharedClasses(found.tool()));
    runs.add(judge(repetition, outcome));
  }

  /** Returns the results of a step, in which everything that rests on a guess is suspected. */
  static Run judge(Repetition repetition, RepetitionResult outcome) {
    Run found = outcome.run();
    if (outcome.step() != DeepStep.SHARING) {
      return found;
    }
    List<Finding> suspected = new ArrayList<>();
    for (Finding finding : found.findings()) {
      List<String> guessed = repetition.origin.guesses.behind(finding);
      if (!guessed.isEmpty()) {
        suspected.add(Suspicions.ofGuess(finding, guessed.get(0)));
      }
    }
    return found.withFindings(suspected);
  }

  /**
   * Returns the ordinary run and the results of the steps, without a guess at what is already
   * known.
   */
  List<Run> after(Run ordinary) {
    ordinary.results().forEach(result -> sources.remove(result.id()));
    List<Run> all = new ArrayList<>(List.of(ordinary));
    for (Run run : runs) {
      all.add(
          run.withFindings(
              run.findings().stream().filter(finding -> !isNeedlessGuess(finding)).toList()));
    }
    return all;
  }

  /** Returns true if threads of a repetition have deadlocked. */
  boolean hasDeadlocked() {
    return runs.stream()
        .flatMap(run -> run.findings().stream())
        .anyMatch(finding -> Evidence.of(finding).occurred());
  }

  private boolean isNeedlessGuess(Finding finding) {
    return finding.weight() == Result.Weight.NEVER_FAILS
        && finding.context().doubt() != null
        && guessedClassOf(finding) == null;
  }

  /** Returns the class whose guessed sharing has caused a result, or null. */
  private @Nullable String guessedClassOf(Result result) {
    Source source = sources.get(result.id());
    return (source == null || source.guessed.isEmpty()) ? null : source.guessed.get(0);
  }

  /** Returns what an answer needs to know about each result of a whole run. */
  Answer.Origins originsIn(Run all, List<OrdinaryRun> suites, String scanCommand) {
    return new Answer.Origins() {
      @Override
      public String commandFor(Result result) {
        return (result.family() == Result.Family.CANDIDATE || suites.isEmpty())
            ? scanCommand
            : Discoveries.this.commandFor(result, all, suites);
      }

      @Override
      public @Nullable String guessedClassOf(Result result) {
        return Discoveries.this.guessedClassOf(result);
      }

      @Override
      public boolean meetsGuard(Result result) {
        return suites.stream()
            .anyMatch(suite -> !Collections.disjoint(testsOf(result, suite), suite.withEffects));
      }
    };
  }

  /**
   * Returns the command that repeats only the step and the tests that showed a result. It is empty
   * if they are not known.
   */
  private String commandFor(Result result, Run all, List<OrdinaryRun> suites) {
    Source source = sources.get(result.id());
    OrdinaryRun origin = source != null ? source.origin : originOf(result, suites);
    Map<Option, String> options = new EnumMap<>(Option.class);
    String schedule = scheduleOf(result, source, all);
    if (schedule != null) {
      options.put(Option.REPLAY, schedule);
    } else if (source != null) {
      options.put(source.step.option, "true");
      if (source.isInPlace) {
        options.put(Option.IN_PLACE, "true");
      }
    }
    if (source != null && !source.guessed.isEmpty()) {
      String declared = origin.options.get(Option.THREAD_SAFE);
      options.put(
          Option.THREAD_SAFE,
          (declared == null ? "" : declared + ':') + String.join(":", source.guessed));
    }
    if (result instanceof Finding finding && !finding.kind().isRace()) {
      options.put(
          finding.kind() == Finding.Kind.DEADLOCK ? Option.DEADLOCKS : Option.ATOMICITY, "true");
    }
    List<String> tests = List.copyOf(origin.withPrerequisites(testsOf(result, origin)));
    if (!Collections.disjoint(tests, refused)) {
      return ""; // The ordinary run of that command might have the effect.
    } else if (source != null && !source.outputs.isEmpty() && schedule == null) {
      options.put(
          Option.RESTORED_PATHS,
          source.outputs.stream()
              .map(Path::toString)
              .collect(Collectors.joining(File.pathSeparator)));
    }
    if (tests.isEmpty() && schedule == null && source != null) {
      return ""; // The step would repeat every test, also those that are not safe to repeat.
    }
    // A schedule selects its test itself, with the earlier ones that it needs.
    options.put(Option.REPEAT, TestPlan.encode(schedule == null ? tests : List.of()));
    return origin.suite.commandFor(new TestSuite.Selection(classesOf(tests, origin), options));
  }

  private static OrdinaryRun originOf(Result result, List<OrdinaryRun> suites) {
    return suites.stream()
        .filter(suite -> !testsOf(result, suite).isEmpty())
        .findFirst()
        .orElse(suites.get(0));
  }

  private static @Nullable String scheduleOf(Result result, @Nullable Source source, Run all) {
    if (result instanceof Failure failure) {
      return failure.replayable() ? failure.schedule() : null;
    }
    Exploration explored =
        (source != null && source.step == DeepStep.EXPLORATION) ? all.exploration() : null;
    return explored == null ? null : explored.raceSchedules().get(result.id());
  }

  /**
   * Returns the tests that were running at the two accesses. One test stands for a class's set-up.
   */
  static List<String> testsOf(Result result, OrdinaryRun origin) {
    List<String> names = new ArrayList<>();
    if (result instanceof Finding finding) {
      finding
          .accesses()
          .forEach(access -> Stream.ofNullable(access.context().test()).forEach(names::add));
    }
    if (Collections.disjoint(names, result.tests())) {
      result.tests().stream().limit(1).forEach(names::add);
    }
    Comparator<String> safeFirst = Comparator.comparing(origin.leftOut::containsKey);
    return names.stream()
        .flatMap(name -> origin.testsOf(TestPlan.keyOf(name)).stream().min(safeFirst).stream())
        .distinct()
        .sorted()
        .toList();
  }

  /**
   * Returns no class if the build must keep its own selection. A selection by name replaces the
   * suite files of TestNG with their parameters, and the filters that only a runner applies.
   */
  private static List<String> classesOf(List<String> tests, OrdinaryRun origin) {
    Set<String> classes = new TreeSet<>();
    for (String test : tests) {
      TestClass type = Objects.requireNonNull(origin.classOf(test));
      if (type.needsSelectionOfBuild()) {
        return List.of();
      }
      classes.addAll(origin.selections.of(type.launch, List.of(type.name)).containers());
    }
    return List.copyOf(classes);
  }
}
