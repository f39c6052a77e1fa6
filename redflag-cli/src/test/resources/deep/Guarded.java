package shop;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/** Each lock prevents a bug that another step of a deep run would find. */
public class Guarded {
  public static class Lockers {
    static Connection open() throws SQLException {
      return DriverManager.getConnection("jdbc:h2:mem:shop;DB_CLOSE_DELAY=-1");
    }

    public synchronized void rent() throws SQLException {
      try (Connection connection = open();
          Statement statement = connection.createStatement()) {
        if (!statement.executeQuery("SELECT * FROM rental WHERE locker = 1").next()) {
          statement.executeUpdate("INSERT INTO rental (locker) VALUES (1)");
        }
      }
    }
  }

  public static class Tickets {
    private static int last;

    public static synchronized int next() {
      return ++last;
    }
  }

  static class Meter {
    private int calls;

    synchronized void count() {
      calls++;
    }
  }

  public static class Named {
    private String name = "";

    public void append(String part) {
      name += part;
    }
  }

  /** It was never thread-safe, and twins share it only because the change edits it. */
  public static class Member extends Named {
    int rank = 1;
  }

  /** The tests never see its meter. */
  public static class Service {
    private final Meter meter = new Meter();

    public void serve() {
      meter.count();
    }
  }
}
