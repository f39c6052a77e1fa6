package dev.redflag.fleet.store;

import dev.redflag.fleet.StoreAddress;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.postgresql.ds.PGSimpleDataSource;

/** The one connection to a PostgreSQL server. It is made when it is needed. */
@NullMarked
final class ServerConnection implements Connections {
  /** How long to wait for a server that has no free connection. */
  private static final long FULL_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final long FIRST_BACKOFF_MILLIS = 100;
  private static final long LONGEST_BACKOFF_MILLIS = 4_000;
  private static final int CONNECT_SECONDS = 3;

  /** Covers a server or network that has stopped answering; longer than a statement may take. */
  private static final int SOCKET_SECONDS = 15;

  /** The server cancels a statement that waits, and frees the locks of a frozen launcher. */
  static final String TIME_LIMITS =
      "set statement_timeout = '10s'; set idle_in_transaction_session_timeout = '60s'";

  private static final String TOO_MANY_CONNECTIONS = "53300";

  private final PGSimpleDataSource source = new PGSimpleDataSource();
  private final boolean readOnly;

  /** Guarded by this. */
  private @Nullable Connection connection;

  ServerConnection(StoreAddress address, boolean readOnly) throws SQLException {
    this.readOnly = readOnly;
    if (!address.url().contains("connectTimeout=")) {
      source.setConnectTimeout(CONNECT_SECONDS);
    }
    if (!address.url().contains("socketTimeout=")) {
      source.setSocketTimeout(SOCKET_SECONDS);
    }
    try {
      source.setUrl(address.url());
    } catch (IllegalArgumentException e) {
      throw new SQLException("its URL is not valid");
    }
    if (address.user() != null) {
      source.setUser(address.user());
    }
    if (address.password() != null) {
      source.setPassword(address.password());
    }
  }

  /**
   * Connects. The delay between attempts is random and doubles, because the server starts a process
   * for each attempt, also for one that it rejects.
   */
  private Connection connect() throws SQLException {
    long deadline = System.nanoTime() + FULL_NANOS;
    for (long most = FIRST_BACKOFF_MILLIS; ; most = Math.min(2 * most, LONGEST_BACKOFF_MILLIS)) {
      try {
        return source.getConnection();
      } catch (SQLException e) {
        long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
        if (!TOO_MANY_CONNECTIONS.equals(e.getSQLState()) || left <= 0) {
          throw e;
        }
        sleep(Math.min(left, ThreadLocalRandom.current().nextLong(most / 2, most)));
      }
    }
  }

  private static void sleep(long millis) throws SQLException {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SQLException(e);
    }
  }

  @Override
  public synchronized <T> T use(Work<T> work) throws SQLException {
    try {
      if (connection == null) {
        connection = connect();
        connection.setReadOnly(readOnly);
        try (Statement statement = connection.createStatement()) {
          statement.execute(TIME_LIMITS);
        }
      }
      return work.with(connection);
    } catch (SQLException | RuntimeException e) {
      close(); // This rolls back.
      throw e;
    }
  }

  @Override
  public <T> T transact(Work<T> work) throws SQLException {
    return use(
        c -> {
          c.setAutoCommit(false);
          T result = work.with(c);
          c.commit();
          c.setAutoCommit(true);
          return result;
        });
  }

  @Override
  public DataSource source() {
    return source;
  }

  @Override
  public synchronized void close() {
    Connections.closeQuietly(connection);
    connection = null;
  }
}
