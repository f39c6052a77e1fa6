package com.acme;

import static io.restassured.RestAssured.given;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.test.TestTransaction;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;

@QuarkusTest
class FeedsTest {
  @Inject Subscriptions subscriptions;

  @Test
  void racyRequest() {
    given().header("Reader", "ann").post("/feeds/racy").then().statusCode(200);
    assertEquals(1, Subscription.count("reader", "ann"));
  }

  @Test
  void lockedRequest() {
    given().header("Reader", "bob").post("/feeds/locked").then().statusCode(200);
    assertEquals(1, Subscription.count("reader", "bob"));
  }

  /** A range of keys that a rehearsal had rolled back would be used twice. */
  @Test
  void directCalls() {
    for (int i = 0; i < 20; i++) {
      assertTrue(subscriptions.racyAdd("reader " + i));
    }
  }

  @Test
  @TestTransaction
  void inTransactionOfTest() {
    Subscription unflushed = new Subscription();
    unflushed.reader = "eve";
    unflushed.persist();
    subscriptions.racyRename(unflushed.id);
    assertEquals(1, Subscription.count("reader", "eve!"));
  }
}
