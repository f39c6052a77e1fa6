package dev.redflag.rows.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.finding.RowPattern;
import dev.redflag.testkit.mariadb.MariaDbServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("databases")
@Tag("gate")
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

  @Override
  List<String> trigger() {
    return List.of(
        "create trigger counts after insert on entry for each row update total set n = n + 1");
  }

  @Test
  void aTableWithoutTransactionsIsNeverWritten() throws SQLException {
    setUp("alter table club engine = MyISAM");
    assertThat(rehearse(RehearsalContract::like).extent()).isEqualTo(Rehearsal.Extent.STOPPED);
    assertThat(loan.stopReason()).isEqualTo("the table club has no transactions");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "insert into guest (name) values ('a')",
        "update club join copies set copies.n = copies.n + 1",
        "update copies_view set n = 1"
      })
  void aTableWithoutTransactionsIsNotWrittenIndirectly(String text) throws SQLException {
    setUp(
        "create or replace table copies (n int) engine = MyISAM",
        "insert into copies values (0)",
        "create or replace view copies_view as select n from copies",
        "create trigger copying after insert on guest for each row insert into copies values (1)");

    assertNamed(
        rehearseEach(c -> c.createStatement().execute(text)),
        Rehearsal.Extent.STOPPED,
        "the table copies has no transactions");
    try (Connection other = connect()) {
      assertThat(read(other, "select sum(n) from copies")).isZero();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"SEPARATE", "PARTLY_JOINED"})
  void aCallWithItsOwnTransactionLeavesNoLockInThatOfTheTest(TestTransaction kind)
      throws SQLException {
    try (Connection test = connect();
        Connection own = connect()) {
      test.setAutoCommit(false);
      gate.intercept(test, "createStatement()Ljava/sql/Statement;", new Object[0]);
      write(test, "insert into guest (name) values ('of the test')");
      relation = kind;

      assertThat(rehearseEach(RehearsalContract::like).extent())
          .isEqualTo(
              kind == TestTransaction.SEPARATE
                  ? Rehearsal.Extent.COMPLETE
                  : Rehearsal.Extent.STOPPED);
      refuseToWait(own);
      like(own);
      test.rollback();
    }
  }

  @Test
  void anInsertLocksItsParentSoThatNoUpdateOfItIsLost() throws SQLException {
    setUp("alter table guest add foreign key (seat) references club (id)");
    Operation order =
        c -> {
          write(c, "insert into guest (seat) values (1)");
          like(c);
        };

    assertNamed(rehearse(order), Rehearsal.Extent.PARTIAL, "reads after a write");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"\"secret\"", "'say \\'secret\\' twice'", "0x736563726574", "'a' # secret\n"})
  void noFormOfAStringIsShownWithoutValues(String literal) throws SQLException {
    showsValues = false;
    Operation add =
        c -> {
          if (read(c, "select count(*) from guest") == 0) {
            write(c, "insert into guest (name) values (" + literal + ")");
          }
        };

    assertThat(onlyRace(rehearse(add), RowPattern.EXTRA_ROW, "guest").steps())
        .extracting(step -> step.sql().replace(" )", ")"))
        .containsOnly(
            "select count(*) from guest", "insert into guest (name) values (?)", "commit");
  }
}
