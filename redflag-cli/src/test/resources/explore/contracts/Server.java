import java.net.*;
import java.nio.channels.*;
import java.nio.file.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Serves one client of another process, which finds the port in a file. Usage: {@code Server HOW}.
 */
public class Server {
  public static void main(String[] args) throws Exception {
    try (ServerSocketChannel server = ServerSocketChannel.open()) {
      server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      announceOnceBlocked(server.socket().getLocalPort());
      if (args[0].equals("select")) {
        try (Selector selector = Selector.open()) {
          server.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
          selector.select();
        }
      } else if (args[0].equals("heartbeat")) {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        timer.scheduleAtFixedRate(() -> {}, 1, 1, TimeUnit.SECONDS);
        server.accept().close();
        timer.shutdown();
        return;
      } else if (args[0].equals("lostUpdate")) {
        AtomicInteger ready = new AtomicInteger();
        Thread other = new Thread(() -> ready.set(ready.get() + 1));
        other.start();
        ready.set(ready.get() + 1);
        other.join();
        if (ready.get() == 2) SocketChannel.open(server.getLocalAddress()).close();
      }
      server.accept().close();
    }
  }

  /** Under the scheduler, the sleep ends only when the server waits. */
  static void announceOnceBlocked(int port) {
    Callable<Path> announce =
        () -> {
          Thread.sleep(1_000);
          Path file = Files.writeString(Path.of("port.new"), String.valueOf(port));
          return Files.move(file, Path.of("port"), StandardCopyOption.ATOMIC_MOVE);
        };
    new Thread(new FutureTask<>(announce)).start();
  }
}
