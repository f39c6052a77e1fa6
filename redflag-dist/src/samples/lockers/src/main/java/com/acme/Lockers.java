package com.acme;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

public class Lockers {
  private static final String URL =
      "jdbc:h2:mem:lockers;INIT=create table if not exists rental(who int);DB_CLOSE_DELAY=-1";

  /** There is one locker. */
  public static boolean rent(int who) throws SQLException {
    try (Connection connection = DriverManager.getConnection(URL);
        Statement statement = connection.createStatement()) {
      return !statement.executeQuery("select * from rental").next()
          && statement.executeUpdate("insert into rental values (" + who + ")") == 1;
    }
  }
}
