import java.lang.invoke.VarHandle;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.*;
import org.junit.jupiter.api.*;

/** Only the tests whose names contain "uses" are concurrent. */
@TestMethodOrder(MethodOrderer.MethodName.class)
class Company {
  static final ExecutorService pool = Executors.newSingleThreadExecutor();
  static final java.util.concurrent.atomic.AtomicLong rounds =
      new java.util.concurrent.atomic.AtomicLong();
  static ServerSocket server;

  @Test
  void a_usesNewThreadsAndLeavesThem() throws Exception {
    var seen = rounds;
    var socket = server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    pool.submit(() -> {}).get();
    new Thread(
            new FutureTask<>(
                () -> {
                  while (true) {
                    try (Socket client = socket.accept()) {
                      client.getOutputStream().write(client.getInputStream().read());
                    }
                  }
                }))
        .start();
    new Thread(
            () -> {
              while (true) {
                VarHandle.acquireFence();
                seen.setOpaque(seen.getOpaque() + 1);
                Thread.yield();
              }
            })
        .start();
  }

  /** Returns when the leftover thread is ordered after this test. */
  @Test
  void b_onlyFences() {
    VarHandle.releaseFence();
    for (long before = rounds.getOpaque(); rounds.getOpaque() < before + 2; ) Thread.yield();
  }

  @Test
  void c_usesThePool() throws Exception {
    VarHandle.releaseFence();
    pool.submit(() -> {}).get();
  }

  @Test
  void d_usesTheServer() throws Exception {
    VarHandle.releaseFence();
    try (Socket socket = new Socket(server.getInetAddress(), server.getLocalPort())) {
      socket.getOutputStream().write(7);
      Assertions.assertEquals(7, socket.getInputStream().read());
    }
  }

  @Test
  @Timeout(600)
  void e_hasATimeout() {}

  @Test
  @Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void f_hasATimeoutInAnotherThread() {
    Assertions.assertTimeoutPreemptively(Duration.ofMinutes(10), () -> {});
  }

  /** One test starts a thread while the other is running. */
  static class Beside {
    /** The tests share no field, because that would count. */
    static void meet() {
      ((Phaser) System.getProperties().computeIfAbsent(Beside.class, key -> new Phaser(2)))
          .arriveAndAwaitAdvance();
    }

    @Test
    void usesAThread() throws Exception {
      meet();
      new Thread(new Semaphore(0)::acquireUninterruptibly).start();
      meet();
    }

    @Test
    void isAlone() {
      meet();
      meet();
    }
  }
}
