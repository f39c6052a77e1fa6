import java.lang.management.ManagementFactory;
import java.net.*;
import java.nio.file.*;
import java.util.concurrent.atomic.AtomicInteger;
import javax.management.ObjectName;

/**
 * Does something that fails the second time, and then counts in two threads. Usage: {@code
 * Registers bean|beans|factory|port|file|copy atomic|racy|fixed}.
 */
public class Registers {
  public interface StockMBean {}

  public static class Stock implements StockMBean {}

  static final AtomicInteger count = new AtomicInteger();
  static int plain;
  static ServerSocket server;

  public static void main(String[] args) throws Exception {
    switch (args[0]) {
      case "bean" ->
          ManagementFactory.getPlatformMBeanServer()
              .registerMBean(new Stock(), new ObjectName("shop:type=Stock"));
      case "beans" -> failDifferentlyEachTime();
      case "factory" -> URL.setURLStreamHandlerFactory(protocol -> null);
      case "port" -> listenOnTheSamePort();
      case "copy" -> {
        if (ClassLoader.getSystemClassLoader().loadClass("Registers$Stock") != Stock.class) {
          throw new AssertionError("a second copy");
        }
      }
      default -> Files.createFile(Path.of("created"));
    }
    Runnable add =
        () -> {
          if (args[1].equals("fixed")) count.incrementAndGet();
          else if (args[1].equals("racy")) plain++;
          else count.set(count.get() + 1);
        };
    Thread other = new Thread(add);
    other.start();
    add.run();
    other.join();
    if (count.get() + plain != 2) throw new AssertionError("lost update");
  }

  /**
   * Passes its first run in a JVM, and fails its second one at another line than the later ones.
   */
  static void failDifferentlyEachTime() throws Exception {
    var beans = ManagementFactory.getPlatformMBeanServer();
    int runs = beans.queryNames(new ObjectName("shop:*"), null).size();
    beans.registerMBean(new Stock(), new ObjectName("shop:run=" + runs));
    if (runs == 1) throw new IllegalStateException("second run");
    if (runs > 1) throw new IllegalArgumentException("later run");
  }

  static void listenOnTheSamePort() throws Exception {
    Path file = Path.of("port");
    int port = Files.exists(file) ? Integer.parseInt(Files.readString(file)) : 0;
    server = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    Files.writeString(file, String.valueOf(server.getLocalPort()));
  }
}
