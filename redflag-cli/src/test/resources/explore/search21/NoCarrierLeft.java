// JDK 21 or later. A virtual thread sleeps while it holds a lock that a class initializer needs.
// The
// threads in and behind that initializer keep all carriers, so the owner never runs again.
// "fixed" initializes the class first.
import java.util.concurrent.*;
import java.util.concurrent.locks.*;

public class NoCarrierLeft {
  static final ReentrantLock registry = new ReentrantLock();

  static String register(String name) {
    registry.lock();
    try {
      LockSupport.parkNanos(50_000_000);
      return name;
    } finally {
      registry.unlock();
    }
  }

  static class Codec {
    static final String NAME = register("codec");
  }

  public static void main(String[] args) {
    if (args.length > 0) Codec.NAME.length();
    try (ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor()) {
      requests.submit(() -> register("session"));
      for (int i = 0; i < 2 * Runtime.getRuntime().availableProcessors(); i++)
        requests.submit(() -> Codec.NAME);
    }
  }
}
