package shop;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import org.junit.jupiter.api.Test;

/** The classes run in the order of their names. */
public class SharedStart {
  static void log(String name) throws Exception {
    String line = ProcessHandle.current().pid() + " " + name + "\n";
    Files.writeString(Path.of("calls.txt"), line, CREATE, APPEND);
  }

  public static class ARents {
    @Test
    public void rents() throws Exception {
      log("rents");
      try (Connection connection = Shop.Lockers.open()) {
        connection.createStatement().execute("CREATE TABLE IF NOT EXISTS rental (locker INT)");
      }
      new Shop.Lockers().rent();
    }
  }

  /** The test replaces the logged time of this set-up. */
  public static class BStarts {
    @Test
    public void starts() {}
  }

  /** It uses the database that the first class has created. */
  public static class CShows {
    @Test
    public void shows() throws Exception {
      log("shows");
      Shop.year();
      new Shop.Lockers().rent();
    }
  }
}
