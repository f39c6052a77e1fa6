package dev.redflag.rows.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.redflag.analysis.finding.RowPattern;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqliteRehearsalTest extends RehearsalHarness {
  private String url;

  @BeforeAll
  void choose(@TempDir Path directory) {
    url = "jdbc:sqlite:" + directory.resolve("test.db") + "?synchronous=off";
  }

  @Override
  Connection connect() throws SQLException {
    return DriverManager.getConnection(url);
  }

  @Override
  String keyType() {
    return "integer";
  }

  @Override
  void refuseToWait(Connection connection) throws SQLException {
    Dialect.firstRow(connection, "pragma busy_timeout = 0");
  }

  @Override
  List<String> trigger() {
    return List.of(
        "create trigger counts after insert on entry begin update total set n = n + 1; end");
  }

  @Test
  void anUpdateIsLostOnlyWithAutoCommit() throws SQLException {
    assertThat(
            onlyRace(rehearseEach(RehearsalHarness::like), RowPattern.LOST_UPDATE, "club").doubt())
        .isNull();
    assertSilent(rehearse(RehearsalHarness::like));
  }

  @Test
  void anOpenResultSetMakesARaceSuspected() throws SQLException {
    Operation like =
        c -> {
          try (Statement query = c.createStatement();
              ResultSet row = query.executeQuery("select likes from club")) {
            row.next();
            write(c, "update club set likes = " + (row.getInt(1) + 1));
          }
        };

    assertThat(onlyRace(rehearseEach(like), RowPattern.LOST_UPDATE, "club").doubt())
        .contains("still open");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          create table login (name text unique)                      | insert or rollback into login values ('a')
          create table login (name text unique on conflict rollback) | insert into login values ('a')
          create table login (name text unique)                      | update or rollback login set name = 'a'
          create table login (name text)                             | delete from login
          """)
  void aStatementThatMayEndTheTransactionIsNotExecuted(String table, String text)
      throws SQLException {
    setUp("drop table if exists login", table, "insert into login values ('a'), ('b')");
    if (text.startsWith("delete")) {
      setUp("create trigger keeps before delete on login begin select raise(rollback, 'no'); end");
    }
    Operation register =
        c -> {
          if (catchThrowable(() -> write(c, text)) != null) {
            write(c, "insert into guest (name) values ('refused')");
          }
        };

    assertNamed(
        rehearseEach(register), Rehearsal.Extent.STOPPED, "roll back the whole transaction");
  }
}
