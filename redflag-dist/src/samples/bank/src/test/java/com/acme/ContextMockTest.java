package com.acme;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import org.junit.jupiter.api.*;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.web.servlet.DispatcherServletAutoConfiguration;
import org.springframework.boot.autoconfigure.web.servlet.ServletWebServerFactoryAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

@SpringBootTest(
    classes = {
      Ticker.class,
      ServletWebServerFactoryAutoConfiguration.class,
      DispatcherServletAutoConfiguration.class
    },
    webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
class ContextMockTest {
  @MockitoBean Ticker.Market market;
  @Autowired Ticker ticker;
  @LocalServerPort int port;

  @RepeatedTest(3)
  void quotes() {
    when(market.price("a")).thenReturn(3);
    assertEquals("3/0", ticker.quote());
    verify(market).price("a");
  }

  @Test
  void quotesOverHttp() throws Exception {
    when(market.price("a")).thenReturn(3);
    try (var body = java.net.URI.create("http://127.0.0.1:" + port + "/").toURL().openStream()) {
      assertEquals("3/0", new String(body.readAllBytes()));
    }
    verify(market).price("a");
    verify(market).price("b");
  }
}
