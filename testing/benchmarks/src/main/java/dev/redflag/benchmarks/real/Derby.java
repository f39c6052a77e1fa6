package dev.redflag.benchmarks.real;

import dev.redflag.benchmarks.Size;
import java.sql.SQLException;
import org.jspecify.annotations.NullMarked;

/** Derby: inserts and queries in one database. */
@NullMarked
public final class Derby extends SalesDatabase {
  private boolean hasTable;

  /** Creates the program. */
  public Derby() {
    super("jdbc:derby:memory:sales;create=true");
  }

  @Override
  public void setUp(Size size) throws Exception {
    super.setUp(size);
    // Derby would otherwise write a log file into the working directory.
    System.setProperty("derby.stream.error.method", "java.io.OutputStream.nullOutputStream");
    close();
    createTable();
    hasTable = true;
  }

  @Override
  public void close() throws SQLException {
    if (hasTable) {
      hasTable = false;
      execute("DROP TABLE sales");
    }
  }
}
