package dev.redflag.rows.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.redflag.analysis.finding.RowPattern;
import dev.redflag.testkit.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("databases")
@Tag("gate")
class PostgresRehearsalTest extends RehearsalContract {
  private PostgresServer server;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    server = PostgresServer.start(directory);
  }

  @AfterAll
  void stop() throws IOException {
    server.close();
  }

  @Override
  Connection connect() throws SQLException {
    return server.connect();
  }

  @Override
  String keyType() {
    return "serial";
  }

  @Override
  void refuseToWait(Connection connection) throws SQLException {
    write(connection, "set lock_timeout = 20");
  }

  @Override
  List<String> trigger() {
    return List.of(
        "create or replace function count_entry() returns trigger language plpgsql as"
            + " 'begin update total set n = n + 1; return new; end'",
        "create trigger counts after insert on entry for each row execute function count_entry()");
  }

  @Test
  void aRaceOnAReadOnlyConnectionIsOnlySuspected() throws SQLException {
    Rehearsal.Result result =
        rehearse(
            connection -> {
              connection.setReadOnly(true);
              like(connection);
            });
    assertThat(onlyRace(result, RowPattern.LOST_UPDATE, "club").doubt()).contains("read-only");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aConnectionOfTheTestKeepsItsStateAndNoLock(boolean hasTransaction) throws SQLException {
    try (Connection ofTest = connect();
        Connection other = connect()) {
      ofTest.setAutoCommit(false);
      gate.intercept(ofTest, "createStatement()Ljava/sql/Statement;", new Object[0]);
      if (hasTransaction) {
        read(ofTest, "select 1");
      }

      onlyRace(rehearse(RehearsalHarness::like), RowPattern.LOST_UPDATE, "club");

      assertThat(ProgramStatements.isIdle(ofTest)).isEqualTo(!hasTransaction);
      refuseToWait(other);
      write(other, "truncate club");
    }
  }

  @Test
  void aDeferredConstraintIsRespected() throws SQLException {
    setUp("alter table guest add unique (name) deferrable initially deferred");
    assertSilent(rehearse(c -> enrol(c, "name")));
  }

  @Test
  void anAdvisoryLockIsRespected() throws SQLException {
    assertWithoutCheck(
        rehearse(
            c -> {
              Dialect.firstRow(c, "select pg_advisory_xact_lock(1)");
              like(c);
            }));
  }

  @Test
  void aFailedStatementAbortsOnlyTheTransactionOfItsCall() throws SQLException {
    List<String> states = new CopyOnWriteArrayList<>();
    Rehearsal.Result result =
        rehearse(
            c -> {
              assertThat(catchThrowable(() -> read(c, "select missing from club"))).isNotNull();
              states.add(((SQLException) catchThrowable(() -> like(c))).getSQLState());
              c.rollback();
              like(c);
            });
    onlyRace(result, RowPattern.LOST_UPDATE, "club");
    assertThat(states).hasSize(8).containsOnly("25P02");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "%s returning likes",
        "with changed as (%s returning 1) select count(*) from changed"
      })
  void aVersionCheckWithAResultSetProvesNoRace(String form) throws SQLException {
    Operation spend =
        c -> {
          int version = read(c, "select version from club");
          Dialect.firstRow(
              c,
              form.formatted(
                  "update club set likes = likes + 1, version = version + 1 where version = "
                      + version));
        };

    assertThat(rehearseEach(spend).races()).allMatch(race -> race.doubt() != null);
  }

  @Test
  void aLockOfTheSessionMakesARaceSuspectedAndIsReleased() throws SQLException {
    try (Connection pooled = connect()) {
      DataSource pool = ServiceTrial.poolOf(pooled);
      Rehearsal.Result result =
          rehearseCall(
              () -> {
                try (Connection connection = open(pool)) {
                  Dialect.firstRow(connection, "select pg_advisory_lock(7)");
                  enrol(connection, "name");
                  return "returns";
                }
              });

      assertThat(onlyRace(result, RowPattern.EXTRA_ROW, "guest").doubt()).contains("session");
      assertThat(read(pooled, "select count(*) from pg_locks where locktype = 'advisory'"))
          .isZero();
    }
  }

  @Test
  void aLockInsideAFunctionOrAViewIsRespected() throws SQLException {
    setUp(
        "create or replace function locked_likes() returns int language sql as 'select likes from club for update'",
        "create or replace view locked_club as select locked_likes() as likes");
    for (String query : List.of("select * from locked_likes()", "select likes from locked_club")) {
      assertWithoutCheck(rehearse(c -> write(c, "update club set likes = 1 + " + read(c, query))));
    }
  }

  @Test
  void aCallThatWritesOnlyThroughAFunctionIsNamed() throws SQLException {
    setUp(
        "create or replace function add_like() returns int language sql as 'update club set likes = likes + 1 returning likes'");

    assertNamed(rehearse(c -> read(c, "select add_like()")), Rehearsal.Extent.PARTIAL, "add_like");
  }

  @Test
  void aLockingQueryThatFindsNoRowLocksNothing() throws SQLException {
    Operation join =
        c -> {
          if (Dialect.firstRow(c, "select id from guest for update").isEmpty()) {
            write(c, "insert into guest (name) values ('a')");
          }
        };

    assertThat(onlyRace(rehearse(join), RowPattern.EXTRA_ROW, "guest").doubt()).isNull();
  }

  @Test
  void eachCommitReleasesItsSavepoint() throws SQLException {
    List<Integer> locks = new CopyOnWriteArrayList<>();
    rehearseEach(
        c -> {
          for (int i = 0; i < 100; i++) {
            write(c, "insert into guest (seat) values (1)");
            assertThat(catchThrowable(() -> write(c, "insert into club (id) values (1)")))
                .isNotNull();
          }
          locks.add(read(c, "select count(*) from pg_locks where locktype = 'transactionid'"));
        });

    assertThat(locks).hasSize(2).allMatch(count -> count < 10);
  }

  @Test
  void aTableWithTooManyRowsStopsTheRehearsalBeforeItsFirstWrite() throws SQLException {
    setUp("insert into guest (seat) select generate_series(0, 100000)");

    assertNamed(
        rehearseCall(() -> "returns " + write(open(source), "delete from guest")),
        Rehearsal.Extent.STOPPED,
        "more than 100000 rows");
  }
}
