package com.acme.db;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** The fixture is rolled back, and has a fixed key. */
@SpringBootTest
@Transactional
class RolledBackRowsTest {
  @Autowired Statements statements;
  @Autowired JdbcTemplate sql;

  @BeforeEach
  void open() {
    sql.update("insert into wallet(id, cents) values (8, 20)");
  }

  @Test
  void audits() {
    assertTrue(statements.audit(8).endsWith("1"));
  }
}
