package com.acme;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LateTest {
  @Test
  void leavesThreadsThatRaceWhenTheJvmEnds() {
    Counter counter = new Counter();
    CompletableFuture<Void> ending = new CompletableFuture<>();
    CompletableFuture<?>[] done = {new CompletableFuture<>(), new CompletableFuture<>()};
    for (CompletableFuture<?> own : done) {
      Thread thread =
          new Thread(
              () -> {
                ending.join();
                counter.increment();
                own.complete(null);
              });
      thread.setDaemon(true);
      thread.start();
    }
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> {
                  ending.complete(null);
                  done[0].join();
                  done[1].join();
                }));
  }
}
