package com.acme;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
public record Ticker(Market market) {
  public interface Market {
    int price(String share);
  }

  @GetMapping("/")
  public String quote() {
    return market.price("a") + "/" + market.price("b");
  }
}
