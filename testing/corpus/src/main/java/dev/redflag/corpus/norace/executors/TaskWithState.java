// row: 44
package dev.redflag.corpus.norace.executors;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.util.concurrent.FutureTask;

/** A task whose own field has the name of the one by which the JDK knows it to be cancelled. */
public class TaskWithState {
  static int value;

  static class Task extends FutureTask<Integer> {
    int state = 7;

    Task() {
      super(() -> value = 1);
    }
  }

  public static void main(String[] args) throws Exception {
    Task task = new Task();
    Threads.run(
        () -> {
          task.run();
          Barrier.signal(1);
        },
        () -> {
          Barrier.await(1);
          task.get();
          value++;
        });
  }
}
