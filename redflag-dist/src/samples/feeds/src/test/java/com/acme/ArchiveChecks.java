package com.acme;

import static io.restassured.RestAssured.given;

import io.quarkus.test.junit.QuarkusTest;
import org.junit.jupiter.api.Test;

/** Surefire runs this class only if it is named. */
@QuarkusTest
class ArchiveChecks {
  @Test
  void adds() {
    given().post("/archive/first").then().statusCode(204);
    given().post("/archive/second").then().statusCode(204);
    given().post("/archive/third").then().statusCode(204);
  }

  @Test
  void findsNothing() {
    given().get("/archive").then().statusCode(404);
  }
}
