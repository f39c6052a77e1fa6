package com.acme.db;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.jdbc.Sql;

/** The fixture is committed, and has a fixed key. */
@SpringBootTest
class FixedRowsTest {
  @Autowired Statements statements;

  @Test
  @Sql(statements = "insert into wallet(id, cents) values (7, 20)")
  @Sql(
      statements = "delete from wallet where id = 7",
      executionPhase = Sql.ExecutionPhase.AFTER_TEST_METHOD)
  void prints() {
    assertTrue(statements.print(7).endsWith("20"));
  }
}
