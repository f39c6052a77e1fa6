package com.acme;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

public class Orders {
  private final String url;

  public Orders(String name) {
    url = "jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1";
    execute("create table orders(id identity primary key, article varchar(20))");
  }

  public void add(String article) {
    execute("insert into orders(article) values('" + article + "')");
  }

  public int count() {
    return execute("select count(*) from orders");
  }

  private int execute(String sql) {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      if (!statement.execute(sql)) {
        return 0;
      }
      ResultSet rows = statement.getResultSet();
      rows.next();
      return rows.getInt(1);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
