package dev.redflag.agent.mode.rows.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.mariadb.MariaDbServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("databases")
class MariaDbRehearsalTest extends RehearsalContract {
  private MariaDbServer server;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    server = MariaDbServer.start(directory);
  }

  @AfterAll
  void stop() {
    server.close();
  }

  @Override
  Connection connect() throws SQLException {
    return DriverManager.getConnection(server.url(), MariaDbServer.USER, "");
  }

  @Override
  String keyType() {
    return "int auto_increment";
  }

  @Override
  void refuseToWait(Connection connection) throws SQLException {
    write(connection, "set innodb_lock_wait_timeout = 0");
  }

  @Test
  void aTableWithoutTransactionsIsNeverWritten() throws SQLException {
    setUp("alter table club engine = MyISAM");
    assertThat(rehearse(RehearsalContract::like).extent()).isEqualTo(Rehearsal.Extent.STOPPED);
    assertThat(loan.stopReason()).isEqualTo("the table club has no transactions");
  }
}
