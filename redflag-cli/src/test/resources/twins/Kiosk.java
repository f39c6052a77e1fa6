import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;

/** A server with one thread per connection. It only logs that its port is taken. */
class Kiosk {
  static int requests;

  /** A reply, which is meant for one request. */
  static class Reply {
    boolean sent;
  }

  private final Reply reply;
  private final ServerSocket socket;

  Kiosk(Reply reply, boolean usesChannel) throws IOException {
    this.reply = reply;
    socket = usesChannel ? ServerSocketChannel.open().socket() : new ServerSocket();
  }

  void listen(int port) {
    try {
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      new Thread(this::acceptAll).start();
    } catch (IOException taken) {
      System.out.println("The port is taken.");
    }
  }

  int port() {
    return socket.getLocalPort();
  }

  void close() throws IOException {
    socket.close();
  }

  private void acceptAll() {
    try {
      while (true) {
        Socket client = socket.accept();
        new Thread(() -> serve(client)).start();
      }
    } catch (IOException closed) {
      // The server has ended.
    }
  }

  private void serve(Socket client) {
    try (client) {
      int request = client.getInputStream().read();
      reply.sent = true;
      requests++;
      client.getOutputStream().write(request);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
