package dev.redflag.rows.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.redflag.analysis.finding.RowPattern;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a rehearsal must do on every database that lets several transactions write at once. */
abstract class RehearsalContract extends RehearsalHarness {
  @Test
  void aCheckBeforeAnInsertLeavesAnExtraRow() throws SQLException {
    Race race = onlyRace(rehearse(c -> enrol(c, "name")), RowPattern.EXTRA_ROW, "guest");
    assertThat(race.doubt()).isNull();
    assertThat(race.difference())
        .isEqualTo(
            "The table had 0 rows. Two calls in turn leave 1, and the overlapping calls leave 2."
                + " In turn, the second call throws IllegalStateException.");
    assertThat(race.steps())
        .extracting(step -> step.call() + " " + step.sql().substring(0, 6))
        .containsExactly("1 select", "2 select", "2 insert", "2 commit", "1 insert", "1 commit");
  }

  @Test
  void anIncrementInTheProgramIsLostWithAutoCommit() throws SQLException {
    assertThat(
            onlyRace(rehearseEach(RehearsalContract::like), RowPattern.LOST_UPDATE, "club")
                .difference())
        .isEqualTo(
            "The column likes was 0. Two calls in turn leave 2, and the overlapping calls leave 1.");
  }

  @Test
  void aCheckedUpdateIsRepeated() throws SQLException {
    Operation refund =
        c -> {
          if (read(c, "select version from club") == 0) {
            write(c, "update club set version = 1, likes = likes + 5");
          }
        };
    onlyRace(rehearseEach(refund), RowPattern.REPEATED_UPDATE, "club");
  }

  @Test
  void aNumberFromTheMaximumIsGivenTwiceAlsoInABatch() throws SQLException {
    Operation seat =
        c -> {
          int last = read(c, "select coalesce(max(seat), 0) from guest");
          try (PreparedStatement insert =
              c.prepareStatement(
                  "insert into guest (seat) values (?)", Statement.RETURN_GENERATED_KEYS)) {
            for (int i = 1; i <= 2; i++) {
              insert.setInt(1, last + i);
              insert.addBatch();
            }
            insert.executeBatch();
            assertThat(insert.getGeneratedKeys().next()).isTrue();
          }
        };
    assertThat(onlyRace(rehearse(seat), RowPattern.DUPLICATE_VALUE, "guest").doubt()).isNull();
  }

  @Test
  void twoSuccessesWithTheSameDataAreSuspected() throws SQLException {
    Operation close =
        c -> {
          if (read(c, "select version from club") > 0) {
            throw new IllegalStateException("closed already");
          }
          write(c, "update club set version = 1");
        };
    assertThat(onlyRace(rehearseEach(close), RowPattern.BOTH_SUCCEED, "club").doubt()).isNotNull();
  }

  @Test
  void aUniqueConstraintIsRespected() throws SQLException {
    assertSilent(rehearse(c -> enrol(c, "badge")));
  }

  @Test
  void aVersionCheckIsRespectedEvenIfTheCallIgnoresItsResult() throws SQLException {
    assertSilent(
        rehearse(
            c -> {
              int version = read(c, "select version from club");
              write(
                  c,
                  "update club set likes = likes + 1, version = version + 1 where version = "
                      + version);
            }));
  }

  @Test
  void aRowLockIsRespected() throws SQLException {
    assertWithoutCheck(
        rehearse(
            c ->
                write(
                    c,
                    "update club set likes = 1 + "
                        + read(c, "select likes from club for update"))));
  }

  @Test
  void aLockOfTheProgramAroundTheTransactionIsRespected() throws SQLException {
    Object lock = new Object();
    assertSilent(
        rehearseEach(
            c -> {
              synchronized (lock) {
                c.setAutoCommit(false);
                enrol(c, "name");
                c.commit();
              }
            }));
  }

  @Test
  void aLockThatIsReleasedBetweenTheWriteAndTheCommitDoesNotHelp() throws SQLException {
    Object lock = new Object();
    Operation locked =
        c -> {
          synchronized (lock) {
            enrol(c, "name");
          }
        };
    assertThat(onlyRace(rehearse(locked), RowPattern.EXTRA_ROW, "guest").isBeforeCommit()).isTrue();
  }

  @Test
  void clocksRandomValuesAndKeysCauseNoRace() throws SQLException {
    assertSilent(
        rehearse(
            c -> {
              read(c, "select likes from club");
              write(c, "insert into guest (name) values ('" + UUID.randomUUID() + "')");
              write(
                  c,
                  "update club set changed = current_timestamp, token = '"
                      + System.nanoTime()
                      + "'");
              write(c, "update club set version = (select max(id) from guest)");
            }));
  }

  @Test
  void whatTheProgramRemembersCausesNoRace() throws SQLException {
    Set<String> seen = ConcurrentHashMap.newKeySet();
    assertSilent(
        rehearse(
            c -> {
              read(c, "select likes from club");
              if (seen.add("call " + Math.min(seen.size(), 2))) {
                write(c, "insert into guest (name) values ('a')");
              }
            }));
  }

  @Test
  void aLaterTransactionOfTheCallIsOverlappedToo() throws SQLException {
    Operation logFirst =
        c -> {
          write(c, "insert into guest (name) values ('log')");
          like(c);
        };
    onlyRace(rehearseEach(logFirst), RowPattern.LOST_UPDATE, "club");
  }

  @Test
  void aVersionCheckDoesNotHideTheRaceOfALaterTransaction() throws SQLException {
    Operation opensFirst =
        c -> {
          if (read(c, "select version from club") == 0
              && write(c, "update club set version = 1 where version = 0") == 0) {
            throw new IllegalStateException("opened by another call");
          }
          enrol(c, "name");
        };
    assertThat(onlyRace(rehearseEach(opensFirst), RowPattern.EXTRA_ROW, "guest").doubt()).isNull();
  }

  @Test
  void aConstraintDoesNotHideTheRaceOfALaterTransaction() throws SQLException {
    Operation registersFirst =
        c -> {
          if (read(c, "select count(*) from guest") == 0) {
            enrol(c, "badge");
          }
          like(c);
        };
    onlyRace(rehearseEach(registersFirst), RowPattern.LOST_UPDATE, "club");
  }

  @Test
  void aGuardThatAdmitsOneCallProtectsItsLaterStatements() throws SQLException {
    Operation likesOnce =
        c -> {
          enrol(c, "badge");
          like(c);
        };
    assertSilent(rehearseEach(likesOnce));
    assertSilent(rehearse(likesOnce));
  }

  @Test
  void aCallsOwnRollbackUndoesOnlyItsWrites() throws SQLException {
    Operation checksAfterwards =
        c -> {
          c.setAutoCommit(false);
          read(c, "select count(*) from club");
          write(c, "insert into guest (name) values ('a')");
          if (read(c, "select count(*) from guest") > 1) {
            c.rollback();
          }
          c.commit();
        };
    assertSilent(rehearseEach(checksAfterwards));
  }

  @Test
  void aStatementThatMayCommitStopsTheRehearsalBeforeItRuns() throws SQLException {
    Rehearsal.Result result =
        rehearse(
            c -> {
              like(c);
              write(c, "truncate table club");
            });
    assertThat(result.extent()).isEqualTo(Rehearsal.Extent.STOPPED);
    assertThat(loan.stopReason()).contains("TRUNCATE");
  }

  @Test
  void aTableThatCannotBeReadLeavesTheTransactionOfTheTestUsable() throws SQLException {
    try (Connection test = connect()) {
      test.setAutoCommit(false);
      gate.intercept(test, "createStatement()Ljava/sql/Statement;", new Object[0]);
      write(test, "insert into guest (name) values ('of the test')");
      Operation misspelled =
          c -> {
            like(c);
            write(c, "delete from absent");
          };

      assertNamed(rehearse(misspelled), Rehearsal.Extent.STOPPED, "refused to show a table");
      assertThat(read(test, "select count(*) from guest")).isEqualTo(1);
      assertThat(read(test, "select likes from club")).isZero();
      test.rollback();
    }
  }

  @Test
  void aCallThatDoesNotWriteRunsOnce() throws SQLException {
    AtomicInteger calls = new AtomicInteger();
    assertThat(rehearse(c -> calls.addAndGet(read(c, "select count(*) from club"))).extent())
        .isEqualTo(Rehearsal.Extent.READ_ONLY);
    assertThat(calls).hasValue(1);
  }

  @Test
  void theCallsSeeTheTransactionOfTheTestAndLeaveItAsItWas() throws SQLException {
    try (Connection test = connect()) {
      test.setAutoCommit(false);
      gate.intercept(test, "createStatement()Ljava/sql/Statement;", new Object[0]);
      write(test, "insert into guest (name, seat) values ('of the test', 3)");
      Operation move =
          c -> write(c, "update guest set seat = " + (read(c, "select seat from guest") + 1));
      onlyRace(rehearseEach(move), RowPattern.LOST_UPDATE, "guest");
      assertWithoutCheck(rehearse(c -> write(c, "insert into guest (seat) values (1)")));
      assertThat(read(test, "select sum(seat) from guest")).isEqualTo(3);
      test.rollback();
    }
  }

  /** The oracle: two real connections run the same statements in the same order. */
  @ParameterizedTest
  @ValueSource(
      ints = {
        Connection.TRANSACTION_READ_COMMITTED,
        Connection.TRANSACTION_REPEATABLE_READ,
        Connection.TRANSACTION_SERIALIZABLE
      })
  void eachIsolationLevelAllowsWhatItAllowsOnTwoConnections(int level) throws SQLException {
    for (String write :
        List.of("update club set likes = 1 + %d", "insert into guest (seat) values (%d)")) {
      String query =
          write.startsWith("update") ? "select likes from club" : "select count(*) from guest";
      Rehearsal.Result result =
          rehearse(
              c -> {
                c.setTransactionIsolation(level);
                write(c, write.formatted(read(c, query)));
              });
      boolean isAllowed = bothCommit(level, query, write.formatted(0));
      // A project that asks for SERIALIZABLE relies on it, although H2 does not provide it.
      assertThat(!result.races().isEmpty())
          .as(write)
          .isEqualTo(isAllowed && level != Connection.TRANSACTION_SERIALIZABLE);
      assertThat(
              isAllowed && level == Connection.TRANSACTION_SERIALIZABLE && providesSerializable())
          .isFalse();
      createTables();
    }
  }

  boolean providesSerializable() {
    return true;
  }

  private boolean bothCommit(int level, String query, String write) throws SQLException {
    try (Connection first = connect();
        Connection second = connect()) {
      for (Connection connection : List.of(first, second)) {
        refuseToWait(connection);
        connection.setTransactionIsolation(level);
        connection.setAutoCommit(false);
        read(connection, query);
      }
      try {
        for (Connection connection : List.of(second, first)) {
          write(connection, write);
          connection.commit();
        }
        return true;
      } catch (SQLException e) {
        return false;
      }
    }
  }

  @Test
  void aLostUpdateAfterAnInsertOfTheSameTransactionIsFound() throws SQLException {
    Operation order =
        c -> {
          write(c, "insert into guest (name) values ('sale')");
          like(c);
        };
    Race race = onlyRace(rehearse(order), RowPattern.LOST_UPDATE, "club");

    assertThat(race.doubt()).isNull();
    assertThat(race.steps())
        .extracting(step -> step.call() + " " + step.sql().substring(0, 6))
        .containsExactly(
            "1 insert",
            "1 select",
            "2 insert",
            "2 select",
            "2 update",
            "2 commit",
            "1 update",
            "1 commit");
  }

  @Test
  void aVersionCheckAfterAnInsertIsRespected() throws SQLException {
    assertSilent(
        rehearse(
            c -> {
              write(c, "insert into guest (name) values ('sale')");
              int version = read(c, "select version from club");
              if (write(c, "update club set version = version + 1 where version = " + version)
                  == 0) {
                throw new IllegalStateException("stale");
              }
            }));
  }

  @Test
  void anUpdateOfTheSameRowBeforeTheCheckKeepsTheSecondCallOut() throws SQLException {
    assertWithoutCheck(
        rehearse(
            c -> {
              write(c, "update club set token = '" + UUID.randomUUID() + "' where id = 1");
              like(c);
            }));
  }

  @Test
  void aCallThatReadsItsOwnNewRowsIsNamedAndNotCounted() throws SQLException {
    Operation recount =
        c -> {
          write(c, "insert into guest (name) values ('a')");
          write(c, "update club set likes = " + read(c, "select count(*) from guest"));
        };

    assertNamed(rehearse(recount), Rehearsal.Extent.PARTIAL, "reads after a write");
  }

  @Test
  void anUpdateThatFindsNoRowIsACheck() throws SQLException {
    Operation upsert =
        c -> {
          if (write(c, "update guest set seat = 1 where name = 'a'") == 0) {
            write(c, "insert into guest (name) values ('a')");
          }
        };

    assertThat(onlyRace(rehearseEach(upsert), RowPattern.EXTRA_ROW, "guest").doubt()).isNull();
  }

  @Test
  void aLossInOneOfTwoChangedRowsIsFound() throws SQLException {
    setUp("insert into club values (2, 0, 0, '', null)");
    Operation transfer =
        c -> {
          int balance = read(c, "select likes from club where id = 1");
          write(c, "update club set likes = " + (balance - 10) + " where id = 1");
          write(c, "update club set likes = likes + 10 where id = 2");
        };

    assertThat(onlyRace(rehearseEach(transfer), RowPattern.LOST_UPDATE, "club").doubt()).isNull();
  }

  @Test
  void aLostUpdateOfADateIsFound() throws SQLException {
    setUp("update club set changed = '2030-01-01 00:00:00'");
    Operation renew =
        c -> {
          String day = Dialect.firstRow(c, "select changed from club").get(0).substring(0, 10);
          write(
              c, "update club set changed = '" + LocalDate.parse(day).plusDays(30) + " 00:00:00'");
        };

    assertThat(onlyRace(rehearseEach(renew), RowPattern.LOST_UPDATE, "club").doubt()).isNull();
  }

  @Test
  void anErrorThatOccursInEveryOrderHidesNoRace() throws SQLException {
    Operation hit =
        c -> {
          assertThat(catchThrowable(() -> write(c, "insert into club (id) values (1)")))
              .isNotNull();
          like(c);
        };

    assertThat(onlyRace(rehearseEach(hit), RowPattern.LOST_UPDATE, "club").doubt()).isNull();
  }

  @Test
  void aCallThatIsRefusedWhileTheOtherRunsCausesNoRace() throws SQLException {
    for (String ofRefused : List.of("select 1", "update club set version = version + 1")) {
      ReentrantLock lock = new ReentrantLock();
      assertSilent(
          rehearseEach(
              c -> {
                if (!lock.tryLock()) {
                  try (Statement statement = c.createStatement()) {
                    statement.execute(ofRefused);
                  }
                  return;
                }
                try {
                  like(c);
                } finally {
                  lock.unlock();
                }
              }));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 5, 6})
  void valuesThatRotateInMemoryProveNoRace(int period) throws SQLException {
    AtomicInteger turn = new AtomicInteger();
    Operation assign =
        c -> {
          read(c, "select likes from club");
          write(c, "update club set likes = " + (1 + turn.getAndIncrement() % period));
        };

    assertThat(rehearseEach(assign).races()).allMatch(race -> race.doubt() != null);
  }

  @Test
  void aConnectionThatIsFirstUsedInARehearsalKeepsItsSettings() throws SQLException {
    AtomicReference<Connection> kept = new AtomicReference<>();
    rehearseCall(
        () -> {
          synchronized (kept) {
            if (kept.get() == null) {
              kept.set(open(source));
              kept.get().setAutoCommit(false);
              kept.get().setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
            }
            like(kept.get());
            kept.get().rollback();
            return "returns";
          }
        });

    try (Connection connection = kept.get()) {
      assertThat(connection.getTransactionIsolation())
          .isEqualTo(Connection.TRANSACTION_SERIALIZABLE);
      like(connection);
      connection.rollback();
      assertThat(read(connection, "select likes from club")).isZero();
    }
  }

  @Test
  void aCallCannotReachTheDriversOwnObjects() throws SQLException {
    Class<?> ofDriver;
    try (Connection real = connect()) {
      ofDriver = real.getClass();
    }

    assertNamed(rehearseEach(c -> c.unwrap(ofDriver)), Rehearsal.Extent.STOPPED, "other than JDBC");
  }

  @Test
  void oneCheckWithSeveralEffectsIsOneRaceOnTheTableThatItReads() throws SQLException {
    Operation refund =
        c -> {
          if (read(c, "select version from club") == 0) {
            write(c, "insert into guest (name) values ('refund')");
            write(c, "update club set version = 1, likes = likes + 5");
          }
        };
    Race race = onlyRace(rehearseEach(refund), RowPattern.REPEATED_UPDATE, "club");

    assertThat(race.cause().otherTables()).containsExactly("guest");
    assertThat(race.cause().idTable()).isEqualTo("guest");
    assertThat(race.cause().isUnread()).isFalse();
  }

  @Test
  void equalRowsAreProvedOnlyIfTheCheckLookedForTheirValue() throws SQLException {
    for (String condition : List.of("name = 'current'", "seat is null")) {
      Operation edit =
          c -> {
            boolean isFirst = read(c, "select count(*) from guest where " + condition) == 0;
            write(c, "insert into guest (name) values ('" + (isFirst ? "current" : "later") + "')");
          };

      assertThat(onlyRace(rehearse(edit), RowPattern.DUPLICATE_VALUE, "guest").doubt() == null)
          .isEqualTo(condition.startsWith("name"));
    }
  }

  @Test
  void aLongTraceKeepsTheCheckOfEachCall() throws SQLException {
    Operation payAll =
        c -> {
          if (read(c, "select version from club") == 0) {
            for (int i = 0; i < 30; i++) {
              write(c, "insert into guest (seat) values (" + i + ")");
            }
            write(c, "update club set version = 1");
            read(c, "select max(id) from guest");
          }
        };
    Race race = onlyRace(rehearseEach(payAll), RowPattern.EXTRA_ROW, "guest");

    assertThat(race.steps())
        .extracting(step -> step.call() + " " + step.sql().substring(0, 6))
        .containsExactly(
            "1 select",
            "2 select",
            "2 insert",
            "2 update",
            "2 select",
            "1 insert",
            "1 update",
            "1 select");
    assertThat(race.cause().isUnread()).isTrue();
    assertThat(race.cause().fix()).startsWith("make the update of club conditional");
  }

  @Test
  void ofSeveralJoinedTablesARaceNamesTheFirst() throws SQLException {
    Operation found =
        c -> {
          if (read(c, "select count(*) from guest left join club on club.id = guest.seat") == 0) {
            write(c, "insert into club (id, likes, version) select max(id) + 1, 0, 0 from club");
            write(c, "insert into guest (name) values ('a')");
          }
        };

    assertThat(onlyRace(rehearseEach(found), RowPattern.EXTRA_ROW, "guest").cause().otherTables())
        .containsExactly("club");
  }

  @Test
  void aRowLockDoesNotHelpWithAutoCommit() throws SQLException {
    Operation like =
        c ->
            write(c, "update club set likes = 1 + " + read(c, "select likes from club for update"));

    assertThat(onlyRace(rehearseEach(like), RowPattern.LOST_UPDATE, "club").doubt()).isNull();
  }

  @Test
  void aCheckThroughAViewIsFoundWhateverItsColumnsAreCalled() throws SQLException {
    setUp("create view shares as select likes as share, version as is_locked from club");
    try {
      Operation like =
          c -> write(c, "update club set likes = 1 + " + read(c, "select share from shares"));

      assertThat(onlyRace(rehearse(like), RowPattern.LOST_UPDATE, "club").doubt()).isNull();
    } finally {
      setUp("drop view shares");
    }
  }

  @Test
  void aTableThatACascadeChangesBeforeItsFirstWriteIsComparedWithItsOldRows() throws SQLException {
    setUp(
        "insert into club values (2, 0, 0, '', null)",
        "alter table guest add foreign key (seat) references club (id) on delete cascade",
        "insert into guest (seat) values (2)");
    Rehearsal.Result result =
        rehearseCall(
            () -> {
              try (Connection c = open(source)) {
                write(c, "delete from club where id = 2");
                enrol(c, "name");
                return "returns";
              }
            });

    assertThat(onlyRace(result, RowPattern.EXTRA_ROW, "guest").difference())
        .startsWith("The table had 1 row.");
  }
}
