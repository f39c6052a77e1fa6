package dev.redflag.agent.mode.rows.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.redflag.testkit.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("databases")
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

  @Test
  void aDeferredConstraintIsRespected() throws SQLException {
    setUp("alter table guest add unique (name) deferrable initially deferred");
    assertSilent(rehearse(c -> enrol(c, "name")));
  }

  @Test
  void anAdvisoryLockIsRespected() throws SQLException {
    assertSilent(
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
    assertSilent(result);
    assertThat(states).containsExactly("25P02", "25P02");
  }
}
