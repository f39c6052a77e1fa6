package com.acme.web;

import static com.acme.Support.together;
import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.junit.Explore;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;

/** Sends the requests of {@link MockMvcCouponTest} to an embedded server on loopback. */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
class TomcatCouponTest {
  @LocalServerPort int port;
  @Autowired Coupons coupons;

  @BeforeEach
  void clear() {
    coupons.used.clear();
  }

  @Test
  @Explore
  void redeemsOnce() throws Exception {
    Callable<String> redeem =
        () -> {
          URI uri = URI.create("http://127.0.0.1:" + port + "/coupons/X");
          HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
          connection.setRequestMethod("POST");
          return new String(connection.getInputStream().readAllBytes());
        };
    assertThat(together(redeem, redeem)).containsExactlyInAnyOrder("ok", "used");
  }
}
