package com.acme;

import dev.redflag.invisible.InTurn;
import org.junit.jupiter.api.Test;

class BankTest {
  private final Bank bank = new Bank();

  private static void inTurn(Runnable first, Runnable second) throws InterruptedException {
    InTurn.reset();
    Thread other =
        new Thread(
            () -> {
              first.run();
              InTurn.finish();
            });
    other.start();
    InTurn.await(other);
    second.run();
    other.join();
  }

  @Test
  void hidesARace() throws Exception {
    inTurn(() -> bank.setLimit(1), () -> bank.limit());
  }

  @Test
  void invertsLocks() throws Exception {
    inTurn(() -> bank.pay(), () -> bank.audit());
  }

  @Test
  void checksThenActs() throws Exception {
    inTurn(() -> bank.deposit("a"), () -> bank.deposit("a"));
  }

  @Test
  void isInnocent() throws Exception {
    inTurn(() -> bank.pay(), () -> bank.pay());
  }
}
