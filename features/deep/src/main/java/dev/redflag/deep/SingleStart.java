package dev.redflag.deep;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The one JVM in which the steps of a change use an application. Like {@link TimePlan}, it reads no
 * clock.
 *
 * @param tasks in the order of the steps, and within a step with the most promising one first
 */
record SingleStart(TestClass.Launch launch, List<ClassTask> tasks) {
  /** Returns the JVMs for the waiting tasks of applications. */
  static List<SingleStart> of(Agenda agenda, Predicate<ClassTask> scope) {
    Map<TestClass.Launch, Set<ClassTask>> byLaunch = new LinkedHashMap<>();
    for (DeepStep step : DeepStep.PASSES) {
      List<ClassTask> tasks = new ArrayList<>(agenda.fresh(step, scope));
      tasks.addAll(agenda.waiting(step, scope));
      tasks.forEach(
          task ->
              byLaunch.computeIfAbsent(task.type.launch, key -> new LinkedHashSet<>()).add(task));
    }
    return byLaunch.entrySet().stream()
        .filter(jvm -> jvm.getKey().origin().startsOnce(jvm.getKey()))
        .map(jvm -> new SingleStart(jvm.getKey(), List.copyOf(jvm.getValue())))
        .toList();
  }

  /** Returns the estimated time, with the start. */
  long millis() {
    return Agenda.millisOf(tasks);
  }

  /**
   * Returns each task with the time after which its tests do not start. A step gets its weighted
   * share of the time after the start, and whatever the later steps do not need.
   */
  Map<ClassTask, Long> lastStarts(long now, long end) {
    long begin = Math.min(end, now + tasks.get(0).type.startMillis());
    List<DeepStep> steps = tasks.stream().map(task -> task.step).distinct().toList();
    int weights = steps.stream().mapToInt(step -> step.weight).sum();
    long needed = tasks.stream().mapToLong(task -> task.millis).sum();
    int weightsSoFar = 0;
    Map<ClassTask, Long> lastStarts = new LinkedHashMap<>();
    for (DeepStep step : steps) {
      List<ClassTask> own = tasks.stream().filter(task -> task.step == step).toList();
      weightsSoFar += step.weight;
      needed -= own.stream().mapToLong(task -> task.millis).sum();
      long last =
          Math.max(begin + (end - begin) * weightsSoFar / weights, end - Agenda.MARGIN * needed);
      own.forEach(task -> lastStarts.put(task, last));
    }
    return lastStarts;
  }
}
