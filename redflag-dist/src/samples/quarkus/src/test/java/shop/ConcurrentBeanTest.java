package shop;

import static org.junit.jupiter.api.Assertions.*;

import jakarta.inject.Inject;
import org.junit.jupiter.api.*;

@io.quarkus.test.junit.QuarkusTest
class ConcurrentBeanTest {
  @Inject QuoteService quotes;
  @Inject SeatService seats;
  @Inject TicketService tickets;

  @BeforeEach
  void reset() {
    seats.clear();
  }

  @Test
  void racyQuotes() throws Exception {
    Both.run(() -> quotes.quote("tea"), () -> quotes.quote("milk"));
  }

  @Test
  void booksSeatOnce() throws Exception {
    var got = Both.run(() -> seats.book("A1", "ann"), () -> seats.book("A1", "bob"));
    assertNotEquals(got.get(0), got.get(1));
  }

  @Test
  void correctTickets() throws Exception {
    var got = Both.run(() -> tickets.next(), () -> tickets.next());
    assertNotEquals(got.get(0), got.get(1));
  }
}
