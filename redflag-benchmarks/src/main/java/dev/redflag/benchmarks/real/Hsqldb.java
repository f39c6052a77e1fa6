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

/** HSQLDB: inserts and queries in one database. */
@NullMarked
public final class Hsqldb extends SplitWork {
  private static final int ROWS = 1_000;

  private static final String URL = "jdbc:hsqldb:mem:sales";

  /** Creates the program. */
  public Hsqldb() {
    super("hsqldb", "HSQLDB: inserts and queries in one database");
  }

  @Override
  protected int jobs(Size size) {
    return size.pick(8, 64);
  }

  @Override
  protected boolean runJob(int job, Size size) throws SQLException {
    try (Connection connection = DriverManager.getConnection(URL);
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

  @Override
  public void setUp(Size size) throws Exception {
    super.setUp(size);
    execute("DROP TABLE sales IF EXISTS");
    execute("CREATE TABLE sales (id INT PRIMARY KEY, shop INT, amount INT)");
    execute("CREATE INDEX by_shop ON sales (shop)");
  }

  @Override
  public void close() throws SQLException {
    execute("SHUTDOWN");
  }

  private static void execute(String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(URL);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
