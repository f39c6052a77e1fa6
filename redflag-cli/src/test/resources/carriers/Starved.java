import java.util.concurrent.*;
import java.util.concurrent.locks.*;

/** Makes pinned virtual threads keep both of two carriers, in the way that the argument names. */
public class Starved {
  static final ReentrantLock lock = new ReentrantLock(true);
  static final CompletableFuture<String> answer = new CompletableFuture<>();
  static volatile Runnable blocking = lock::lock;
  static volatile boolean mounted;

  static class Codec {
    static {
      blocking.run();
    }

    static void use() {}
  }

  static synchronized void guarded() {
    blocking.run();
  }

  static void startUntilWaiting(String name, Runnable task) {
    Thread thread = Thread.ofVirtual().name(name).start(task);
    while (thread.getState() != Thread.State.WAITING) Thread.yield();
  }

  public static void main(String[] args) throws Exception {
    switch (args[0]) {
      case "future" -> blocking = answer::join;
      case "queue" -> {
        lock.lock();
        startUntilWaiting("starved", () -> lock.lock());
      }
      default ->
          startUntilWaiting(
              "starved",
              () -> {
                lock.lock();
                answer.join();
                lock.unlock();
              });
    }
    Runnable pinning = args[0].equals("monitor") ? () -> guarded() : () -> Codec.use();
    startUntilWaiting("first", pinning);
    Thread second =
        Thread.ofVirtual()
            .name("second")
            .start(
                () -> {
                  mounted = true;
                  pinning.run();
                });
    while (!mounted) Thread.yield();
    switch (args[0]) {
      case "future" -> Thread.ofVirtual().name("starved").start(() -> answer.complete(""));
      case "queue" -> lock.unlock();
      default -> answer.complete("");
    }
    second.join();
  }
}
