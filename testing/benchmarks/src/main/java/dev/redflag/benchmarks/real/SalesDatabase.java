package dev.redflag.benchmarks.real;

import dev.redflag.benchmarks.Size;
import dev.redflag.benchmarks.SplitWork;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.NullMarked;

/** Inserts and queries in one table of an embedded database. */
@NullMarked
abstract class SalesDatabase extends SplitWork {
  private static final int ROWS = 1_000;

  private final String url;

  SalesDatabase(String url) {
    this.url = url;
  }

  @Override
  protected int jobs(Size size) {
    return size.pick(8, 64);
  }

  @Override
  protected boolean runJob(int job, Size size) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        PreparedStatement insert =
            connection.prepareStatement("INSERT INTO sales VALUES (?, ?, ?)");
        PreparedStatement query =
            connection.prepareStatement("SELECT SUM(amount) FROM sales WHERE shop = ?")) {
      for (int row = 0; row < ROWS; row++) {
        insert.setInt(1, job * ROWS + row);
        insert.setInt(2, job);
        insert.setInt(3, row);
        insert.executeUpdate();
      }
      query.setInt(1, job);
      try (ResultSet sum = query.executeQuery()) {
        return sum.next() && sum.getLong(1) == ROWS * (ROWS - 1) / 2;
      }
    }
  }

  final void createTable() throws SQLException {
    execute("CREATE TABLE sales (id INT PRIMARY KEY, shop INT, amount INT)");
    execute("CREATE INDEX by_shop ON sales (shop)");
  }

  final void execute(String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
