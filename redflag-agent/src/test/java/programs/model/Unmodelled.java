package programs.model;

import static programs.model.Scenario.inTurn;
import static programs.model.Scenario.use;

import java.awt.image.ImageConsumer;
import java.awt.image.ImageProducer;
import java.awt.image.PixelGrabber;
import java.beans.PropertyChangeSupport;
import java.lang.invoke.SwitchPoint;
import java.lang.reflect.Proxy;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.Pipe;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Accesses around JDK calls that have no exact model. Such a call may order those of the fields
 * named by it, and cannot order those of the fields named racy.
 */
public class Unmodelled {
  static int pipe;
  static int datagram;
  static int unixDomain;
  static int fileLock;
  static int selector;
  static int process;
  static int listener;
  static int switchPoint;
  static int relayed;
  static int notified;

  static int racyOtherSelector;
  static int racyAfterTheCall;
  static int racyWithoutACounterpart;
  static int racyBesideOtherThreads;
  static int racyTheSecondTime;

  public static void main(String[] args) throws Exception {
    channels();
    files();
    others();
    waitInTheJdk();
    try (Selector one = Selector.open();
        Selector other = Selector.open()) {
      selectors(one, other);
    }
  }

  static void channels() throws Exception {
    Pipe ends = Pipe.open();
    inTurn(
        () -> {
          pipe = 1;
          Channels.newOutputStream(ends.sink()).write(1);
        },
        () -> {
          ends.source().read(ByteBuffer.allocate(1));
          use(pipe);
        });
    try (DatagramSocket socket = new DatagramSocket(Sockets.ANY_PORT)) {
      inTurn(
          () -> {
            datagram = 1;
            socket.send(new DatagramPacket(new byte[1], 1, socket.getLocalSocketAddress()));
          },
          () -> {
            socket.receive(new DatagramPacket(new byte[1], 1));
            use(datagram);
          });
    }
  }

  static void files() throws Exception {
    Path directory = Files.createTempDirectory("redflag");
    Path path = directory.resolve("socket");
    UnixDomainSocketAddress address = UnixDomainSocketAddress.of(path);
    try (var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address);
        SocketChannel client = SocketChannel.open(address);
        SocketChannel peer = server.accept()) {
      inTurn(
          () -> {
            unixDomain = 1;
            client.write(ByteBuffer.allocate(1));
          },
          () -> {
            peer.read(ByteBuffer.allocate(1));
            use(unixDomain);
          });
    }
    Files.delete(path);
    try (var file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      Scenario.Body locked =
          () -> {
            FileLock lock = file.lock();
            fileLock = 1;
            lock.release();
          };
      inTurn(locked, locked);
    }
    Files.delete(path);
    Files.delete(directory);
  }

  static void others() throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Process child = new ProcessBuilder(java, "-version").start();
    child.waitFor();
    inTurn(
        () -> {
          process = 1;
          child.destroy();
        },
        () -> {
          child.waitFor();
          use(process);
        });
    PropertyChangeSupport support = new PropertyChangeSupport(child);
    inTurn(
        () -> {
          listener = 1;
          support.addPropertyChangeListener(event -> use(listener));
        },
        () -> support.firePropertyChange("name", 1, 2));
    SwitchPoint point = new SwitchPoint();
    inTurn(
        () -> {
          switchPoint = 1;
          SwitchPoint.invalidateAll(new SwitchPoint[] {point});
        },
        () -> use(point.hasBeenInvalidated() ? switchPoint : 0));
  }

  /** A PixelGrabber waits on its own monitor until its image is complete. */
  static void waitInTheJdk() throws Exception {
    ImageProducer idle =
        (ImageProducer)
            Proxy.newProxyInstance(
                null, new Class<?>[] {ImageProducer.class}, (self, method, arguments) -> null);
    PixelGrabber grabber = new PixelGrabber(idle, 0, 0, 1, 1, new int[1], 0, 1);
    Thread waiter = Thread.currentThread();
    Thread notifier =
        new Thread(
            () -> {
              while (waiter.getState() != Thread.State.WAITING) {
                Thread.yield();
              }
              notified = 1;
              grabber.imageComplete(ImageConsumer.STATICIMAGEDONE);
            });
    notifier.start();
    grabber.grabPixels();
    use(notified);
    notifier.join();
  }

  static void selectors(Selector one, Selector other) throws Exception {
    inTurn(
        () -> {
          selector = 1;
          relayed = 1;
          racyOtherSelector = 1;
          racyBesideOtherThreads = 1;
          one.wakeup();
          racyAfterTheCall = 1;
        },
        () -> {
          one.select();
          use(selector);
          use(racyAfterTheCall);
          Scenario.together(() -> use(relayed));
        },
        () -> use(racyBesideOtherThreads),
        () -> {
          other.selectNow();
          use(racyOtherSelector);
        });
    inTurn(
        () -> {
          racyWithoutACounterpart = 1;
          one.selectNow();
        },
        () -> {
          one.selectNow();
          use(racyWithoutACounterpart);
        });
    for (Selector selected : new Selector[] {one, other}) {
      inTurn(
          () -> {
            racyTheSecondTime = 1;
            one.wakeup();
          },
          () -> {
            selected.selectNow();
            use(racyTheSecondTime);
          });
    }
  }
}
