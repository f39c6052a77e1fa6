import java.io.*;
import java.net.*;

/** Three clients connect faster than their server accepts. */
public class FullBacklog {
  public static void main(String[] args) throws Exception {
    InetAddress host = InetAddress.getLoopbackAddress();
    try (ServerSocket server = new ServerSocket(0, 2, host)) {
      Runnable client =
          () -> {
            try {
              for (int i = 0; i < 5; i++) new Socket(host, server.getLocalPort()).close();
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          };
      for (int i = 0; i < 3; i++) new Thread(client).start();
      for (int i = 0; i < 15; i++) server.accept().close();
      if (args.length > 0) cancel(server.getLocalSocketAddress());
    }
  }

  /** Closing a socket ends its wait for room in the backlog. */
  static void cancel(SocketAddress server) throws Exception {
    for (int i = 0; i < 3; i++) {
      try (Socket filler = new Socket()) {
        filler.connect(server);
      }
    }
    Socket socket = new Socket();
    Thread client =
        new Thread(
            new java.util.concurrent.FutureTask<>(
                () -> {
                  socket.connect(server);
                  return null;
                }));
    client.start();
    socket.close();
    client.join(60_000);
    assert !client.isAlive();
  }
}
