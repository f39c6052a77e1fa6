package dev.redflag.analysis.explore;

import dev.redflag.runtime.mode.replay.Operation;
import dev.redflag.runtime.mode.replay.Rules;
import dev.redflag.runtime.mode.replay.StaleChoice;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Everything that a replay needs. The file is text, so that it can be committed and compared:
 *
 * <pre>
 * redflag-schedule 2
 * subject com.acme.CartTest#addsConcurrently
 * seed 42
 * clock 1000000000000 1767225600000
 * points coarse 50000
 * racy com.acme.Cart.total
 * step 1 READ READ;com.acme.Cart.total;com.acme.Cart.add(Cart.java:7);p
 * in 1 CALL;Cart.add;com.acme.CartTest.addsConcurrently(CartTest.java:9);pt
 * turn main.1 1 2*3
 * end 4
 * </pre>
 *
 * A "step" line numbers an operation at a point. An "in" line names the call of project code in
 * which that step lies, and an "enters" line does so for the first step of the call. A "turn" line
 * lists the consecutive steps of one thread, where {@code 2*3} repeats step 2 three times. The
 * "end" line holds the total number of steps. The lines "points", "jdk-points", "carriers",
 * "weak-memory", "must-end" and "tolerates" hold the {@link Rules}. The lines "runs",
 * "project-code" and "test-code" hold the {@link ReplayContext}. Version 1 has neither rules nor
 * calls.
 *
 * @param subject the main class or the test
 * @param racy the variables, or the methods with racy array accesses and calls, that were points
 * @param decisive the indices of the steps whose switches the failure was shown to depend on; the
 *     line "decisive" holds them
 * @param stale the reads that return older values; a line "stale" holds the thread, the occurrence,
 *     the age, "once" or "lasting", and the site of one
 */
public record ScheduleFile(
    String subject,
    long seed,
    long startNanos,
    long startMillis,
    Rules rules,
    List<String> racy,
    List<Entry> steps,
    ReplayContext context,
    List<Integer> decisive,
    List<StaleChoice> stale) {
  /** Creates a file that marks no step. */
  public ScheduleFile(
      String subject,
      long seed,
      long startNanos,
      long startMillis,
      Rules rules,
      List<String> racy,
      List<Entry> steps,
      ReplayContext context) {
    this(subject, seed, startNanos, startMillis, rules, racy, steps, context, List.of(), List.of());
  }

  /** Returns this file with other decisive steps. */
  public ScheduleFile marking(List<Integer> indices) {
    return new ScheduleFile(
        subject, seed, startNanos, startMillis, rules, racy, steps, context, indices, stale);
  }

  /** The rules of every file of version 1. */
  public static final Rules VERSION_1 =
      new Rules(Rules.Granularity.VERSION_1, Long.MAX_VALUE, Set.of(), Set.of());

  static final String MAGIC = "redflag-schedule";
  static final int VERSION = 2;
  private static final int LINE_LENGTH = 90;

  /**
   * One step.
   *
   * @param thread the id of the thread
   * @param point the text of the point
   * @param call the text of the point of the enclosing call; empty if there is none
   */
  public record Entry(
      String thread, Operation operation, String point, String call, boolean entersCall) {
    Entry by(String other) {
      return new Entry(other, operation, point, call, entersCall);
    }
  }

  public ScheduleFile {
    racy = List.copyOf(racy);
    steps = List.copyOf(steps);
    decisive = List.copyOf(decisive);
    stale = List.copyOf(stale);
  }

  /** Reads a file. The message of an exception names the file, the line and the cause. */
  public static ScheduleFile read(Path file) throws IOException {
    return new ScheduleParser(file).parse();
  }

  /** Returns the content of the file. */
  public String text() {
    boolean version1 = rules.equals(VERSION_1);
    StringBuilder out = new StringBuilder(MAGIC + " " + (version1 ? 1 : VERSION) + "\n");
    out.append("subject " + subject.replaceAll("\\R", " ") + "\nseed " + seed + "\n");
    out.append("clock " + startNanos + " " + startMillis + "\n");
    if (!version1) {
      String points = rules.granularity().name().toLowerCase(Locale.ROOT);
      out.append("points " + points + " " + rules.endlessAfter() + "\n");
      out.append(rules.jdkPoints() ? "jdk-points on\n" : "");
      out.append(rules.carriers() > 0 ? "carriers " + rules.carriers() + "\n" : "");
      out.append(rules.weakMemory() ? "weak-memory on\n" : "");
      new TreeSet<>(rules.mustEnd()).forEach(key -> out.append("must-end " + key + "\n"));
      new TreeSet<>(rules.tolerated()).forEach(type -> out.append("tolerates " + type + "\n"));
    }
    out.append(context.text());
    decisive.forEach(index -> out.append("decisive " + index + "\n"));
    racy.forEach(name -> out.append("racy " + name + "\n"));
    stale.forEach(choice -> out.append(lineOf(choice)));
    Map<Entry, Integer> numbers = new LinkedHashMap<>();
    steps.forEach(step -> numbers.putIfAbsent(step.by(""), numbers.size() + 1));
    numbers.forEach((definition, number) -> out.append(define(number, definition)));
    StringBuilder line = new StringBuilder();
    for (int i = 0, repeats; i < steps.size(); i += repeats) {
      Entry step = steps.get(i);
      repeats = 1;
      while (i + repeats < steps.size() && steps.get(i + repeats).equals(step)) {
        repeats++;
      }
      if (i == 0 || !steps.get(i - 1).thread.equals(step.thread) || line.length() > LINE_LENGTH) {
        out.append(line).append(i == 0 ? "" : "\n");
        line = new StringBuilder("turn " + step.thread);
      }
      line.append(' ').append(numbers.get(step.by("")));
      line.append(repeats > 1 ? "*" + repeats : "");
    }
    return out + (steps.isEmpty() ? "" : line + "\n") + "end " + steps.size() + "\n";
  }

  private static String define(int number, Entry step) {
    String call = (step.entersCall ? "enters " : "in ") + number + " " + step.call + "\n";
    return "step "
        + number
        + " "
        + step.operation
        + " "
        + step.point
        + "\n"
        + (step.call.isEmpty() ? "" : call);
  }

  private static String lineOf(StaleChoice choice) {
    return String.format(
        Locale.ROOT,
        "stale %s %d %d %s %s\n",
        choice.thread(),
        choice.occurrence(),
        choice.age(),
        choice.lasts() ? "lasting" : "once",
        choice.site());
  }
}
