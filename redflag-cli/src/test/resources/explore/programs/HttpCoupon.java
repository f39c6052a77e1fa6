import com.sun.net.httpserver.HttpServer;
import java.net.*;
import java.util.*;
import java.util.concurrent.*;

/** Two requests over loopback can redeem one coupon. With an argument, the check is atomic. */
public class HttpCoupon {
  static final Set<String> USED = ConcurrentHashMap.newKeySet();

  static boolean redeem(String code) {
    if (USED.contains(code)) return false;
    USED.add(code);
    return true;
  }

  public static void main(String[] args) throws Exception {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    ExecutorService pool = Executors.newFixedThreadPool(4);
    server.setExecutor(pool);
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(
              (args.length > 0 ? USED.add("X") : redeem("X")) ? 200 : 409, -1);
          exchange.close();
        });
    server.start();
    try {
      Callable<Boolean> request =
          () -> {
            try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), server.getAddress().getPort())) {
              socket
                  .getOutputStream()
                  .write("GET / HTTP/1.1\r\nConnection: close\r\n\r\n".getBytes());
              return new String(socket.getInputStream().readAllBytes()).startsWith("HTTP/1.1 200");
            }
          };
      List<Future<Boolean>> results = pool.invokeAll(List.of(request, request));
      if (results.get(0).get().equals(results.get(1).get()))
        throw new AssertionError("redeemed twice");
    } finally {
      server.stop(0);
      pool.shutdown();
    }
  }
}
