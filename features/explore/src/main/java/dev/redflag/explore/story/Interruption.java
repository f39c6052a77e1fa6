package dev.redflag.explore.story;

import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.explore.runtime.schedule.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A switch on which a failure depends. Each list holds the indices of steps, in their order.
 *
 * @param before the last operations of the preempted thread
 * @param between the operations of the other threads until it continues
 * @param after its next operations; empty if the schedule fails first
 */
record Interruption(Trace trace, List<Integer> before, List<Integer> between, List<Integer> after) {
  private static final int NEAR = 3;

  /** Returns the interruption at each of these steps at which another thread takes over. */
  static List<Interruption> allOf(Trace trace, List<Integer> switches) {
    List<Decision> steps = trace.steps();
    List<Interruption> all = new ArrayList<>();
    for (int at : switches) {
      if (at > 0
          && at < steps.size()
          && !steps.get(at).thread().equals(steps.get(at - 1).thread())) {
        all.add(at(trace, at));
      }
    }
    return all;
  }

  private static Interruption at(Trace trace, int at) {
    List<Decision> steps = trace.steps();
    String preempted = steps.get(at - 1).thread();
    List<Integer> own =
        operations(trace, 0, steps.size())
            .filter(i -> steps.get(i).thread().equals(preempted))
            .boxed()
            .toList();
    int next = (int) own.stream().filter(i -> i < at).count();
    return new Interruption(
        trace,
        own.subList(Math.max(0, next - NEAR), next),
        operations(trace, at, next < own.size() ? own.get(next) : steps.size()).boxed().toList(),
        own.subList(next, Math.min(own.size(), next + NEAR)));
  }

  private static IntStream operations(Trace trace, int from, int to) {
    return IntStream.range(from, to).filter(i -> trace.steps().get(i).isAtPoint());
  }

  Decision step(int index) {
    return trace.steps().get(index);
  }

  /** Returns true if two steps are known to use the same object or variable. */
  @SuppressWarnings("ReferenceEquality")
  boolean usesSameObject(int one, int other) {
    Object target = trace.target(one);
    return target != null && trace.target(other) == target;
  }

  /** Returns the steps of the other threads that use the same object or variable as a step. */
  List<Integer> conflictsWith(int own) {
    return between.stream()
        .filter(other -> usesSameObject(own, other))
        .filter(other -> !step(own).point().reads || !step(other).point().reads)
        .toList();
  }
}
