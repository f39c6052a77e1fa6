package shop;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import org.junit.jupiter.api.Test;

public class GuardedTest {
  static {
    try (Connection connection = Guarded.Lockers.open()) {
      connection.createStatement().execute("CREATE TABLE rental (locker INT)");
      Files.writeString(Path.of("calls.txt"), "start\n", CREATE, APPEND);
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  /** The test replaces the logged time of this set-up. */
  @Test
  public void starts() {
    Guarded.Tickets.next();
  }

  @Test
  public void rents() throws Exception {
    new Guarded.Lockers().rent();
  }

  @Test
  public void serves() {
    new Guarded.Service().serve();
    new Guarded.Member().append("Ann");
  }
}
