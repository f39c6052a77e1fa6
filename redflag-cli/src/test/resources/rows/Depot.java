package depot;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;
import org.postgresql.core.BaseConnection;

/** Main code that a rehearsal could harm, misjudge or overlook. */
public class Depot {
  public static final String URL = System.getProperty("url", "jdbc:h2:mem:depot;DB_CLOSE_DELAY=-1");

  public static Connection open() throws SQLException {
    return DriverManager.getConnection(URL);
  }

  public static int read(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(query)) {
      result.next();
      return result.getInt(1);
    }
  }

  static void write(Connection connection, String text) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(text);
    }
  }

  static void takeOne(Connection connection) throws SQLException {
    write(connection, "update stock set n = " + (read(connection, "select n from stock") - 1));
  }

  static void log() throws SQLException {
    try (Connection connection = open()) {
      write(connection, "insert into trail values (1)");
    }
  }

  /** It creates its pool at the first use, without auto-commit. */
  public static class LazyPool {
    private HikariDataSource pool;

    public synchronized void tryToTake() throws SQLException {
      if (pool == null) {
        HikariConfig settings = new HikariConfig();
        settings.setJdbcUrl(URL);
        settings.setAutoCommit(false);
        settings.setMaximumPoolSize(1);
        pool = new HikariDataSource(settings);
      }
      try (Connection connection = pool.getConnection()) {
        takeOne(connection);
        connection.rollback();
      }
    }
  }

  /** It fills a pool of its own at the first use, so later rehearsals get unused connections. */
  public static class OwnPool {
    private final Deque<Connection> idle = new ArrayDeque<>();

    public synchronized void tryToTake() throws SQLException {
      while (idle.size() < 3) {
        idle.add(open());
        idle.getLast().setAutoCommit(false);
      }
      idle.add(idle.remove());
      takeOne(idle.getLast());
      idle.getLast().rollback();
    }
  }

  /** Its task writes with a statement that was prepared earlier, and with a query. */
  public static class Audited {
    private final ExecutorService auditor = Executors.newSingleThreadExecutor();
    private final Connection kept = open();
    private final PreparedStatement audit = kept.prepareStatement("insert into trail values (2)");

    public Audited() throws SQLException {}

    public Future<?> pay() throws SQLException {
      log();
      auditor.submit(() -> read(kept, "select n from final table (insert into trail values (2))"));
      return auditor.submit(() -> audit.executeUpdate());
    }
  }

  /** All callers share one connection and its transaction. */
  public static class Shared {
    public final Connection kept = open();

    public Shared() throws SQLException {
      kept.setAutoCommit(false);
    }

    public synchronized void take() throws SQLException {
      takeOne(kept);
    }
  }

  /** A refused call runs the same statement as an accepted one. */
  public static class Busy {
    public enum Answer {
      DONE,
      BUSY
    }

    private final ReentrantLock lock = new ReentrantLock();

    public Answer take() throws SQLException {
      boolean isFree = lock.tryLock();
      try (Connection connection = open()) {
        int stock = read(connection, "select n from stock");
        write(connection, "update stock set n = " + (isFree ? stock - 1 : stock));
        return isFree ? Answer.DONE : Answer.BUSY;
      } finally {
        if (isFree) {
          lock.unlock();
        }
      }
    }
  }

  /** Only one kind of order writes. */
  public record Order(Kind kind) {
    public enum Kind {
      QUOTE,
      PURCHASE
    }
  }

  public static void place(Order order) throws SQLException {
    try (Connection connection = open()) {
      if (order.kind() == Order.Kind.PURCHASE) {
        takeOne(connection);
      }
    }
  }

  public static class Label {
    public void print() {}
  }

  public static String ship(UnaryOperator<String> carrier) throws SQLException {
    log();
    new Label().print();
    return carrier.apply("parcel");
  }

  public static void takeInTask() {
    CompletableFuture.runAsync(
            () -> {
              try (Connection connection = open()) {
                takeOne(connection);
              } catch (SQLException e) {
                throw new IllegalStateException(e);
              }
            })
        .join();
  }

  public static void logInTask() throws Exception {
    FutureTask<Integer> task =
        new FutureTask<>(
            () -> {
              try (Connection connection = open()) {
                return connection.prepareStatement("insert into trail values (3)").executeUpdate();
              }
            });
    CompletableFuture.runAsync(task);
    task.get();
  }

  /** Its code does not show that the library uses a database. */
  public static void takeThrough(Callable<?> library) throws Exception {
    library.call();
  }

  public static void takeInThread() throws SQLException {
    log();
  }

  /** A rehearsal changes its field. */
  public static class Numbered {
    private int last;

    public synchronized void issue() throws SQLException {
      log();
      last++;
    }

    public synchronized int last() {
      return last;
    }
  }

  /** A function of the database, which commits. */
  public static int settle(Connection connection) throws SQLException {
    connection.commit();
    return 0;
  }

  public static void takeAndSettle() throws SQLException {
    try (Connection connection = open()) {
      takeOne(connection);
      read(connection, "select settle()");
    }
  }

  /** Each method loads one row with PostgreSQL's COPY. */
  public static class Loader {
    private final Connection kept;

    public Loader(Connection kept) {
      this.kept = kept;
    }

    public void unwrap() throws Exception {
      kept.unwrap(PGConnection.class)
          .getCopyAPI()
          .copyIn("copy trail from stdin", new StringReader("1\n"));
    }

    public void cast() throws Exception {
      read(kept, "select n from stock");
      new CopyManager((BaseConnection) kept)
          .copyIn("copy trail from stdin", new StringReader("1\n"));
    }
  }
}
