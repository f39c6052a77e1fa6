// row: 55
// variable: dev.redflag.corpus.race.threads21.CancelledSubtask.value
// jdk: 21
// preview: 21
package dev.redflag.corpus.race.threads21;

import dev.redflag.invisible.Barrier;
import java.util.concurrent.StructuredTaskScope;

/** The join of a scope that was shut down does not wait for a subtask that is still running. */
public class CancelledSubtask {
  static int value;

  public static void main(String[] args) throws Exception {
    Barrier.prepare();
    try (var scope = new StructuredTaskScope<Object>()) {
      scope.fork(
          () -> {
            value = 1; // label: write
            Barrier.signal(1);
            Barrier.await(2);
            return null;
          });
      Barrier.await(1);
      scope.shutdown();
      scope.join();
      int seen = value; // race with: write
      Barrier.signal(2);
    }
  }
}
