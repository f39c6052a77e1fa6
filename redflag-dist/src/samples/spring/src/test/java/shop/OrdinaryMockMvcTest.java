package shop;

import static org.junit.jupiter.api.Assertions.*;

import org.junit.jupiter.api.*;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;

@SpringBootTest
@org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc
class OrdinaryMockMvcTest {
  @Autowired MockMvc mvc;
  @Autowired SeatService seats;

  String get(String path) throws Exception {
    return mvc.perform(MockMvcRequestBuilders.get(path))
        .andReturn()
        .getResponse()
        .getContentAsString();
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
