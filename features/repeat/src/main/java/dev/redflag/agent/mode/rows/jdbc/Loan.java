package dev.redflag.agent.mode.rows.jdbc;

import dev.redflag.text.Excerpt;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** The real connections of one rehearsal, one per database. Safe for use by several threads. */
public final class Loan {
  /** A database, and the settings with which the program's connections to it start. */
  record Source(LentDatabase database, boolean autoCommit, int isolation) {}

  private final DatabaseHosts hosts;
  private final List<Connection> ofTest;
  private final Map<Object, Source> sources = new ConcurrentHashMap<>();
  private final List<LentDatabase> databases = new CopyOnWriteArrayList<>();
  private volatile @Nullable String stopReason;
  private volatile boolean isOver;

  /**
   * Creates a loan without a connection.
   *
   * @param ofTest the connections on which the test has an open transaction, the preferred one
   *     first
   */
  Loan(DatabaseHosts hosts, List<Connection> ofTest) {
    this.hosts = hosts;
    this.ofTest = ofTest;
  }

  /** Returns the source with this key, and opens a real connection at its first use. */
  Source open(Object key, SqlSupplier<Connection> opener) throws SQLException {
    check();
    Source known = sources.get(key);
    if (known != null) {
      return known;
    }
    Connection opened = opener.get();
    try {
      return add(key, opened, LentDatabase.Origin.OPENED);
    } finally {
      if (!uses(opened)) {
        opened.close();
      }
    }
  }

  /** Returns the source for a connection that the program has opened before the rehearsal. */
  Source borrow(Connection kept) throws SQLException {
    check();
    Source known = sources.get(kept);
    return known == null ? add(kept, kept, LentDatabase.Origin.BORROWED) : known;
  }

  private synchronized Source add(Object key, Connection connection, LentDatabase.Origin origin)
      throws SQLException {
    check();
    String host = hosts.refusedHostOf(String.valueOf(connection.getMetaData().getURL()));
    if (host != null) {
      throw stop(
          "the database's host " + Excerpt.quoted(host) + " is not named in the option row-hosts");
    } else if (!connection.getMetaData().supportsSavepoints()) {
      throw stop("the database has no savepoints");
    }
    boolean autoCommit = connection.getAutoCommit();
    int isolation = connection.getTransactionIsolation();
    Source source = new Source(databaseOf(connection, origin), autoCommit, isolation);
    sources.put(key, source);
    return source;
  }

  private LentDatabase databaseOf(Connection connection, LentDatabase.Origin origin)
      throws SQLException {
    String address = LentDatabase.addressOf(connection);
    for (LentDatabase database : databases) {
      if (database.address.equals(address)) {
        return database;
      }
    }
    LentDatabase lent = null;
    for (Connection withTestData : ofTest) {
      if (lent == null && LentDatabase.addressOf(withTestData).equals(address)) {
        lent = new LentDatabase(withTestData, address, LentDatabase.Origin.BORROWED);
      }
    }
    lent = lent == null ? new LentDatabase(connection, address, origin) : lent;
    databases.add(lent);
    return lent;
  }

  /** Returns true if rehearsed rows may be pending on a connection. */
  @SuppressWarnings("ReferenceEquality") // A pool's wrapper may equal its connection.
  boolean uses(Connection connection) {
    return databases.stream().anyMatch(database -> database.connection == connection);
  }

  /**
   * Stops the rehearsal, and returns the exception that ends the current statement.
   *
   * @param reason a clause; the first one is kept
   */
  SQLException stop(String reason) {
    if (stopReason == null) {
      stopReason = reason;
    }
    return new SQLException("Redflag has stopped this rehearsal, because " + stopReason);
  }

  /** Returns why the rehearsal was stopped, as a clause, or null if it was not. */
  public @Nullable String stopReason() {
    return stopReason;
  }

  /** Throws if the rehearsal was stopped or has ended. */
  void check() throws SQLException {
    if (stopReason != null || isOver) {
      throw stop("it has ended");
    }
  }

  boolean isOver() {
    return isOver;
  }

  /** Undoes all writes so far. */
  void rollBack() throws SQLException {
    for (LentDatabase database : databases) {
      database.rollBack();
    }
  }

  /** Undoes all writes, and returns the connections. Afterwards no statement can start. */
  synchronized void end() {
    isOver = true;
    for (LentDatabase database : databases) {
      try {
        database.giveBack();
      } catch (SQLException | RuntimeException e) {
        stop("its connection failed (" + e.getClass().getSimpleName() + ")");
      }
    }
  }
}
