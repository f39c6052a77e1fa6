package office;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Main code for the tests of rehearsals with plain JDBC. */
public class Desk {
  public static final String URL =
      System.getProperty("url", "jdbc:h2:mem:office;DB_CLOSE_DELAY=-1");
  public static final ThreadLocal<String> CLERK = new ThreadLocal<>();

  private static final ExecutorService AUDITOR = Executors.newSingleThreadExecutor();
  private static int served;

  private final Connection kept;

  static {
    try (Connection connection = DriverManager.getConnection(URL)) {
      connection.createStatement().execute("create table if not exists ticket(owner varchar(20))");
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  public static class Mail {
    public static void send(String owner) {
      System.out.println("REAL MAIL");
    }
  }

  public Desk(Connection kept) {
    this.kept = kept;
  }

  public static int count(Connection connection, String owner) throws SQLException {
    try (PreparedStatement query =
        connection.prepareStatement("select count(*) from ticket where owner = ?")) {
      query.setString(1, owner);
      ResultSet result = query.executeQuery();
      result.next();
      return result.getInt(1);
    }
  }

  private static int insert(String owner) throws SQLException {
    try (Connection connection = DriverManager.getConnection(URL)) {
      return connection
          .createStatement()
          .executeUpdate("insert into ticket values ('" + owner + "')");
    }
  }

  public void issue() throws SQLException {
    if (count(kept, CLERK.get()) == 0) {
      kept.createStatement()
          .executeUpdate("insert into ticket values ('" + CLERK.get().strip() + "')");
      kept.commit();
    }
  }

  public static void issueAndMail(String owner) throws SQLException {
    insert(owner);
    Mail.send(owner);
  }

  public static void issueAndAudit(String owner) throws Exception {
    insert(owner);
    AUDITOR.submit(() -> insert("audit"));
  }

  public static void awaitAudit() throws Exception {
    AUDITOR.submit(() -> {}).get();
  }

  public static int issueAndCount(String owner) throws SQLException {
    insert(owner);
    return ++served;
  }

  public static void issueAndDie(String owner) throws SQLException {
    // The ordinary run leaves the row of another owner, and passes.
    boolean isRehearsed = !Thread.currentThread().getName().equals("main");
    insert(isRehearsed ? owner : "other");
    if (isRehearsed) {
      Runtime.getRuntime().halt(9);
    }
  }

  public static int issueToUser() throws Exception {
    Object user =
        Runtime.version().feature() > 17
            ? javax.security.auth.Subject.class.getMethod("current").invoke(null)
            : javax.security.auth.Subject.getSubject(java.security.AccessController.getContext());
    if (user == null) {
      throw new SecurityException("nobody is logged in");
    }
    try (Connection connection = DriverManager.getConnection(URL)) {
      return count(connection, "user") == 0 ? insert("user") : 0;
    }
  }
}
