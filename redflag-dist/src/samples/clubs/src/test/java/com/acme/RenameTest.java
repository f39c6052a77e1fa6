package com.acme;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.autoconfigure.orm.jpa.DataJpaTest;

@DataJpaTest(showSql = false)
class RenameTest {
  @Autowired Guests guests;

  @Test
  void appends() throws Exception {
    Guest guest = guests.save(Guest.named("z"));
    new RenameService(guests).racyAppend(guest.id);
    assertEquals("z!", guest.name);
  }
}
