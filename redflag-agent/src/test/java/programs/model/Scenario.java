package programs.model;

import dev.redflag.invisible.Turn;

/** Runs the threads of a scenario. The only edges that it adds are those of start and join. */
final class Scenario {
  private static int turns;

  private Scenario() {}

  interface Body {
    void run() throws Exception;
  }

  /** Runs each body in a thread of its own, all at once. */
  static void together(Body... bodies) throws InterruptedException {
    Thread[] threads = new Thread[bodies.length];
    for (int i = 0; i < bodies.length; i++) {
      Body body = bodies[i];
      threads[i] = new Thread(() -> runOrHalt(body), "body-" + i);
      threads[i].start();
    }
    for (Thread thread : threads) {
      thread.join();
    }
  }

  /** Runs each body in a thread of its own, one after the other, in a way that no detector sees. */
  static void inTurn(Body... bodies) throws InterruptedException {
    Body[] waiting = new Body[bodies.length];
    for (int i = 0; i < bodies.length; i++) {
      Body body = bodies[i];
      boolean first = i == 0;
      int done = nextTurn();
      waiting[i] =
          () -> {
            Turn.await(first ? 0 : done - 1);
            body.run();
            Turn.give(done);
          };
    }
    together(waiting);
  }

  /** Returns a turn that has not been given yet. Only for the main thread. */
  static int nextTurn() {
    return ++turns;
  }

  static void use(Object value) {}

  private static void runOrHalt(Body body) {
    try {
      body.run();
    } catch (Exception | Error e) {
      e.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
  }
}
