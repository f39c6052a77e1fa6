package dev.redflag.deep;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The tasks of one step that share a JVM.
 *
 * @param fresh the tasks that cover something new, with the most per second first
 * @param spare the others, which get the time that no fresh task needs, and in rehearsals also the
 *     margin of the estimate
 * @param followers the tasks of twins that use the JVM and its application after the rehearsals
 * @param millis the estimated time of the fresh tasks that fit into the step's share, with the
 *     start
 */
record Batch(
    DeepStep step,
    TestClass.Launch launch,
    List<ClassTask> fresh,
    List<ClassTask> spare,
    List<ClassTask> followers,
    long millis) {
  /** Returns this batch with tasks of twins, which replace the spare tasks of their classes. */
  Batch followedBy(List<ClassTask> twins) {
    List<ClassTask> kept = new ArrayList<>(spare);
    twins.forEach(follower -> kept.removeIf(task -> task.type.equals(follower.type)));
    return new Batch(step, launch, fresh, kept, twins, millis);
  }

  /**
   * Returns the tasks whose start fits into their time, each with the time after which its tests do
   * not start.
   *
   * @param freshEnd when the step's share ends
   * @param spareEnd until when no later step needs the time
   * @param twinsEnd when the share of the followers' step ends
   * @param later the estimated time of the step's later batches
   */
  Map<ClassTask, Long> lastStarts(
      long now, long freshEnd, long spareEnd, long twinsEnd, long later) {
    long share = shareOf(freshEnd - now, later);
    Map<ClassTask, Long> chosen = new LinkedHashMap<>();
    addFitting(fresh, now, freshEnd, now + share, chosen);
    Map<TestClass, Long> slackEnds =
        step == DeepStep.EXPLORATION
            ? Map.of()
            : slackEnds(List.copyOf(chosen.keySet()), now + share);
    // Other data may show a race of a method that was rehearsed, and this JVM's start is paid for.
    long paidEnd =
        (step != DeepStep.REHEARSALS || chosen.isEmpty())
            ? 0
            : now + Math.min(share, Agenda.MARGIN * millis);
    for (ClassTask task : spare) {
      long end =
          Math.min(
              Math.max(paidEnd, spareEnd - later),
              slackEnds.getOrDefault(task.type, Long.MAX_VALUE));
      addFitting(List.of(task), now, end, end, chosen);
    }
    // Twins must not take the time of the rehearsals in later JVMs.
    long followersEnd =
        later == 0
            ? twinsEnd
            : Math.min(now + shareOf(twinsEnd - now, later), freshEnd - Agenda.MARGIN * later);
    if (!chosen.isEmpty()) {
      followers.stream()
          .filter(task -> !task.waiting.isEmpty())
          .forEach(task -> chosen.put(task, followersEnd));
    }
    return chosen;
  }

  private long shareOf(long time, long later) {
    return later == 0 ? time : (long) ((double) time * millis / (millis + later));
  }

  /**
   * The tests of a class run together, so its spare tests delay the fresh ones of later classes.
   * Returns by class the time until which they may do that.
   */
  private static Map<TestClass, Long> slackEnds(List<ClassTask> fresh, long end) {
    Map<TestClass, Long> ends = new HashMap<>();
    long slackEnd = end;
    for (int i = fresh.size() - 1; i >= 0; i--) {
      slackEnd -= Agenda.MARGIN * fresh.get(i).millis;
      ends.put(fresh.get(i).type, slackEnd);
    }
    return ends;
  }

  /**
   * Exploration divides its time among all planned tests, so it gets no more than it can search.
   */
  private void addFitting(
      List<ClassTask> tasks, long now, long limit, long end, Map<ClassTask, Long> chosen) {
    boolean searches = step == DeepStep.EXPLORATION;
    long planned = searches ? chosen.keySet().stream().mapToLong(task -> task.millis).sum() : 0;
    for (ClassTask task : tasks) {
      long start = now + task.type.startMillis();
      long needed = searches ? start + planned + task.millis : start;
      if (!task.waiting.isEmpty() && needed <= (chosen.isEmpty() ? limit : end)) {
        chosen.put(task, Math.max(end, needed));
        planned += task.millis;
      }
    }
  }
}
