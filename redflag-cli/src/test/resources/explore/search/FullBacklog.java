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
    }
  }
}
