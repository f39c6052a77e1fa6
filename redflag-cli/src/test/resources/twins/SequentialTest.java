import com.sun.net.httpserver.HttpServer;
import java.net.*;
import java.time.Duration;
import org.junit.jupiter.api.*;

/** Several threads use each service, but never at the same time. */
class SequentialTest {
  static HttpServer server;

  @BeforeAll
  static void start() throws Exception {
    Shop.Orders orders = new Shop.Orders();
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(request -> new Thread(request).start());
    server.createContext(
        "/",
        exchange -> {
          orders.place();
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    server.start();
  }

  @AfterAll
  static void stop() {
    server.stop(0);
  }

  @Test
  void requests() throws Exception {
    URI address =
        new URI(
            "http",
            null,
            server.getAddress().getAddress().getHostAddress(),
            server.getAddress().getPort(),
            "/",
            null,
            null);
    for (int i = 0; i < 2; i++) {
      address.toURL().openConnection(Proxy.NO_PROXY).getInputStream().close();
    }
  }

  @Test
  void timeout() {
    Shop.Reviews reviews = new Shop.Reviews();
    reviews.post("before");
    Assertions.assertTimeoutPreemptively(Duration.ofHours(1), () -> reviews.post("within"));
    reviews.post("after");
  }
}
