package programs;

import dev.redflag.invisible.Steps;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Two increments that run one after the other, unless the first is held back. */
public final class LostUpdate {
  private static final Map<String, Integer> COUNTS = new ConcurrentHashMap<>();

  private LostUpdate() {}

  private static void increment() {
    int before = COUNTS.getOrDefault("a", 0);
    COUNTS.put("a", before + 1);
  }

  /** Waits for another process, which the scheduler does not control. */
  private static void awaitProcess() throws IOException, InterruptedException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    new ProcessBuilder(java, "-version").start().waitFor();
  }

  /** Waits for a connection from this JVM. */
  private static void blockInSocket() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Thread acceptor =
          new Thread(
              () -> {
                Steps.advance();
                try {
                  server.accept().close();
                } catch (IOException e) {
                  throw new UncheckedIOException(e);
                }
              });
      acceptor.start();
      Steps.await(1);
      new Socket(server.getInetAddress(), server.getLocalPort()).close();
      InTurn.join(acceptor);
    }
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    List<String> variant = List.of(args);
    if (variant.contains("socket")) {
      blockInSocket();
    }
    if (variant.contains("process")) {
      awaitProcess();
    }
    int start = Steps.count();
    Thread first =
        new Thread(
            () -> {
              increment();
              Steps.advance();
            });
    first.start();
    Steps.await(start + 1, first);
    if (variant.contains("late")) {
      Thread.sleep(100_000); // Only virtual time passes.
    }
    increment();
    InTurn.join(first);
    System.exit(2 - COUNTS.get("a"));
  }
}
