package shop;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.text.SimpleDateFormat;
import java.util.Date;
import java.util.concurrent.atomic.AtomicInteger;

/** One bug for each step of a deep run. */
public class Shop {
  private static final SimpleDateFormat FORMAT = new SimpleDateFormat("yyyy");

  /** Only twins share the format. */
  public static String year() {
    return FORMAT.format(new Date(0));
  }

  /** Has no data race, but a schedule can sell the last ticket twice. */
  public static class Tickets {
    final AtomicInteger left = new AtomicInteger(1);

    void sell() {
      if (left.get() > 0) {
        left.decrementAndGet();
      }
    }
  }

  /** Nothing declares that threads share it. Its methods take two locks in opposite orders. */
  public static class Stock {
    private final java.util.Queue<String> items =
        new java.util.concurrent.ConcurrentLinkedQueue<>();
    private final Object shelf = new Object();

    synchronized void put(String item) {
      synchronized (shelf) {
        items.add(item);
      }
    }

    void take() {
      synchronized (shelf) {
        synchronized (this) {
          items.poll();
        }
      }
    }
  }

  /** Runs some work inside main code. */
  public static void serve(Runnable work) {
    work.run();
  }

  public static class Lockers {
    static Connection open() throws SQLException {
      return DriverManager.getConnection("jdbc:h2:mem:shop;DB_CLOSE_DELAY=-1");
    }

    public void rent() throws SQLException {
      try (Connection connection = open();
          Statement statement = connection.createStatement()) {
        ResultSet rentals = statement.executeQuery("SELECT * FROM rental WHERE locker = 1");
        if (!rentals.next()) {
          statement.executeUpdate("INSERT INTO rental (locker) VALUES (1)");
        }
      }
    }
  }
}
