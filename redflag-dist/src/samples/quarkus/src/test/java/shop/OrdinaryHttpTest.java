package shop;

import static org.junit.jupiter.api.Assertions.*;

import jakarta.inject.Inject;
import org.junit.jupiter.api.*;

@io.quarkus.test.junit.QuarkusTest
class OrdinaryHttpTest {
  @Inject SeatService seats;

  String get(String path) {
    return io.restassured.RestAssured.given().get(path).then().statusCode(200).extract().asString();
  }

  @Test
  void quotes() throws Exception {
    for (String item : new String[] {"tea", "milk", "bread", "jam", "tea"}) {
      assertTrue(get("/quote/" + item).startsWith(item));
    }
  }

  @Test
  void refusesSecondBooking() throws Exception {
    seats.clear();
    assertEquals("true", get("/book/B2/ann"));
    assertEquals("false", get("/book/B2/bob"));
  }

  @Test
  void tickets() throws Exception {
    assertNotEquals(get("/ticket"), get("/ticket"));
  }
}
