// row: 55
// jdk: 25
// preview: 25
package dev.redflag.corpus.norace.threads25;

import dev.redflag.invisible.Barrier;
import java.util.concurrent.StructuredTaskScope;
import java.util.concurrent.StructuredTaskScope.Joiner;
import java.util.concurrent.ThreadFactory;

/** A failed subtask comes before the join of its scope, and a cancelled one before the close. */
public class CancelledSubtask {
  static int value;
  static int late;

  public static void main(String[] args) throws Exception {
    Barrier.prepare();
    cancel(Thread.ofVirtual().factory(), 1);
    cancel(Thread.ofPlatform().factory(), 3);
    System.out.println(value + " " + late);
  }

  static void cancel(ThreadFactory factory, int step) throws Exception {
    try (var scope =
        StructuredTaskScope.open(
            Joiner.awaitAllSuccessfulOrThrow(), config -> config.withThreadFactory(factory))) {
      scope.fork(
          () -> {
            Barrier.signal(step);
            Barrier.await(step + 1);
            return late++;
          });
      Barrier.await(step);
      scope.fork(
          () -> {
            value++;
            throw new IllegalStateException();
          });
      try {
        scope.join();
      } catch (StructuredTaskScope.FailedException expected) {
        value++;
      }
      Barrier.signal(step + 1);
    }
    late++;
  }
}
