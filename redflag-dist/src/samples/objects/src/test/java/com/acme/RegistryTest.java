package com.acme;

import com.acme.build.Registry;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class RegistryTest {
  private static final ExecutorService POOL = Executors.newFixedThreadPool(2);

  @AfterAll
  static void stopPool() {
    POOL.shutdown();
  }

  private final Registry registry = new Registry();

  @Test
  void twoHashMaps() throws Exception {
    Together.run(POOL, () -> registry.name(key()));
    Together.run(POOL, () -> registry.alias(key()));
  }

  @Test
  void aLibrarysMap() throws Exception {
    Together.run(POOL, () -> registry.touch(key()));
  }

  @Test
  void aLibrarysMultimap() throws Exception {
    Together.run(POOL, () -> registry.tag(key()));
  }

  @Test
  void aFormat() throws Exception {
    Together.run(POOL, () -> registry.format(1.5));
  }

  @Test
  void anArray() throws Exception {
    Together.run(POOL, registry::zähle);
  }

  private static String key() {
    return Thread.currentThread().getName();
  }
}
