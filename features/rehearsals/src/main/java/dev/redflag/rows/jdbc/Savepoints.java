package dev.redflag.rows.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Set;

/**
 * The savepoints of a lent connection. Each costs the database memory until it is released, and a
 * release also destroys all later ones. Callers hold the monitor of the database.
 */
final class Savepoints {
  private final Connection connection;
  private final boolean isKnownDialect;

  /** Stands for a savepoint that the database has refused to nest. */
  private static final class Absent implements Savepoint {
    @Override
    public int getSavepointId() {
      return 0;
    }

    @Override
    public String getSavepointName() {
      return "";
    }
  }

  /** The latest comes first. */
  private final Deque<Savepoint> stack = new ArrayDeque<>();

  private final Set<Savepoint> unused = Collections.newSetFromMap(new IdentityHashMap<>());

  private boolean allowsOnlyOne;

  Savepoints(Connection connection, Dialect dialect) {
    this.connection = connection;
    this.isKnownDialect = dialect != Dialect.OTHER;
  }

  /**
   * Sets a savepoint. Some drivers, such as Derby's for the network, allow only one. Each further
   * one then does not {@linkplain #exists exist}, which matters only to a rollback.
   */
  Savepoint set() throws SQLException {
    try {
      Savepoint savepoint = connection.setSavepoint();
      stack.push(savepoint);
      return savepoint;
    } catch (SQLException e) {
      if (isKnownDialect || stack.isEmpty()) {
        throw e;
      }
      allowsOnlyOne = true;
      return new Absent();
    }
  }

  static boolean exists(Savepoint savepoint) {
    return !(savepoint instanceof Absent);
  }

  void rollBackTo(Savepoint savepoint) throws SQLException {
    connection.rollback(savepoint);
    while (stack.contains(savepoint) && !savepoint.equals(stack.peek())) {
      unused.remove(stack.pop());
    }
  }

  /** Releases a savepoint as soon as no later one is in use. */
  void release(Savepoint savepoint) throws SQLException {
    if (stack.contains(savepoint)) {
      unused.add(savepoint);
    }
    Savepoint earliest = null;
    while (unused.remove(stack.peek())) {
      earliest = stack.pop();
    }
    // HSQLDB releases a savepoint at its rollback, and Oracle and SQL Server cannot release one.
    // But the next rehearsal on this connection needs the only one.
    if (earliest != null && (isKnownDialect || allowsOnlyOne)) {
      connection.releaseSavepoint(earliest);
    }
  }
}
