package shop;

import org.junit.jupiter.api.Test;

class OrdinaryChecks {
  @Test
  void quotes() {
    new QuoteService().quote("tea");
  }
}
