package dev.redflag.deep;

import dev.redflag.analysis.finding.Remark;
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

  /** Returns the sentences, or null if rehearsals had no test. */
  static @Nullable String of(
      @Nullable Rehearsals done, Agenda agenda, StepLedger ledger, long totalMillis) {
    List<ClassTask> tasks = agenda.tasksOf(DeepStep.REHEARSALS);
    if (tasks.isEmpty()) {
      return null;
    }
    Rehearsals rehearsals = Objects.requireNonNullElse(done, Rehearsals.NONE);
    Set<Object> methods = new HashSet<>(rehearsals.methods());
    rehearsals.notRehearsed().forEach(method -> methods.add(method.name()));
    int tried = methods.size();
    // A rehearsal may name a method after another class, so the ordinary run's names count only
    // for the methods that no repeated class has called.
    List<ClassTask> remaining = agenda.fresh(DeepStep.REHEARSALS, task -> true);
    Set<Object> unreached = new HashSet<>();
    remaining.forEach(task -> unreached.addAll(task.covers));
    tasks.stream().filter(ClassTask::isCovered).forEach(task -> unreached.removeAll(task.covers));
    methods.addAll(unreached);
    int leftOut = countOfLeftOutTests(tasks, ledger, methods);
    long blind =
        rehearsals.notRehearsed().stream()
            .filter(method -> method.cause() == Remark.Cause.NO_OVERLAP)
            .map(Remark::name)
            .distinct()
            .count();
    int all = methods.size() + leftOut - (int) blind;
    String withoutCheck =
        Plural.of(blind, "writing method")
            + " had nothing to compare, because no query precedes the write.";
    if (all == 0 && blind > 0) {
      return withoutCheck;
    } else if (all == 0) {
      return "no method of main code was seen to write to a database.";
    }
    long uncompared = tried - rehearsals.methods().size() - blind;
    return "rehearsed %d of %s."
            .formatted(rehearsals.methods().size(), Plural.of(all, "writing method"))
        + (blind == 0 ? "" : " Another " + withoutCheck)
        + (uncompared <= 0 ? "" : " The report says why " + uncompared + " could not be compared.")
        + (leftOut == 0
            ? ""
            : " Rehearsals did not reach " + leftOut + " of them, because tests were left out.")
        + (methods.size() == tried
            ? ""
            : (leftOut == 0 ? " All of them" : " The others")
                + " need about total="
                + minutesFor(tasks, remaining, ledger.usedMillis, totalMillis)
                + "m.");
  }

  /** Counts the other writing methods of the tests that failed or were stopped in a repetition. */
  private static int countOfLeftOutTests(
      List<ClassTask> tasks, StepLedger ledger, Set<Object> counted) {
    Set<String> names = new HashSet<>();
    counted.forEach(method -> names.add(withoutClass(method.toString())));
    return (int)
        tasks.stream()
            .flatMap(task -> task.type.writers.entrySet().stream())
            .filter(test -> ledger.hasLeftOut(test.getKey()))
            .flatMap(test -> test.getValue().stream())
            .filter(method -> !names.contains(withoutClass(method)))
            .distinct()
            .count();
  }

  private static String withoutClass(String method) {
    return method.substring(method.lastIndexOf('.') + 1);
  }

  /** Corrects the estimates by the time that the finished tasks have taken. */
  private static long minutesFor(
      List<ClassTask> tasks, List<ClassTask> remaining, long usedMillis, long totalMillis) {
    long estimated = Agenda.millisOf(tasks.stream().filter(task -> task.hasRun).toList());
    double needed =
        usedMillis
            + Agenda.millisOf(remaining) * (estimated == 0 ? 1 : (double) usedMillis / estimated);
    int weights = Stream.of(DeepStep.values()).mapToInt(step -> step.weight).sum();
    double share =
        Math.max(
            (double) DeepStep.REHEARSALS.weight / weights,
            Math.min(1, (double) usedMillis / totalMillis));
    return (long) Math.ceil(Math.max(totalMillis + 1.0, needed / share) / MINUTE);
  }
}
