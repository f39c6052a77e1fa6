package com.acme;

import static org.junit.jupiter.api.Assertions.assertEquals;

import jakarta.persistence.EntityManager;
import jakarta.ws.rs.SeBootstrap;
import jakarta.ws.rs.core.Application;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.Set;
import org.junit.jupiter.api.Test;

public class PeopleTest {
  /** The resource is a singleton, so its context is a proxy for the current request. */
  public static class App extends Application {
    private final Set<Object> singletons = Set.of(new People(), new SessionFilter());

    @Override
    @SuppressWarnings("deprecation")
    public Set<Object> getSingletons() {
      return singletons;
    }
  }

  @Test
  void signsUp() throws Exception {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    SeBootstrap.Instance server =
        SeBootstrap.start(
                new App(), SeBootstrap.Configuration.builder().host("127.0.0.1").port(port).build())
            .toCompletableFuture()
            .get();
    try {
      assertEquals(204, post(port, "checked?name=ann"));
      assertEquals(409, post(port, "checked?name=ann"));
      assertEquals(204, post(port, "later"));
    } finally {
      server.stop().toCompletableFuture().get();
    }
    try (EntityManager session = SessionFilter.FACTORY.createEntityManager()) {
      assertEquals(2, session.createQuery("from Person").getResultList().size());
    }
  }

  private static int post(int port, String path) throws Exception {
    HttpURLConnection request =
        (HttpURLConnection)
            URI.create("http://127.0.0.1:" + port + "/people/" + path).toURL().openConnection();
    request.setRequestMethod("POST");
    return request.getResponseCode();
  }
}
