package shop;

import static org.junit.jupiter.api.Assertions.*;

import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;

@MicronautTest
class OrdinaryTest {
  @Inject QuoteService quotes;

  @Test
  void quotes() {
    assertTrue(quotes.quote("tea").startsWith("tea"));
  }

  @Test
  void tickets(TicketService tickets) {
    assertNotEquals(tickets.next(), tickets.next());
  }
}
