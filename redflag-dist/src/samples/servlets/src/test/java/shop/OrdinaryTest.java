package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.*;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.mock.web.*;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.client.RestClient;

@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
class OrdinaryTest {
  @LocalServerPort int port;
  @Autowired OrderService orders;

  @Test
  void greets() {
    String address = "http://127.0.0.1:" + port + "/hello?name=ann";
    assertEquals("hello ann", RestClient.create().get().uri(address).retrieve().body(String.class));
  }

  @Test
  void filters() throws Exception {
    new CountingFilter()
        .doFilter(
            new MockHttpServletRequest(), new MockHttpServletResponse(), new MockFilterChain());
  }

  /** Passes only if each twin has a transaction of its own, which is rolled back. */
  @RepeatedTest(2)
  @Transactional
  void placesAnOrder() {
    orders.place("tea");
    assertEquals(1, orders.count());
  }
}
