package com.acme;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.web.servlet.DispatcherServletAutoConfiguration;
import org.springframework.boot.autoconfigure.web.servlet.ServletWebServerFactoryAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.annotation.DirtiesContext;

/** A second context would stop the first twin's server. */
@SpringBootTest(
    classes = {
      Visits.class,
      ServletWebServerFactoryAutoConfiguration.class,
      DispatcherServletAutoConfiguration.class
    },
    webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
@DirtiesContext(classMode = DirtiesContext.ClassMode.BEFORE_EACH_TEST_METHOD)
class FreshContextTest {
  @LocalServerPort int port;

  @Test
  void records() throws Exception {
    try (var body = java.net.URI.create("http://127.0.0.1:" + port + "/").toURL().openStream()) {
      assertTrue(new String(body.readAllBytes()).startsWith("visit"));
    }
  }
}
