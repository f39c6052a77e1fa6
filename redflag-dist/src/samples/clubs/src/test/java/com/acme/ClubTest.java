package com.acme;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.header;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.autoconfigure.web.servlet.AutoConfigureMockMvc;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.client.TestRestTemplate;
import org.springframework.security.test.context.support.WithMockUser;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.transaction.annotation.Transactional;

@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
@AutoConfigureMockMvc
class ClubTest {
  @Autowired ClubService clubs;
  @Autowired Guests guests;
  @Autowired MockMvc mvc;
  @Autowired TestRestTemplate http;
  @MockitoBean Outside outside;

  @Test
  void enrols() throws Exception {
    clubs.racyEnrol(Guest.named("a"));
    assertEquals(1, guests.countByName("a"));
    verify(outside).mail("a");
  }

  @Test
  void enrolsInMonitor() throws Exception {
    clubs.racyEnrolInMonitor("b");
    assertEquals(1, guests.countByName("b"));
  }

  @Test
  @WithMockUser("c")
  void enrolsTheUser() throws Exception {
    clubs.racyEnrolUser();
    assertEquals(1, guests.countByName("c"));
  }

  @Test
  @Transactional
  void enrolsInBatch() throws Exception {
    clubs.racyEnrolInBatch("d");
    assertEquals(2, guests.countByName("d"));
  }

  @Test
  void enrolsWithJooq() throws Exception {
    clubs.racyEnrolWithJooq("e");
    assertEquals(1, guests.countByName("e"));
  }

  @Test
  void enrolsUnderALock() throws Exception {
    when(outside.tryLock("f")).thenReturn(true, false);
    clubs.enrolUnderMockedLock("f");
    assertEquals(1, guests.countByName("f"));
  }

  @Test
  void enrolsSerializably() throws Exception {
    clubs.enrolSerializably("g");
    assertEquals(1, guests.countByName("g"));
  }

  @Test
  @Transactional
  void likes() throws Exception {
    long id = clubs.openClub();
    clubs.racyLike(id);
    assertEquals(1, clubs.find(Club.class, id).likes);
  }

  @Test
  void likesWithMyBatis() throws Exception {
    long id = clubs.openClub();
    clubs.racyLikeWithMyBatis(id);
    assertEquals(1, clubs.find(Club.class, id).likes);
  }

  @Test
  @Transactional
  void seats() throws Exception {
    long id = clubs.openClub();
    clubs.addSeat(id);
    assertEquals(1, clubs.find(Club.class, id).seats);
  }

  @Test
  void votes() throws Exception {
    long id = clubs.openClub();
    clubs.vote(id);
    assertEquals(1, clubs.find(Club.class, id).likes);
  }

  @Test
  @Transactional
  void issues() throws Exception {
    clubs.issueBadge("h");
    assertEquals(1, guests.countByBadge("h"));
  }

  @Test
  void paysFromPursesWhoseKeysComeFromATable() throws Exception {
    for (int i = 0; i < 110; i++) {
      long id = clubs.openPurse();
      clubs.pay(id);
      assertEquals(-1, clubs.find(Purse.class, id).coins);
    }
  }

  @Test
  void renames() throws Exception {
    long id = clubs.openClub();
    clubs.rename(id);
    assertEquals(36, clubs.find(Club.class, id).name.length());
  }

  @Test
  @Transactional
  void postsAGuest() throws Exception {
    mvc.perform(post("/guests").contentType("application/json").content("{\"name\": \"i\"}"))
        .andExpect(header().stringValues("Guest", "i"));
    assertEquals(1, guests.countByName("i"));
  }

  @Test
  void postsALikeToARealPort() throws Exception {
    long id = clubs.openClub();
    http.postForLocation("/clubs/" + id + "/likes", null);
    assertEquals(1, clubs.find(Club.class, id).likes);
  }
}
