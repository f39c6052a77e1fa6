import java.io.*;
import java.net.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;

/** Programs at the limits of the scheduler. Usage: {@code Edges NAME}. */
public class Edges {
  static volatile int x;
  static volatile int y;
  static volatile int r1;
  static volatile int r2;
  static boolean stop;

  public static void main(String[] args) throws Throwable {
    try {
      Edges.class.getDeclaredMethod(args[0]).invoke(null);
    } catch (java.lang.reflect.InvocationTargetException e) {
      throw e.getCause();
    }
  }

  static void sockets() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Thread echo =
          Bugs.start(
              () -> {
                try (Socket peer = server.accept()) {
                  peer.getOutputStream().write(peer.getInputStream().read());
                }
              });
      try (Socket client = new Socket(server.getInetAddress(), server.getLocalPort())) {
        client.getOutputStream().write(7);
        Bugs.check(client.getInputStream().read() == 7);
      }
      echo.join(60_000);
      Bugs.check(!echo.isAlive());
    }
  }

  static void childProcess() throws Exception {
    String java = ProcessHandle.current().info().command().orElseThrow();
    Bugs.check(new ProcessBuilder(java, "-version").start().waitFor(60, TimeUnit.SECONDS));
  }

  static void notRepeatable() {
    URL.setURLStreamHandlerFactory(protocol -> null);
  }

  /** A busy thread looks like a spinning one, so virtual time would end the join early. */
  static void busyWithTimeout() throws Exception {
    AtomicLong count = new AtomicLong();
    Thread worker =
        Bugs.start(
            () -> {
              for (int i = 0; i < 400_000; i++) count.incrementAndGet();
            });
    worker.join(60_000);
    Bugs.check(count.get() == 400_000);
  }

  static void sleepAsJoin() throws Exception {
    Bugs.start(() -> x = 1);
    Thread.sleep(10_000);
    Bugs.check(x == 1);
  }

  static void plainSpin() throws Exception {
    Bugs.start(() -> stop = true);
    while (!stop) {}
  }

  static void threadStates() throws Exception {
    CountDownLatch go = new CountDownLatch(1);
    Timer timer = new Timer();
    Thread waiter = Bugs.start(go::await);
    while (waiter.getState() != Thread.State.WAITING) Thread.sleep(1);
    long before = System.currentTimeMillis();
    timer.schedule(
        new TimerTask() {
          @Override
          public void run() {
            go.countDown();
          }
        },
        90_000);
    waiter.join();
    Bugs.check(new Date().getTime() - before >= 90_000 && waiter.getName().equals("Thread-1"));
  }

  static void randomNumbers() throws Exception {
    int sum = new Random().nextInt(3) + ThreadLocalRandom.current().nextInt(3);
    Bugs.check(sum + (int) (Math.random() * 3) + System.nanoTime() / 1_000 % 3 < 8);
  }

  static void virtualThreads() throws Exception {
    ExecutorService pool =
        (ExecutorService) Executors.class.getMethod("newVirtualThreadPerTaskExecutor").invoke(null);
    Callable<Object> add =
        () -> {
          Thread.sleep(60_000);
          return x++;
        };
    pool.invokeAll(List.of(add, add));
    Bugs.check(x == 2);
  }
}
