import java.net.*;
import java.nio.ByteBuffer;
import java.nio.channels.*;
import java.util.concurrent.FutureTask;

/** A blocking write takes every byte. */
public class Writes {
  public static void main(String[] args) throws Exception {
    write("pipe", "single");
    write("pipe", "gathering");
    write("socket", "single");
    write("socket", "gathering");
  }

  static void write(String... args) throws Exception {
    GatheringByteChannel out;
    ReadableByteChannel in;
    int size = args[0].equals("pipe") ? 300_000 : 8_000_000;
    if (args[0].equals("pipe")) {
      Pipe pipe = Pipe.open();
      out = pipe.sink();
      in = pipe.source();
    } else {
      try (ServerSocketChannel server = ServerSocketChannel.open()) {
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        out = SocketChannel.open(server.getLocalAddress());
        in = server.accept();
      }
    }
    FutureTask<Long> reader =
        new FutureTask<>(
            () -> {
              ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 20);
              long total = 0;
              for (int n; (n = in.read(buffer.clear())) >= 0; ) total += n;
              in.close();
              return total;
            });
    new Thread(reader).start();
    ByteBuffer[] parts = {
      ByteBuffer.allocate(7), ByteBuffer.allocateDirect(size - 1), ByteBuffer.allocate(1), null
    };
    long written =
        args[1].equals("single")
            ? out.write(ByteBuffer.allocateDirect(size))
            : out.write(parts, 1, 2);
    out.close();
    if (written != size || reader.get() != size) throw new AssertionError("wrote " + written);
  }
}
