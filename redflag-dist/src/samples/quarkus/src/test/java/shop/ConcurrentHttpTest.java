package shop;

import static org.junit.jupiter.api.Assertions.*;

import jakarta.inject.Inject;
import org.junit.jupiter.api.*;

@io.quarkus.test.junit.QuarkusTest
class ConcurrentHttpTest {
  @Inject SeatService seats;

  String get(String path) {
    return io.restassured.RestAssured.given().get(path).then().statusCode(200).extract().asString();
  }

  @BeforeEach
  void reset() {
    seats.clear();
  }

  @Test
  void racyQuotes() throws Exception {
    Both.run(() -> get("/quote/tea"), () -> get("/quote/milk"));
  }

  @Test
  void booksSeatOnce() throws Exception {
    var got = Both.run(() -> get("/book/A1/ann"), () -> get("/book/A1/bob"));
    assertNotEquals(got.get(0), got.get(1));
  }

  @Test
  void correctTickets() throws Exception {
    var got = Both.run(() -> get("/ticket"), () -> get("/ticket"));
    assertNotEquals(got.get(0), got.get(1));
  }
}
