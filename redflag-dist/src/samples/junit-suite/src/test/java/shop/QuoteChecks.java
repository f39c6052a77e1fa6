package shop;

import org.junit.jupiter.api.Test;

class QuoteChecks {
  @Test
  void racyQuotes() throws Exception {
    var quotes = new QuoteService();
    Both.run(() -> quotes.quote("tea"), () -> quotes.quote("milk"));
  }
}
