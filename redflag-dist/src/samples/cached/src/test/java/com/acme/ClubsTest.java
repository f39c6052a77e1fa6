package com.acme;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;

@SpringBootTest
class ClubsTest {
  @Autowired JdbcTemplate database;
  @Autowired Clubs clubs;
  @Autowired Management<Integer> management;

  private void assertOneLike(int id) {
    assertEquals(
        1, database.queryForObject("select likes from club where id = ?", Integer.class, id));
  }

  @Test
  void secondLevel() {
    clubs.likeInSecondLevel(1);
    assertOneLike(1);
  }

  @Test
  void cachePut() {
    clubs.likeWithCachePut(2);
    assertOneLike(2);
  }

  @Test
  void caffeine() {
    clubs.likeWithCaffeine(3);
    assertOneLike(3);
  }

  @Test
  void bridge() {
    management.change(4);
    assertOneLike(4);
  }

  @Test
  void readOnly() {
    clubs.likeWhileReadOnly(5);
    assertOneLike(5);
  }
}
