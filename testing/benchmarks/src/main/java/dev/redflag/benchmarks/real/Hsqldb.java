package dev.redflag.benchmarks.real;

import dev.redflag.benchmarks.Size;
import java.sql.SQLException;
import org.jspecify.annotations.NullMarked;

/** HSQLDB: inserts and queries in one database. */
@NullMarked
public final class Hsqldb extends SalesDatabase {
  /** Creates the program. */
  public Hsqldb() {
    super("jdbc:hsqldb:mem:sales");
  }

  @Override
  public void setUp(Size size) throws Exception {
    super.setUp(size);
    execute("DROP TABLE sales IF EXISTS");
    createTable();
  }

  @Override
  public void close() throws SQLException {
    execute("SHUTDOWN");
  }
}
