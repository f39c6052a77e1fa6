package programs.model;

import static programs.model.Scenario.inTurn;
import static programs.model.Scenario.together;
import static programs.model.Scenario.use;

import dev.redflag.invisible.Turn;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.CompletionHandler;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CountDownLatch;

/** Threads that talk over loopback connections. Only the fields named racy have races. */
public class Sockets {
  static final InetSocketAddress ANY_PORT =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  static int ordered;
  static int racyOtherConnection;
  static int racyAgainstTheDirection;
  static int racyAfterTheWrite;
  static int racyOtherClient;

  public static void main(String[] args) throws Exception {
    try (ServerSocket server = new ServerSocket()) {
      server.bind(ANY_PORT);
      connectDataAndClose(server);
      closedBeforeTheAccept(server);
      reset(server);
      unrelated(server);
    }
    channels();
    asynchronous();
    System.out.println(ordered);
  }

  static Socket connect(ServerSocket server) throws IOException {
    return new Socket(server.getInetAddress(), server.getLocalPort());
  }

  static void connectDataAndClose(ServerSocket server) throws Exception {
    together(
        () -> {
          ordered++;
          try (Socket client = connect(server)) {
            client.getInputStream().read();
            ordered++;
            client.shutdownOutput();
            client.getInputStream().read();
            ordered++;
          }
        },
        () -> {
          try (Socket peer = server.accept()) {
            ordered++;
            peer.getOutputStream().write(1);
            peer.getInputStream().read();
            ordered++;
          }
        });
  }

  static void closedBeforeTheAccept(ServerSocket server) throws Exception {
    inTurn(
        () -> {
          try (Socket client = connect(server)) {
            ordered++;
            client.getOutputStream().write(1);
          }
        },
        System::gc,
        () -> {
          try (Socket peer = server.accept()) {
            peer.getInputStream().read();
            ordered++;
          }
        });
  }

  static void reset(ServerSocket server) throws Exception {
    Socket client = connect(server);
    try (Socket peer = server.accept()) {
      together(
          () -> {
            client.setSoLinger(true, 0);
            ordered++;
            client.close();
          },
          () -> {
            try {
              peer.getInputStream().read();
            } catch (SocketException expected) {
              use(expected);
            }
            ordered++;
          });
    }
  }

  static void unrelated(ServerSocket server) throws Exception {
    try (Socket one = connect(server);
        Socket onePeer = server.accept();
        Socket other = connect(server);
        Socket otherPeer = server.accept()) {
      other.getOutputStream().write(1);
      inTurn(
          () -> {
            racyOtherConnection = 1;
            one.getOutputStream().write(1);
          },
          () -> {
            otherPeer.getInputStream().read();
            use(racyOtherConnection);
          });
      onePeer.getOutputStream().write(1);
      inTurn(
          () -> {
            racyAgainstTheDirection = 1;
            one.getOutputStream().write(1);
          },
          () -> {
            one.getInputStream().read();
            use(racyAgainstTheDirection);
          });
      inTurn(
          () -> {
            other.getOutputStream().write(1);
            racyAfterTheWrite = 1;
            other.shutdownOutput();
          },
          () -> {
            otherPeer.getInputStream().read();
            use(racyAfterTheWrite);
          });
    }
    try (Socket first = connect(server)) {
      use(first);
      inTurn(
          () -> {
            racyOtherClient = 1;
            connect(server).close();
          },
          () -> {
            server.accept().close();
            use(racyOtherClient);
          });
    }
  }

  static void channels() throws Exception {
    try (ServerSocketChannel server = ServerSocketChannel.open().bind(ANY_PORT)) {
      together(
          () -> {
            try (SocketChannel client = SocketChannel.open();
                Selector selector = Selector.open()) {
              client.configureBlocking(false);
              ordered++;
              client.connect(server.getLocalAddress());
              while (!client.finishConnect()) {
                Thread.yield();
              }
              client.register(selector, SelectionKey.OP_READ);
              while (client.read(ByteBuffer.allocate(1)) == 0) {
                selector.select();
              }
              ordered++;
              client.write(new ByteBuffer[] {ByteBuffer.allocate(1)});
            }
          },
          () -> {
            try (SocketChannel peer = server.accept()) {
              ordered++;
              peer.socket().getOutputStream().write(1);
              peer.socket().getInputStream().read();
              ordered++;
            }
          });
    }
  }

  static void asynchronous() throws Exception {
    try (var server = AsynchronousServerSocketChannel.open().bind(ANY_PORT);
        AsynchronousSocketChannel client = AsynchronousSocketChannel.open()) {
      client.connect(server.getLocalAddress()).get();
      try (AsynchronousSocketChannel peer = server.accept().get()) {
        CountDownLatch handled = new CountDownLatch(1);
        int reading = Scenario.nextTurn();
        int[] beforeTheRead = new int[1];
        together(
            () -> {
              beforeTheRead[0]++;
              peer.read(ByteBuffer.allocate(1), beforeTheRead, new Reply(peer, handled));
              Turn.give(reading);
            },
            () -> {
              Turn.await(reading);
              ordered++;
              client.write(ByteBuffer.allocate(1)).get();
              client.read(ByteBuffer.allocate(1)).get();
              ordered++;
            });
        handled.await();
      }
    }
  }

  record Reply(AsynchronousSocketChannel peer, CountDownLatch handled)
      implements CompletionHandler<Integer, int[]> {
    @Override
    public void completed(Integer count, int[] beforeTheRead) {
      beforeTheRead[0]++;
      ordered++;
      peer.write(ByteBuffer.allocate(1));
      handled.countDown();
    }

    @Override
    public void failed(Throwable error, int[] beforeTheRead) {
      error.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
  }
}
