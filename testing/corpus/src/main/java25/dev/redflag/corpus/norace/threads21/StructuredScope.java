// row: 55
// jdk: 21
// preview: 21
package dev.redflag.corpus.norace.threads21;

import dev.redflag.invisible.Barrier;
import java.util.concurrent.StructuredTaskScope;
import java.util.concurrent.ThreadFactory;

/** A subtask comes before the join of its scope, and a cancelled one before the close. */
public class StructuredScope {
  static int value;
  static int late;

  public static void main(String[] args) throws Exception {
    Barrier.prepare();
    try (var scope = new StructuredTaskScope.ShutdownOnFailure()) {
      value++;
      scope.fork(() -> value++);
      scope.join().throwIfFailed();
      value++;
    }
    cancel(Thread.ofVirtual().factory(), 1);
    cancel(Thread.ofPlatform().factory(), 3);
    System.out.println(value + " " + late);
  }

  static void cancel(ThreadFactory factory, int step) throws Exception {
    try (var scope = new StructuredTaskScope.ShutdownOnSuccess<Integer>("cancel", factory)) {
      scope.fork(
          () -> {
            Barrier.signal(step);
            Barrier.await(step + 1);
            return late++;
          });
      Barrier.await(step);
      scope.fork(() -> value++);
      scope.join().result();
      value++;
      Barrier.signal(step + 1);
    }
    late++;
  }
}
