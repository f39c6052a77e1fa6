package com.acme;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import org.slf4j.LoggerFactory;

public class Prices {
  private final Cache<Integer, Integer> cache = Caffeine.newBuilder().maximumSize(16).build();

  public Prices() {
    LoggerFactory.getLogger(Prices.class).debug("created a price cache");
  }

  public int of(int article) {
    return cache.get(article, key -> key * 10);
  }
}
