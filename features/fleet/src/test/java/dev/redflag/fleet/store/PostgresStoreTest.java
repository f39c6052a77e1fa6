package dev.redflag.fleet.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.redflag.fleet.Assignment;
import dev.redflag.fleet.FleetStatus;
import dev.redflag.fleet.RunReport.Kind;
import dev.redflag.fleet.StoreAddress;
import dev.redflag.fleet.StoreException;
import dev.redflag.testkit.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The store in PostgreSQL, which is started for it: {@code mvn -P postgresql test}. */
@Tag("postgresql")
class PostgresStoreTest extends StoreContract {
  private static final Map<String, String> USER = Map.of(StoreAddress.USER, PostgresServer.USER);

  private static PostgresServer server;

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    server = PostgresServer.start(data);
  }

  @AfterAll
  static void stop() throws IOException {
    server.close();
  }

  @BeforeEach
  void empty() throws SQLException {
    execute("drop schema public cascade", "create schema public");
  }

  private static void execute(String... statements) throws SQLException {
    try (Connection connection = server.connect();
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  private static String url() {
    return server.url();
  }

  @Override
  Store open() throws StoreException {
    return Store.open(StoreAddress.of(url(), USER::get));
  }

  @Test
  void aUserWhoMayOnlyReadReads() throws Exception {
    try (Store store = open()) {
      store.addStaticPairs(ONE, pairs(WRITE, READ), Map.of(), 1);
    }
    execute(
        "drop role if exists looker",
        "create role looker login",
        "grant usage on schema public to looker",
        "grant select on all tables in schema public to looker");
    StoreAddress address = StoreAddress.of(url(), Map.of(StoreAddress.USER, "looker")::get);
    try (Store store = Store.openToRead(address)) {
      assertThat(store.status()).hasSize(1);
    }
    try (Store store = Store.open(address)) {
      assertThatThrownBy(() -> store.assign(ONE, 2)).isInstanceOf(StoreException.class);
    }
    execute("drop owned by looker", "drop role looker");
  }

  @Test
  void aServerThatIsFullIsWaitedFor() throws Exception {
    List<Connection> all = new ArrayList<>();
    CompletableFuture<Assignment> asked;
    try (Store store = open()) {
      store.addStaticPairs(ONE, pairs(WRITE), Map.of(), 1);
    }
    try {
      while (true) {
        all.add(server.connect());
      }
    } catch (SQLException full) {
      asked =
          CompletableFuture.supplyAsync(
              () -> {
                try (Store store = open()) {
                  return store.assign(ONE, 2);
                } catch (StoreException e) {
                  throw new CompletionException(e);
                }
              });
    } finally {
      for (Connection one : all) {
        one.close();
      }
    }
    assertThat(all).hasSizeGreaterThan(10);
    assertThat(asked.join()).isInstanceOf(Assignment.Observe.class);
  }

  @Test
  void aKilledServerLosesNothingAndReportsWait(@TempDir Path folder) throws Exception {
    try (PostgresServer other = PostgresServer.start(folder)) {
      StoreAddress address = StoreAddress.of(other.url(), USER::get);
      try (Store store = Store.open(address)) {
        store.addStaticPairs(ONE, pairs(WRITE, READ), Map.of(), 1);
        assertThat(store.report(saw(store.assign(ONE, 2).run(), ONE, WRITE, READ))).isTrue();
      }
      other.kill();
      Fleet fleet = new Fleet(address, "shop", folder.resolve("spool"));
      fleet.tell(saw("late", ONE, TAKE));
      assertThat(fleet.trouble()).contains("is unavailable");

      other.startAnew();
      try (Store store = Store.open(address)) {
        FleetStatus status = store.status().get(0);
        assertThat(status.seen()).isEqualTo(2);
        assertThat(status.runs()).isEqualTo(1);
      }
      fleet.tell(report("other", ONE, Kind.IDLE));
      try (Store store = Store.open(address)) {
        assertThat(store.status().get(0).runs()).isEqualTo(3);
      }
    }
  }

  @Test
  void aLockThatIsNeverReleasedEndsInAnError() throws Exception {
    try (Store store = open();
        Connection holder = server.connect();
        Statement statement = holder.createStatement()) {
      holder.setAutoCommit(false);
      statement.execute("lock table program_version");
      assertThatThrownBy(() -> store.assign(ONE, 2)).hasMessageContaining("statement timeout");
    }
  }

  @Test
  void connectionsHaveASocketTimeout() throws Exception {
    Connections connections = Connections.open(StoreAddress.of(url(), USER::get), false);
    try (connections) {
      int millis = connections.use(Connection::getNetworkTimeout);
      assertThat(millis).isEqualTo(15_000);
    }
  }

  @Test
  void aNewerOrForeignHistoryIsRefused() throws Exception {
    open().close();
    execute(
        "insert into flyway_schema_history values (5, '5', 'x', 'SQL', 'V5__x.sql', 0, '',"
            + " now(), 0, true)");
    assertThatThrownBy(this::open).hasMessageContaining("by a newer version of Redflag");
    execute("update flyway_schema_history set script = 'V1__orders.sql' where version = '1'");
    assertThatThrownBy(this::open).hasMessageContaining("is not a Redflag store");
  }
}
