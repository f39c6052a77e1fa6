package programs;

import dev.redflag.invisible.Steps;

/** Runs tasks in threads of their own, one after another, in an order that Redflag cannot see. */
final class InTurn {
  private InTurn() {}

  static void run(Runnable... tasks) {
    int first = Steps.count() + 1;
    Thread[] threads = new Thread[tasks.length];
    for (int i = 0; i < tasks.length; i++) {
      int turn = first + i;
      Runnable task = tasks[i];
      threads[i] =
          new Thread(
              () -> {
                Steps.await(turn);
                task.run();
                Steps.advance();
              },
              "task-" + i);
      threads[i].start();
    }
    Steps.advance();
    for (Thread thread : threads) {
      join(thread);
    }
  }

  static void join(Thread thread) {
    try {
      thread.join();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
