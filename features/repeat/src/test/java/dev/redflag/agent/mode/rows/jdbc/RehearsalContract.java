package dev.redflag.agent.mode.rows.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.rows.RowPattern;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What a rehearsal must do on every database. The calls reach the gate as instrumented code would.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class RehearsalContract {
  private static final String CONNECT = "getConnection()Ljava/sql/Connection;";

  interface Operation {
    void run(Connection connection) throws Exception;
  }

  JdbcGate gate;
  Loan loan;
  private final DataSource source =
      (DataSource)
          DriverObject.proxy(
              DataSource.class,
              (proxy, method, arguments) ->
                  method.getName().equals("getConnection")
                      ? connect()
                      : DriverObject.answerAboutProxy(proxy, method.getName(), arguments));

  abstract Connection connect() throws SQLException;

  /** Returns the type of a key that the database generates. */
  abstract String keyType();

  @BeforeEach
  void createTables() throws SQLException {
    gate =
        new JdbcGate(
            new DatabaseHosts(List.of()),
            new JdbcGate.Rehearsers() {
              @Override
              public boolean includeCurrentThread() {
                return false;
              }

              @Override
              public <T> T outside(Callable<T> work) throws Exception {
                return work.call();
              }
            });
    setUp(
        "drop table if exists guest",
        "drop table if exists club",
        "create table guest (id "
            + keyType()
            + " primary key, name varchar(50), badge varchar(9) unique, seat int)",
        "create table club (id int primary key, likes int, version int, token varchar(50), changed timestamp null)",
        "insert into club values (1, 0, 0, '', null)");
  }

  void setUp(String... statements) throws SQLException {
    try (Connection connection = connect()) {
      for (String statement : statements) {
        write(connection, statement);
      }
    }
  }

  static int write(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.executeUpdate(sql);
    }
  }

  static int read(Connection connection, String query) throws SQLException {
    return Integer.parseInt(Dialect.firstRow(connection, query).get(0));
  }

  /** Rehearses an operation in one transaction. */
  Rehearsal.Result rehearse(Operation operation) throws SQLException {
    return rehearseEach(
        connection -> {
          connection.setAutoCommit(false);
          operation.run(connection);
          connection.commit();
        });
  }

  /** Rehearses an operation that starts with auto-commit, and checks that nothing was committed. */
  Rehearsal.Result rehearseEach(Operation operation) throws SQLException {
    loan = gate.begin();
    Rehearsal.Result result;
    try {
      result = Rehearsal.run(loan, subjectOf(operation));
    } finally {
      gate.end(loan);
    }
    try (Connection other = connect()) {
      assertThat(read(other, "select count(*) from guest")).isZero();
      assertThat(read(other, "select likes + version from club")).isZero();
    }
    return result;
  }

  private Execution.Subject subjectOf(Operation operation) {
    return new Execution.Subject() {
      @Override
      public Supplier<CallOutcome> newCall() {
        return () -> {
          try (Connection connection =
              (Connection) gate.intercept(source, CONNECT, new Object[0])) {
            operation.run(connection);
            return new CallOutcome(true, "returns");
          } catch (Exception e) {
            return CallOutcome.of(e);
          }
        };
      }

      @Override
      public String location() {
        return "a.B.m(B.java:1)";
      }

      @Override
      public boolean showsValues() {
        return true;
      }

      @Override
      public boolean hasTimeLimits() {
        return true;
      }
    };
  }

  Rehearsal.Race onlyRace(Rehearsal.Result result, RowPattern pattern, String table) {
    assertThat(loan.stopReason()).isNull();
    assertThat(result.races())
        .extracting(race -> race.pattern() + " " + race.table())
        .containsExactly(pattern + " " + table);
    return result.races().get(0);
  }

  void assertSilent(Rehearsal.Result result) {
    assertThat(loan.stopReason()).isNull();
    assertThat(result.extent()).isEqualTo(Rehearsal.Extent.COMPLETE);
    assertThat(result.races()).isEmpty();
  }

  static void enrol(Connection connection, String column) throws SQLException {
    if (read(connection, "select count(*) from guest") > 0) {
      throw new IllegalStateException("enrolled already");
    }
    write(connection, "insert into guest (" + column + ") values ('a')");
  }

  static void like(Connection connection) throws SQLException {
    write(
        connection, "update club set likes = " + (read(connection, "select likes from club") + 1));
  }

  @Test
  void aCheckBeforeAnInsertLeavesAnExtraRow() throws SQLException {
    Rehearsal.Race race = onlyRace(rehearse(c -> enrol(c, "name")), RowPattern.EXTRA_ROW, "guest");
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
    assertSilent(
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
      assertSilent(rehearse(c -> write(c, "insert into guest (seat) values (1)")));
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

  /** Makes a statement fail that would have to wait for a lock. */
  void refuseToWait(Connection connection) throws SQLException {}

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
}
