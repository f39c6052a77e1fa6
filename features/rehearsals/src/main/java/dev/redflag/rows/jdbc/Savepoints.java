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
  private final boolean canRelease;

  /** The latest comes first. */
  private final Deque<Savepoint> stack = new ArrayDeque<>();

  private final Set<Savepoint> unused = Collections.newSetFromMap(new IdentityHashMap<>());

  Savepoints(Connection connection, Dialect dialect) {
    this.connection = connection;
    // HSQLDB releases a savepoint at its rollback, and Oracle and SQL Server cannot release one.
    this.canRelease = dialect != Dialect.OTHER;
  }

  Savepoint set() throws SQLException {
    Savepoint savepoint = connection.setSavepoint();
    stack.push(savepoint);
    return savepoint;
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
    if (earliest != null && canRelease) {
      connection.releaseSavepoint(earliest);
    }
  }
}
