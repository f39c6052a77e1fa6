package dev.redflag.it.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.redflag.testkit.jvm.Jdk;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * What is left out as redundant hides no race of real programs, and invents none: over ten runs
 * each, every variable that races with {@code prune=off} races with {@code prune=on}, and one that
 * races with that alone was judged a race. Threads meet as they will, so where one is missing both
 * are given more runs, up to three times as many. In how many each raced is printed.
 *
 * <p>Only {@code mvn verify -P pruned} runs it; {@code -Dredflag.real=a,b} takes these programs,
 * {@code -Dredflag.runs=N} another number of runs.
 */
@Tag("pruned")
class PrunedRealIT {
  private static final int RUNS = Integer.getInteger("redflag.runs", 10);

  @TestFactory
  Stream<DynamicTest> pruningHidesNoRaceAndInventsNone() {
    Jdk jdk = Jdk.all().get(0);
    return Subject.wanted(Path.of("src/real/programs.txt")).stream()
        .filter(subject -> jdk.feature() >= subject.oldest())
        .map(subject -> dynamicTest(subject.name(), () -> check(subject, jdk)));
  }

  private static void check(Subject subject, Jdk jdk) {
    Map<String, Integer> pruned = new TreeMap<>();
    Map<String, Integer> whole = new TreeMap<>();
    int runs = 0;
    for (; runs < RUNS || runs < 3 * RUNS && !pruned.keySet().containsAll(whole.keySet()); runs++) {
      count(RealRun.watched(subject, jdk, "pruned", "prune=on"), pruned);
      count(RealRun.watched(subject, jdk, "whole", "prune=off"), whole);
    }
    System.out.printf("%s, %d runs each: on %s, off %s%n", subject.name(), runs, pruned, whole);
    Judgements judgements = Judgements.read(Path.of("src/real/findings.tsv"));
    assertThat(pruned.keySet())
        .as("%s on %s", subject.name(), jdk)
        .containsAll(whole.keySet())
        .allMatch(found -> whole.containsKey(found) || judgements.accepts(subject.name(), found));
  }

  private static void count(RealRun run, Map<String, Integer> runsByVariable) {
    run.variables().forEach(variable -> runsByVariable.merge(variable, 1, Integer::sum));
  }
}
