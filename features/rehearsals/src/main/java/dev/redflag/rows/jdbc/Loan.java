package dev.redflag.rows.jdbc;

import dev.redflag.text.Excerpt;
import dev.redflag.twins.shared.Hidden;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The real connections of one rehearsal, one per database. Safe for use by several threads. */
public final class Loan {
  /** A database, and the settings with which the program's connections to it start. */
  record Source(LentDatabase database, boolean autoCommit, int isolation) {}

  static final String LEAVES_LOCKS =
      "it starts a second transaction, which would wait for locks that the database keeps in the first after a rollback";

  private final DatabaseHosts hosts;
  private final List<Connection> ofTest;
  private final TestTransaction relation;
  private final BooleanSupplier isProgramIdle;

  private final Map<Object, Source> sources = new ConcurrentHashMap<>();
  private final List<LentDatabase> databases = new CopyOnWriteArrayList<>();
  private volatile @Nullable String stopReason;
  private volatile boolean isOver;

  /** Whether a task that a call has started was refused a statement. */
  volatile boolean hasRefusedTask;

  /** Whether another thread waits for the end of the rehearsal, to use the database. */
  volatile boolean hasHeldThread;

  /**
   * Whether it has not ended long after it was stopped, so that it must hold back no other
   * connection.
   */
  volatile boolean isStuck;

  volatile boolean hasUsedSequence;
  volatile boolean dependsOnCache;
  volatile boolean hasStaleCache;

  /**
   * Creates a loan without a connection.
   *
   * @param ofTest the connections on which the test has an open transaction, the preferred one
   *     first
   * @param isProgramIdle whether no thread has an open transaction
   */
  Loan(
      DatabaseHosts hosts,
      List<Connection> ofTest,
      TestTransaction relation,
      BooleanSupplier isProgramIdle) {
    this.hosts = hosts;
    this.ofTest = ofTest;
    this.relation = relation;
    this.isProgramIdle = isProgramIdle;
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
    LentDatabase.Origin origin =
        (isProgramIdle.getAsBoolean() || (known == null && ProgramStatements.isIdle(kept)))
            ? LentDatabase.Origin.IDLE
            : LentDatabase.Origin.BORROWED;
    return known == null ? add(kept, kept, origin) : known;
  }

  private synchronized Source add(Object key, Connection connection, LentDatabase.Origin origin)
      throws SQLException {
    check();
    String host = hosts.refusedHostOf(String.valueOf(connection.getMetaData().getURL()));
    if (DatabaseHosts.UNKNOWN.equals(host)) {
      throw stop(
          "the database's URL does not show its host, and the option allowed-hosts does not name "
              + Excerpt.quoted(DatabaseHosts.UNKNOWN));
    } else if (host != null) {
      throw stop(
          "the database's host "
              + Excerpt.quoted(host)
              + " is not named in the option allowed-hosts");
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
    Connection withTestData = null;
    for (Connection candidate : ofTest) {
      if (withTestData == null && LentDatabase.addressOf(candidate).equals(address)) {
        withTestData = candidate;
      }
    }
    if (withTestData != null
        && relation != TestTransaction.JOINED
        && Dialect.of(withTestData).keepsLocks()) {
      if (relation == TestTransaction.PARTLY_JOINED) {
        throw stop(LEAVES_LOCKS);
      }
      withTestData = null; // The real call would wait for the locks that a rehearsal left there.
    }
    LentDatabase lent =
        withTestData == null
            ? new LentDatabase(connection, address, origin)
            : new LentDatabase(withTestData, address, LentDatabase.Origin.BORROWED);
    databases.add(lent);
    try {
      lent.begin();
    } catch (SQLException e) {
      throw stop("the database refused a savepoint");
    }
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
  public SQLException stop(String reason) {
    if (stopReason == null) {
      stopReason = reason;
    }
    return new SQLException("Redflag has stopped this rehearsal, because " + stopReason);
  }

  /** Runs the rehearsal's own queries. Their failure stops it, and never reaches the program. */
  <T> T inspect(LentDatabase database, SqlSupplier<T> queries) throws SQLException {
    check();
    try {
      return Objects.requireNonNull(Hidden.call(() -> database.inspect(queries)));
    } catch (TableImage.TooLarge e) {
      throw stop(String.valueOf(e.getMessage()));
    } catch (SQLException e) {
      throw stop(
          "the database refused to show a table that it uses (SQLSTATE " + e.getSQLState() + ")");
    }
  }

  /** Returns why a call has waited too long outside a statement, as a clause. */
  String reasonForWait() {
    if (hasRefusedTask) {
      return "a call kept waiting after its task was refused a statement";
    }
    return hasHeldThread
        ? "a call kept waiting while another thread's use of the database was held back"
        : CallSchedule.TOO_LONG;
  }

  /** Returns why the rehearsal was stopped, as a clause, or null if it was not. */
  public @Nullable String stopReason() {
    return stopReason;
  }

  /** Returns true if a call has taken rows from memory that an earlier execution had read. */
  public boolean dependsOnCache() {
    return dependsOnCache;
  }

  /** Returns true if an eviction has failed, so that a cache may keep a rehearsed value. */
  public boolean hasStaleCache() {
    return hasStaleCache;
  }

  /** Throws if the rehearsal was stopped or has ended. */
  void check() throws SQLException {
    if (stopReason != null || isOver) {
      throw stop("it has ended");
    }
  }

  /** Returns what shows that the rehearsal may not have been undone, as a clause, or null. */
  public @Nullable String damage() {
    return databases.stream()
        .map(LentDatabase::damage)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  boolean isOver() {
    return isOver;
  }

  /** Undoes all writes so far, and returns true if the image of a table had to be corrected. */
  boolean rollBack() throws SQLException {
    boolean isCorrected = false;
    for (LentDatabase database : databases) {
      database.rollBack();
      isCorrected |= inspect(database, database.tables::correctImages);
    }
    return isCorrected;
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
    String damage = damage();
    if (damage != null) {
      stopReason = damage;
    }
  }
}
