package programs.model;

import static programs.model.Scenario.inTurn;
import static programs.model.Scenario.use;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.Executor;

/** The JDK's HTTP clients against its server. Only the fields named racy have races. */
public class Http {
  static int ordered;
  static int racyBetweenClients;
  static int racyBetweenHandlers;

  public static void main(String[] args) throws Exception {
    Executor threadPerRequest = task -> new Thread(task).start();
    for (Executor executor : new Executor[] {null, threadPerRequest}) {
      HttpServer server = start(executor);
      requests(server);
      server.stop(0);
    }
    HttpServer server = start(threadPerRequest);
    unrelated(server);
    server.stop(0);
    System.out.println(ordered);
  }

  static HttpServer start(Executor executor) throws IOException {
    HttpServer server = HttpServer.create();
    server.bind(Sockets.ANY_PORT, 0);
    server.setExecutor(executor);
    server.start();
    return server;
  }

  static URI serve(HttpServer server, String path, Runnable action) throws Exception {
    server.createContext(path, exchange -> answer(exchange, action));
    String host = server.getAddress().getAddress().getHostAddress();
    return new URI("http", null, host, server.getAddress().getPort(), path, null, null);
  }

  static void answer(HttpExchange exchange, Runnable action) throws IOException {
    exchange.getRequestBody().readAllBytes();
    action.run();
    exchange.sendResponseHeaders(200, 1);
    exchange.getResponseBody().write('x');
    exchange.close();
  }

  static HttpClient client() {
    return HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();
  }

  static void get(HttpClient client, URI uri) throws Exception {
    client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
  }

  static void requests(HttpServer server) throws Exception {
    URI uri = serve(server, "/count", () -> ordered++);
    HttpClient client = client();
    HttpRequest post =
        HttpRequest.newBuilder(uri)
            .POST(HttpRequest.BodyPublishers.ofByteArray(new byte[100_000]))
            .build();
    for (int i = 0; i < 3; i++) {
      ordered++;
      get(client, uri);
      ordered++;
      client.sendAsync(post, HttpResponse.BodyHandlers.discarding()).thenRun(() -> ordered++).get();
      ordered++;
      try (InputStream in = uri.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
        in.readAllBytes();
      }
    }
  }

  static void unrelated(HttpServer server) throws Exception {
    URI uri = serve(server, "/race", () -> racyBetweenHandlers++);
    HttpClient one = client();
    HttpClient other = client();
    inTurn(
        () -> {
          racyBetweenClients = 1;
          get(one, uri);
        },
        () -> {
          get(other, uri);
          use(racyBetweenClients);
        });
  }
}
