package dev.redflag.deep;

import dev.redflag.analysis.rows.Rehearsals;
import dev.redflag.text.Plural;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * States how many of the project's writing methods were rehearsed, and what the others would cost.
 */
final class RowCoverage {
  private static final long MINUTE = 60_000;

  private RowCoverage() {}

  /**
   * Returns the sentence, or null if rehearsals had no test.
   *
   * @param usedMillis the time that rehearsals have had
   */
  static @Nullable String of(
      @Nullable Rehearsals done, Agenda agenda, long usedMillis, long totalMillis) {
    List<Task> tasks = agenda.tasksOf(Step.REHEARSALS);
    if (tasks.isEmpty()) {
      return null;
    }
    Rehearsals rehearsals = Objects.requireNonNullElse(done, Rehearsals.NONE);
    Set<Object> methods = new HashSet<>(rehearsals.methods());
    rehearsals.notRehearsed().forEach(method -> methods.add(method.name()));
    int tried = methods.size();
    // A rehearsal may name a method after another class, so the ordinary run's names count only
    // for the methods that no repeated class has called.
    List<Task> remaining = agenda.fresh(Step.REHEARSALS, task -> true);
    Set<Object> unreached = new HashSet<>();
    remaining.forEach(task -> unreached.addAll(task.covers));
    tasks.stream().filter(Task::isCovered).forEach(task -> unreached.removeAll(task.covers));
    methods.addAll(unreached);
    if (methods.isEmpty()) {
      return "no method of main code was seen to write to a database.";
    }
    int uncompared = tried - rehearsals.methods().size();
    return "rehearsed %d of %s."
            .formatted(rehearsals.methods().size(), Plural.of(methods.size(), "writing method"))
        + (uncompared == 0 ? "" : " The report says why " + uncompared + " could not be compared.")
        + (methods.size() == tried
            ? ""
            : " All of them need about total="
                + minutesFor(tasks, remaining, usedMillis, totalMillis)
                + "m.");
  }

  /** Corrects the estimates by the time that the finished tasks have taken. */
  private static long minutesFor(
      List<Task> tasks, List<Task> remaining, long usedMillis, long totalMillis) {
    long estimated = Agenda.millisOf(tasks.stream().filter(task -> task.hasRun).toList());
    double needed =
        usedMillis
            + Agenda.millisOf(remaining) * (estimated == 0 ? 1 : (double) usedMillis / estimated);
    int weights = Stream.of(Step.values()).mapToInt(step -> step.weight).sum();
    double share =
        Math.max(
            (double) Step.REHEARSALS.weight / weights,
            Math.min(1, (double) usedMillis / totalMillis));
    return (long) Math.ceil(Math.max(totalMillis + 1.0, needed / share) / MINUTE);
  }
}
