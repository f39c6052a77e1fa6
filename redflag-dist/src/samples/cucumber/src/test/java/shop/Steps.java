package shop;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.cucumber.java.en.Then;

public class Steps {
  @Then("two customers get different tickets")
  public void tickets() throws Exception {
    var tickets = new TicketService();
    var got = Both.run(tickets::next, tickets::next);
    assertNotEquals(got.get(0), got.get(1));
  }

  @Then("two customers get a quote")
  public void quotes() throws Exception {
    var quotes = new QuoteService();
    Both.run(() -> quotes.quote("tea"), () -> quotes.quote("milk"));
  }
}
