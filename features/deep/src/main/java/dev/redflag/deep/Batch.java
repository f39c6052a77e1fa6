package dev.redflag.deep;

import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/** The tests of one suite that one step repeats together. */
final class Batch {
  /** An estimate of the time until a test JVM starts its first test. */
  private static final long START_MILLIS = 3_000;

  /** How much more time exploration gives a test that reaches a likely candidate. */
  private static final int PREFERENCE = 4;

  final Step step;
  final OrdinaryRun origin;

  /** Whether the tests reach a likely candidate. */
  final boolean isUrgent;

  /** The tests that have not had their turn. */
  final NavigableSet<String> waiting = new TreeSet<>();

  final int size;

  /** The time that the tests took in the ordinary run, with the start of their JVM. */
  final long ordinaryMillis;

  Batch(Step step, OrdinaryRun origin, boolean isUrgent, List<TestClass> classes) {
    this.step = step;
    this.origin = origin;
    this.isUrgent = isUrgent;
    classes.forEach(type -> waiting.addAll(type.tests));
    this.size = waiting.size();
    this.ordinaryMillis = START_MILLIS + classes.stream().mapToLong(type -> type.millis).sum();
  }

  /**
   * Returns this batch's part of the time that its step has left. An urgent batch yields only to
   * other urgent ones, except in exploration, which can use any amount of time.
   *
   * @param later the batches of the step that follow this one
   */
  long shareOf(long millis, List<Batch> later) {
    double rivals =
        later.stream()
            .filter(other -> step == Step.EXPLORATION || other.isUrgent == isUrgent)
            .mapToDouble(Batch::weight)
            .sum();
    return (long) (millis * weight() / (weight() + rivals));
  }

  private double weight() {
    return (double) ordinaryMillis * (isUrgent ? PREFERENCE : 1);
  }
}
