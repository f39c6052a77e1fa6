package dev.redflag.deep;

import dev.redflag.agent.options.OptionException;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Result;
import dev.redflag.repeat.record.TestLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the tests that have shown results once more, in the same step, on the base's classes. */
final class BaseRuns {
  /** The time of a JVM on the base beyond the estimate for its tests. */
  private static final long SLACK_MILLIS = 20_000;

  /** The errors of a test that uses what the base does not have. */
  private static final Pattern LINKAGE =
      Pattern.compile(
          "(NoSuchMethod|NoSuchField|NoClassDefFound|AbstractMethod|IllegalAccess|IncompatibleClassChange|Verify)Error");

  /**
   * A result, with the step and the tests that have shown it.
   *
   * @param others the tests that must run with those, because the result may depend on their state
   */
  record Sighting(
      Result result,
      DeepStep step,
      OrdinaryRun origin,
      List<String> tests,
      Set<String> others,
      boolean isInPlace) {}

  /**
   * What the base has shown under the conditions of a sighting.
   *
   * @param isComplete whether all tests of the sighting could run there
   */
  record Outcome(List<Result> results, boolean isComplete) {}

  /** The step is null if all steps share the start of an application. */
  private record Jvm(@Nullable DeepStep step, TestClass.Launch launch, boolean isInPlace) {}

  private BaseRuns() {}

  /** Returns the outcome for each sighting whose tests may be repeated. */
  static Map<Sighting, Outcome> run(
      List<Sighting> sightings, Map<Path, Path> copies, Repeater repeater)
      throws IOException, OptionException, InterruptedException {
    Map<Jvm, List<Sighting>> jvms = new LinkedHashMap<>();
    for (Sighting sighting : sightings) {
      List<TestClass.Launch> launches =
          sighting.tests.stream()
              .flatMap(test -> Stream.ofNullable(sighting.origin.classOf(test)))
              .map(type -> type.launch)
              .toList();
      if (!launches.isEmpty()
          && Collections.disjoint(sighting.tests, sighting.origin.leftOut.keySet())) {
        boolean isPass =
            DeepStep.PASSES.contains(sighting.step) && sighting.origin.startsOnce(launches.get(0));
        jvms.computeIfAbsent(
                new Jvm(isPass ? null : sighting.step, launches.get(0), sighting.isInPlace),
                key -> new ArrayList<>())
            .add(sighting);
      }
    }
    Map<Sighting, Outcome> outcomes = new LinkedHashMap<>();
    for (Map.Entry<Jvm, List<Sighting>> jvm : jvms.entrySet()) {
      List<ClassTask> tasks = tasksOf(jvm.getKey(), jvm.getValue());
      long end = System.currentTimeMillis() + SLACK_MILLIS + Agenda.MARGIN * Agenda.millisOf(tasks);
      Map<ClassTask, Long> lastStarts = new LinkedHashMap<>();
      tasks.forEach(task -> lastStarts.put(task, end));
      try (Repetition repetition = new Repetition(lastStarts, end, copies)) {
        List<RepetitionResult> results = repeater.runAside(repetition);
        Set<String> shared = repetition.sharedClasses(results.get(0).run().tool());
        if (!hasLoadedChangedCode(repetition, copies.keySet())) {
          jvm.getValue().forEach(each -> outcomes.put(each, outcomeOf(each, results, shared)));
        }
      }
    }
    return outcomes;
  }

  /** A JVM reports each finding once, so those of its other steps count too, except guesses. */
  private static Outcome outcomeOf(
      Sighting sighting, List<RepetitionResult> steps, Set<String> shared) {
    return new Outcome(
        steps.stream()
            .filter(each -> each.step() != DeepStep.SHARING || sighting.step == DeepStep.SHARING)
            .flatMap(each -> each.run().results().stream())
            .toList(),
        steps.stream()
            .anyMatch(each -> each.step() == sighting.step && hasRun(sighting, each, shared)));
  }

  /** Twins that share an object on a guess often fail an assertion, in either revision. */
  private static boolean hasRun(Sighting sighting, RepetitionResult result, Set<String> shared) {
    boolean hasPassed = result.finished().containsAll(sighting.tests);
    if (hasPassed
        || sighting.step != DeepStep.SHARING
        || !(sighting.result instanceof Finding finding)) {
      return hasPassed;
    }
    return sighting.tests.stream()
            .allMatch(
                test -> result.hasCovered(test) && !LINKAGE.matcher(result.describe(test)).find())
        && !Collections.disjoint(shared, sighting.origin.guesses.behind(finding));
  }

  private static List<ClassTask> tasksOf(Jvm jvm, List<Sighting> sightings) {
    return (jvm.step == null ? DeepStep.PASSES : List.of(jvm.step))
        .stream()
            .flatMap(
                step ->
                    tasksOf(
                        jvm, step, sightings.stream().filter(each -> each.step == step).toList())
                        .stream())
            .toList();
  }

  private static List<ClassTask> tasksOf(Jvm jvm, DeepStep step, List<Sighting> sightings) {
    Map<TestClass, Set<String>> byClass = new LinkedHashMap<>();
    for (Sighting sighting : sightings) {
      for (String test :
          Stream.concat(sighting.tests.stream(), sighting.others.stream()).toList()) {
        TestClass type = sighting.origin.classOf(test);
        if (type != null && type.launch.equals(jvm.launch)) {
          byClass.computeIfAbsent(type, key -> new TreeSet<>()).add(test);
        }
      }
    }
    List<ClassTask> tasks = new ArrayList<>();
    byClass.forEach((type, tests) -> tasks.add(ClassTask.onBase(step, type, tests, jvm.isInPlace)));
    return tasks;
  }

  /** A framework may find the project's classes by itself. Its results are then not the base's. */
  private static boolean hasLoadedChangedCode(Repetition repetition, Set<Path> changed)
      throws IOException {
    return repetition.log().stream()
        .anyMatch(
            line -> line.kind() == TestLog.Kind.CODE && changed.contains(Path.of(line.value())));
  }
}
