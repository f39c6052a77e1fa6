package dev.redflag.rows.jdbc;

import dev.redflag.agent.context.CallStack;
import dev.redflag.agent.mode.libraries.LibraryField;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.twins.shared.Hidden;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Follows what the program does through JDBC outside rehearsed calls. Callers have the hooks off.
 */
final class ProgramStatements {
  private static final Pattern SCHEMA_GENERATOR =
      Pattern.compile(
          "org\\.(hibernate\\.tool|eclipse\\.persistence\\.tools\\.schemaframework)\\..*");

  /** A query with none of these words changes nothing, even if it is not recognized. */
  private static final Pattern PLAIN_QUERY =
      Sql.keywords("\\s*select\\b(?!.*?(;|\\b(insert|update|delete|merge)\\s))");

  private static final Pattern OTHER_WRITE =
      Sql.keywords("^\\W*(call|exec|insert|update|delete|merge|with|copy|load|truncate)");

  private static final Set<String> OWN_QUERIES = Set.of("isValid", "getTransactionIsolation");
  private static final int DRIVER_FRAMES = 30;

  final OpenTransactions transactions = new OpenTransactions();

  /** A hook sees no result, so a prepared statement is assumed to have the thread's latest text. */
  private final ThreadLocal<Optional<Sql>> prepared = ThreadLocal.withInitial(Optional::empty);

  private final Consumer<String> onWrite;
  volatile boolean hasGeneratedSchema;
  volatile boolean hasUsedSequence;

  /**
   * Creates the observer, given who gets the table of each insert, and an empty text for other
   * writes.
   */
  ProgramStatements(Consumer<String> onWrite) {
    this.onWrite = onWrite;
  }

  /** Returns a statement, unless it is certain that it changes nothing. */
  static Optional<Sql> changeOf(@Nullable String text) {
    return Optional.ofNullable(text)
        .map(Sql::of)
        .filter(sql -> sql.writes() || sql.kind() == Sql.Kind.OTHER)
        .filter(sql -> !PLAIN_QUERY.matcher(sql.text()).lookingAt());
  }

  /** Returns true if a call of a statement or a connection may change the database. */
  boolean mayChange(String method, @Nullable String text) {
    if (text != null || !method.startsWith("execute")) {
      return changeOf(text).isPresent();
    }
    return prepared.get().isPresent()
        || !(method.equals("execute") || method.equals("executeQuery"));
  }

  /** Returns true if a call of a connection may commit its transaction. */
  boolean mayCommit(Object receiver, String method) {
    return method.equals("commit")
        || (method.equals("setAutoCommit")
            && receiver instanceof Connection connection
            && transactions.contains(connection));
  }

  void onConnectionCall(Connection connection, String method, @Nullable Object[] arguments)
      throws SQLException {
    boolean ends =
        switch (method) {
          case "commit", "close", "abort" -> true;
          case "rollback" -> arguments.length == 0;
          case "setAutoCommit" -> Boolean.TRUE.equals(arguments[0]);
          default -> false;
        };
    if (ends) {
      transactions.remove(connection);
    } else if (method.startsWith("prepare") && arguments[0] instanceof String text) {
      prepared.set(changeOf(text));
      noteSequence(text);
      noteUse(connection);
    } else if (method.startsWith("create")
        || method.equals("setSavepoint")
        || method.equals("unwrap")) {
      noteUse(connection);
    }
  }

  void onExecution(Statement statement, String method, @Nullable String text) throws SQLException {
    // A statement may have been created in an earlier transaction.
    if (connectionOf(statement) instanceof Connection connection
        && !transactions.contains(connection)) {
      noteUse(connection);
    }
    if (text != null) {
      noteSequence(text);
      if (text.stripLeading().regionMatches(true, 0, "create table", 0, 12)) {
        hasGeneratedSchema = hasGeneratedSchema || JdbcGate.isOnStack(SCHEMA_GENERATOR);
      }
    }
    Sql sql = (text == null ? prepared.get() : changeOf(text)).orElse(null);
    if (sql == null
        ? mayChange(method, text)
        : (sql.writes() || OTHER_WRITE.matcher(sql.bare()).find())) {
      onWrite.accept((sql != null && sql.inserts()) ? Table.nameOf(sql.table()) : "");
    }
  }

  /** Notes a write through an interface of the driver, whose connection is a field. */
  void onOwnInterface(Object receiver) throws SQLException {
    if (LibraryField.COPY_CONNECTION.of(receiver) instanceof Connection connection) {
      noteUse(connection);
    }
    onWrite.accept("");
  }

  private void noteSequence(String text) {
    hasUsedSequence = hasUsedSequence || Sql.of(text).usesSequence();
  }

  /** Returns the connection of a statement, or null if it is closed. */
  static @Nullable Object connectionOf(Statement statement) {
    try {
      return statement.getConnection();
    } catch (SQLException | RuntimeException e) {
      return null;
    }
  }

  private void noteUse(Connection connection) throws SQLException {
    if (Boolean.TRUE.equals(Hidden.reveal(() -> isInTransaction(connection)))
        && (transactions.contains(connection) || !isDriversOwnQuery())) {
      transactions.add(connection);
    }
  }

  static boolean isInTransaction(Connection connection) {
    try {
      return !connection.isClosed() && !connection.getAutoCommit();
    } catch (SQLException | RuntimeException e) {
      return false;
    }
  }

  /** A pool checks a connection with such queries, and a driver starts no transaction for them. */
  private static boolean isDriversOwnQuery() {
    return CallStack.walk(
        frames ->
            frames
                .limit(DRIVER_FRAMES)
                .anyMatch(
                    frame ->
                        Connection.class.isAssignableFrom(frame.getDeclaringClass())
                            && OWN_QUERIES.contains(frame.getMethodName())));
  }

  /** Returns true if the driver knows that a connection has no transaction on the server. */
  static boolean isIdle(Connection connection) {
    try {
      // Only the driver of PostgreSQL shows this.
      Object driver = connection.unwrap(Connection.class);
      return Reflective.declared(driver.getClass(), "getTransactionState", 0) != null
          && String.valueOf(Reflective.call(driver, "getTransactionState")).equals("IDLE");
    } catch (SQLException | RuntimeException | AbstractMethodError e) {
      return false;
    }
  }
}
