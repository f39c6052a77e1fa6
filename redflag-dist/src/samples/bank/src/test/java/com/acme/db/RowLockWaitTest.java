package com.acme.db;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;

/** The second twin waits for a row that the first has locked. */
class RowLockWaitTest {
  static final String URL = "jdbc:h2:mem:prices;DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=60000";
  Connection connection;

  @BeforeAll
  static void create() throws SQLException {
    try (Connection first = DriverManager.getConnection(URL)) {
      first.createStatement().execute("create table price(cents int) as select 10");
      first.createStatement().execute("create table login(name varchar unique)");
    }
  }

  @BeforeEach
  void begin() throws SQLException {
    connection = DriverManager.getConnection(URL);
    connection.setAutoCommit(false);
  }

  @org.junit.jupiter.api.RepeatedTest(3)
  void raises() throws SQLException {
    assertEquals(1, Prices.raise(connection));
  }

  @org.junit.jupiter.api.RepeatedTest(3)
  void insertsAUniqueKey() throws SQLException {
    assertEquals(1, connection.createStatement().executeUpdate("insert into login values ('ann')"));
  }

  @AfterEach
  void rollBack() throws SQLException {
    connection.rollback();
    connection.close();
  }
}
