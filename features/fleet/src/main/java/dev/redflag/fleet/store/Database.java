package dev.redflag.fleet.store;

import dev.redflag.fleet.StoreAddress;
import dev.redflag.fleet.StoreException;
import dev.redflag.text.Throwables;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The database of a store: opens and migrates it, runs transactions, and explains failures. */
@NullMarked
final class Database implements AutoCloseable {
  private static final String MIGRATIONS = "classpath:dev/redflag/fleet/migrations";

  /** How often a migration requests the lock that another one holds, at one-second intervals. */
  private static final int LOCK_RETRIES = 10;

  /** The most attempts at a transaction or migration that conflicts with others. */
  private static final int MAX_ATTEMPTS = 8;

  /** A conflict that has lasted this long is likely to continue. */
  private static final long RETRY_NANOS = 15_000_000_000L;

  /** The body of a transaction, which may be run several times. */
  interface Query<T> {
    T run(Tables tables) throws SQLException;
  }

  /** The body of a transaction without a result, which may be run several times. */
  interface Update {
    void run(Tables tables) throws SQLException;
  }

  private final StoreAddress address;
  private final Connections connections;

  private Database(StoreAddress address, Connections connections) {
    this.address = address;
    this.connections = connections;
  }

  /** Opens a database, and creates or upgrades its tables if necessary. */
  static Database open(StoreAddress address) throws StoreException {
    if (address.isFile()) {
      createDirectory(address);
    }
    Database database = connect(address, false);
    try {
      if (!database.hasCurrentSchema()) {
        database.migrate();
      }
      return database;
    } catch (StoreException | RuntimeException e) {
      database.close();
      throw e;
    }
  }

  /** Opens an existing database without writing to it. */
  static Database openToRead(StoreAddress address) throws StoreException {
    if (address.isFile() && !Files.exists(address.file())) {
      throw StoreException.wrongUse(
          "there is no store '" + address + "'; check its path, or create it with a run");
    }
    Database database = connect(address, true);
    try {
      if (!database.hasCurrentSchema()) {
        throw StoreException.wrongUse(
            "the store '"
                + address
                + "' has no tables of this version of Redflag; a run with --store creates them");
      }
      return database;
    } catch (StoreException | RuntimeException e) {
      database.close();
      throw e;
    }
  }

  private static void createDirectory(StoreAddress address) throws StoreException {
    try {
      Files.createDirectories(address.file().getParent());
    } catch (IOException e) {
      throw StoreException.wrongUse("cannot create the directory of the store '" + address + "'");
    }
  }

  private static Database connect(StoreAddress address, boolean readOnly) throws StoreException {
    if (address.isFile()) {
      rejectUnusable(address, ForeignFile.schemaOf(address.file()));
    }
    try {
      return new Database(address, Connections.open(address, readOnly));
    } catch (SQLException e) {
      throw explain(address, e);
    }
  }

  private boolean hasCurrentSchema() throws StoreException {
    try {
      Schema schema = connections.use(connection -> Schema.of(connection, address.isFile()));
      rejectUnusable(address, schema);
      return schema == Schema.CURRENT;
    } catch (SQLException e) {
      throw explain(e);
    }
  }

  private static void rejectUnusable(StoreAddress address, Schema schema) throws StoreException {
    if (schema == Schema.FOREIGN) {
      throw notAStore(address, null);
    }
    if (schema == Schema.NEWER) {
      throw StoreException.damaged(
          "the store '"
              + address
              + "' was written by a newer version of Redflag and was left unchanged; upgrade"
              + " Redflag",
          null);
    }
  }

  private void migrate() throws StoreException {
    long start = System.nanoTime();
    for (int attempt = 1; ; attempt++) {
      try {
        Flyway.configure()
            .loggers("slf4j")
            .dataSource(connections.source())
            .locations(MIGRATIONS)
            .initSql(address.isFile() ? null : ServerConnection.TIME_LIMITS)
            .lockRetryCount(LOCK_RETRIES)
            .load()
            .migrate();
        return;
      } catch (FlywayException e) {
        if (hasCurrentSchema()) {
          return; // Another JVM has migrated it.
        }
        StoreException failure = explain(e);
        if (failure.isDamaged() || !mayRetry(attempt, start)) {
          throw failure;
        }
      }
    }
  }

  /** Runs a transaction and returns its result. It is retried after a conflict. */
  <T> T query(Query<T> query) throws StoreException {
    long start = System.nanoTime();
    for (int attempt = 1; ; attempt++) {
      try {
        return connections.transact(c -> query.run(Tables.of(new Sql(c, !address.isFile()))));
      } catch (SQLException e) {
        if (!isConflict(e) || !mayRetry(attempt, start)) {
          throw explain(e);
        }
      }
    }
  }

  /** Runs a transaction without a result. It is retried after a conflict. */
  void update(Update update) throws StoreException {
    query(
        tables -> {
          update.run(tables);
          return true;
        });
  }

  private static boolean mayRetry(int attempts, long startNanos) {
    return attempts < MAX_ATTEMPTS && System.nanoTime() - startNanos <= RETRY_NANOS;
  }

  private static boolean isConflict(SQLException e) {
    String state = e.getSQLState();
    boolean conflict = state != null && (state.startsWith("40") || state.equals("23505"));
    return conflict || String.valueOf(e.getMessage()).contains("SQLITE_BUSY");
  }

  /** Converts a failure of this database into a message for the user. */
  StoreException explain(Exception failure) {
    return explain(address, failure);
  }

  private static StoreException explain(StoreAddress address, Exception failure) {
    Throwable root = Throwables.rootOf(failure);
    String message = String.valueOf(root.getMessage());
    if (message.contains("SQLITE_NOTADB") || message.contains("non-empty schema")) {
      return notAStore(address, failure);
    }
    if (message.contains("SQLITE_CORRUPT")) {
      return StoreException.damaged(
          "the store '" + address + "' is damaged; restore a backup, or move the file away",
          failure);
    }
    String reason = message.lines().findFirst().orElse("");
    return StoreException.away(
        "the store '" + address + "' is unavailable (" + reason + ")", failure);
  }

  private static StoreException notAStore(StoreAddress address, @Nullable Exception cause) {
    return StoreException.damaged(
        "'"
            + address
            + "' is not a Redflag store and was left unchanged; use another file or database",
        cause);
  }

  @Override
  public void close() {
    connections.close();
  }
}
