package dev.redflag.rows.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.finding.RowPattern;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Rehearses operations on one database. The calls reach the gate as instrumented code would. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class RehearsalHarness {
  private static final String CONNECT = "getConnection()Ljava/sql/Connection;";

  interface Operation {
    void run(Connection connection) throws Exception;
  }

  JdbcGate gate;
  Loan loan;
  TestTransaction relation = TestTransaction.JOINED;
  boolean showsValues = true;
  final DataSource source =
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
            },
            table -> {});
    relation = TestTransaction.JOINED;
    showsValues = true;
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
    Rehearsal.Result result =
        rehearseCall(
            () -> {
              try (Connection connection = open(source)) {
                operation.run(connection);
                return "returns";
              }
            });
    assertThat(loan.damage()).isNull();

    try (Connection other = connect()) {
      assertThat(read(other, "select count(*) from guest")).isZero();
      assertThat(read(other, "select likes + version from club")).isZero();
    }
    return result;
  }

  /** Returns the connection that a rehearsed call gets from a data source. */
  Connection open(DataSource from) throws SQLException {
    return (Connection) gate.intercept(from, CONNECT, new Object[0]);
  }

  /** Rehearses a call, which returns the text of its outcome. */
  Rehearsal.Result rehearseCall(Callable<String> call) {
    loan = gate.begin(relation);
    try {
      return Rehearsal.run(loan, subjectOf(call));
    } finally {
      gate.end(loan);
    }
  }

  private Execution.Subject subjectOf(Callable<String> call) {

    return new Execution.Subject() {
      @Override
      public Supplier<CallOutcome> newCall() {
        return () -> {
          try {
            return new CallOutcome(true, call.call());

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
        return showsValues;
      }

      @Override
      public boolean hasTimeLimits() {
        return true;
      }
    };
  }

  Race onlyRace(Rehearsal.Result result, RowPattern pattern, String table) {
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

  void assertWithoutCheck(Rehearsal.Result result) {
    assertThat(loan.stopReason()).isNull();
    assertNamed(result, Rehearsal.Extent.WITHOUT_CHECK, "reads nothing before it writes or locks");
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

  /** Makes a statement fail that would have to wait for a lock. */
  abstract void refuseToWait(Connection connection) throws SQLException;

  /** Returns the statements that make each insert into {@code entry} update {@code total}. */
  abstract List<String> trigger();

  /** Asserts that a rehearsal has found nothing, and has named the method with a reason. */
  void assertNamed(Rehearsal.Result result, Rehearsal.Extent extent, String reason) {
    assertThat(result.races()).isEmpty();
    assertThat(result.extent()).isEqualTo(extent);
    assertThat(result.reason()).contains(reason);
  }

  /** Loads a row in one transaction, and stores it in another one that reloads it, like a merge. */
  private static Operation merge(int level, String update) {
    return c -> {
      c.setTransactionIsolation(level);
      c.setAutoCommit(false);
      int likes = read(c, "select likes from club");
      c.commit();
      int version = read(c, "select version from club");
      if (write(c, update.formatted(likes, version)) == 0) {
        c.rollback();
        throw new IllegalStateException("changed by another call");
      }
      c.commit();
    };
  }

  @Test
  void aStrictTransactionThatReloadsARowStillLosesTheUpdateOfAnEarlierQuery() throws SQLException {
    Operation merge = merge(Connection.TRANSACTION_SERIALIZABLE, "update club set likes = %d + 1");
    assertThat(onlyRace(rehearseEach(merge), RowPattern.LOST_UPDATE, "club").doubt()).isNull();
  }

  @Test
  void aCheckOfAReloadedVersionStillLosesTheUpdateOfAnEarlierQuery() throws SQLException {
    Operation merge =
        merge(
            Connection.TRANSACTION_READ_COMMITTED,
            "update club set likes = %d + 1, version = version + 1 where version = %d");
    assertThat(onlyRace(rehearseEach(merge), RowPattern.LOST_UPDATE, "club").doubt()).isNull();
  }

  @Test
  void aMergeThatChecksTheLoadedValueIsSilent() throws SQLException {
    assertSilent(
        rehearseEach(
            merge(
                Connection.TRANSACTION_SERIALIZABLE,
                "update club set likes = %1$d + 1 where likes = %1$d")));
  }

  /** The system property {@code redflag.services} sets the number of seeds. */
  @Test
  @Tag("full")
  @Tag("gate")
  void generatedServicesHaveOnlyRacesThatTwoConnectionsCanProduce() throws Exception {
    int seeds = Integer.getInteger("redflag.services", 40);
    int proved = 0;
    for (int seed = 0; seed < seeds; seed++) {
      proved += new ServiceTrial(this, GeneratedService.of(seed)).run();
    }
    assertThat(proved).as("proved races").isGreaterThanOrEqualTo(seeds / 30);
  }
}
