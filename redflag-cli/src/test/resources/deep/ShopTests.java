package shop;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

class ShopTests {
  /** An address for documentation, which the test gives to its namespace's loopback device. */
  static final String OUTSIDE = "192.0.2.1";

  /** Logs a call, and returns true if it is the first of this name in any JVM. */
  static synchronized boolean log(String name) throws IOException {
    Path calls = Files.writeString(Path.of("calls.txt"), name + "\n", CREATE, APPEND);
    return Files.readAllLines(calls).stream().filter(name::equals).count() == 1;
  }

  static ServerSocket listen(String host) throws IOException {
    return new ServerSocket(0, 50, InetAddress.getByName(host));
  }

  static void send(String host) throws IOException {
    try (ServerSocket server = listen(host);
        Socket client = new Socket(host, server.getLocalPort())) {
      client.getOutputStream().write(1);
    }
  }

  static class Years {
    @Test
    void shows() {
      Shop.year();
    }
  }

  static class Sales {
    @Test
    void sellsOnce() throws Exception {
      Shop.Tickets tickets = new Shop.Tickets();
      Thread other = new Thread(tickets::sell);
      tickets.left.set(1);
      other.start();
      tickets.sell();
      other.join();
      if (!log("sellsOnce")) { // The ordinary run must pass under every schedule.
        assertEquals(0, tickets.left.get());
      }
    }
  }

  static class SalesOnAFixedPort extends Sales {
    static ServerSocket server;

    @BeforeAll
    static void bind() throws IOException {
      server = new ServerSocket(8080, 50, InetAddress.getLoopbackAddress());
    }
  }

  static class NeverStopping extends SalesOnAFixedPort {
    @AfterAll
    static void stop() throws IOException {
      if (server == null) {
        return; // This is a worker.
      }
      log("stop");
      // The third test JVM explores in place.
      if (Files.readAllLines(Path.of("calls.txt")).stream().filter("stop"::equals).count() == 3) {
        new Semaphore(0).acquireUninterruptibly();
      }
    }
  }

  static class Stocking {
    /** Keeps twins from a real deadlock, without ordering them for the detector. */
    static final AtomicBoolean IS_BUSY = new AtomicBoolean();

    @Test
    void putsAndTakes() {
      Shop.Stock stock = new Shop.Stock();
      while (!IS_BUSY.weakCompareAndSetPlain(false, true)) {
        Thread.yield();
      }
      stock.put("tea");
      stock.take();
      IS_BUSY.setOpaque(false);
    }
  }

  static class Requests {
    /** Sends some requests to a new server, and then waits for their answers. */
    static void request(int count, Runnable work) throws IOException {
      InetAddress host = InetAddress.getLoopbackAddress();
      HttpServer server = HttpServer.create(new InetSocketAddress(host, 0), 0);
      server.setExecutor(Executors.newCachedThreadPool());
      server.createContext(
          "/",
          exchange -> {
            Shop.serve(work);
            exchange.sendResponseHeaders(204, -1);
          });
      server.start();
      Socket[] clients = new Socket[count];
      for (int i = 0; i < count; i++) {
        clients[i] = new Socket(host, server.getAddress().getPort());
        clients[i].getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes());
      }
      for (Socket client : clients) {
        assertEquals('H', client.getInputStream().read());
        client.close();
      }
      server.stop(0);
    }

    @Test
    void inTurn() throws Exception {
      request(1, () -> {});
      request(1, () -> {});
    }

    @Test
    void atOnce() throws Exception {
      Phaser both = new Phaser(2);
      request(
          2,
          () -> {
            both.arriveAndAwaitAdvance();
            Shop.serve(both::arriveAndAwaitAdvance);
          });
    }

    @Test
    void withATask() throws Exception {
      request(
          1, () -> CompletableFuture.runAsync(Shop::year, task -> new Thread(task).start()).join());
    }

    @Test
    void fromAnotherThread() throws Exception {
      Executors.newCachedThreadPool()
          .submit(
              () -> {
                inTurn();
                return null;
              })
          .get();
    }
  }

  static class Rentals {
    @BeforeAll
    static void createTable() throws Exception {
      try (Connection connection = Shop.Lockers.open()) {
        connection.createStatement().execute("CREATE TABLE IF NOT EXISTS rental (locker INT)");
      }
    }

    @Test
    void rents() throws Exception {
      new Shop.Lockers().rent();
    }
  }

  @TestMethodOrder(MethodOrderer.MethodName.class)
  static class Effects {
    static Socket kept;

    @Test
    void connects() throws Exception {
      log("connects");
      kept = new Socket(OUTSIDE, listen(OUTSIDE).getLocalPort());
    }

    @Test
    void usesAKeptConnection() throws Exception {
      log("usesAKeptConnection");
      kept.getOutputStream().write(1);
    }

    @Test
    void usesAChannel() throws Exception {
      log("usesAChannel");
      try (ServerSocket server = listen(OUTSIDE);
          SocketChannel channel = SocketChannel.open(server.getLocalSocketAddress())) {
        channel.write(ByteBuffer.allocate(1));
      }
    }

    @Test
    void usesAnAsynchronousChannel() throws Exception {
      log("usesAnAsynchronousChannel");
      try (ServerSocket server = listen(OUTSIDE);
          AsynchronousSocketChannel channel = AsynchronousSocketChannel.open()) {
        channel.connect(server.getLocalSocketAddress()).get();
        channel.write(ByteBuffer.allocate(1)).get();
      }
    }

    @Test
    void sendsADatagram() throws Exception {
      log("sendsADatagram");
      try (DatagramSocket server = new DatagramSocket(new InetSocketAddress(OUTSIDE, 0));
          DatagramSocket client = new DatagramSocket()) {
        client.send(new DatagramPacket(new byte[1], 1, server.getLocalSocketAddress()));
      }
    }

    @Test
    void startsAProcess() throws Exception {
      log("startsAProcess");
      new ProcessBuilder("true").start().waitFor();
    }

    @Test
    void fails() throws Exception {
      log("fails");
      fail();
    }

    @Test
    void isExcluded() throws Exception {
      log("isExcluded");
    }

    @Test
    void staysLocal() throws Exception {
      log("staysLocal");
      send("127.0.0.1");
    }
  }

  static class Mail {
    @Test
    void sends() throws Exception {
      send(OUTSIDE);
      log("sends");
    }
  }

  /** Sends only when it is repeated. */
  static class LateMail {
    @Test
    void sends() throws Exception {
      if (!log("tries")) {
        send(OUTSIDE);
        log("sends");
      }
    }
  }

  static class Endless {
    @Test
    void spinsWhenRepeated() throws Exception {
      if (!log("spins")) {
        new CountDownLatch(1).await();
      }
    }
  }

  /**
   * Asks for the end of the command that runs it, when it is repeated. It may not send a signal.
   */
  static class Impatient {
    @Test
    void interrupts() throws Exception {
      if (!log("interrupts")) {
        log("stop " + ProcessHandle.current().parent().orElseThrow().pid());
        new Semaphore(0).acquireUninterruptibly();
      }
    }
  }

  static class Quiet {
    @Test
    void sells() {
      new Shop.Tickets().sell();
    }
  }

  /** Crashes a worker of exploration. */
  static class Crashing {
    @Test
    void sells() throws Exception {
      if (System.getProperty("java.io.tmpdir").contains("redflag-worker")) {
        var field = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
        field.setAccessible(true);
        field
            .getType()
            .getMethod("putAddress", long.class, long.class)
            .invoke(field.get(null), 0L, 0L);
      }
      Thread other = new Thread(new Shop.Tickets()::sell);
      other.start();
      other.join();
    }
  }

  /** Waits for an interrupt when it is rehearsed. */
  static class Stuck {
    @Test
    void waits() throws Exception {
      Shop.Lockers.open().createStatement().close();
      if (!log("waits")) {
        new CountDownLatch(1).await();
      }
    }

    @AfterAll
    static void tearDown() throws Exception {
      log("tear-down");
    }
  }

  /** The second test hangs in a deadlock of class initializers. */
  @TestMethodOrder(MethodOrderer.MethodName.class)
  static class Hanging {
    private static final Phaser MEETING = new Phaser(2);

    static class Left {
      static final Object PARTNER = MEETING.arriveAndAwaitAdvance() < 0 ? null : new Right();
    }

    static class Right {
      static final Object PARTNER = MEETING.arriveAndAwaitAdvance() < 0 ? null : new Left();
    }

    @Test
    void first() throws IOException {
      log("first");
    }

    @Test
    void second() {
      new Thread(() -> new Left()).start();
      new Right();
    }
  }
}
