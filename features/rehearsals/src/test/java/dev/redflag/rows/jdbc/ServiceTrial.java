package dev.redflag.rows.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;

/** Compares the rehearsal of a generated service with two real connections. */
record ServiceTrial(RehearsalHarness database, GeneratedService service) {
  /** The outcomes of two calls, and the rows that they have left, by table. */
  private record Run(List<String> outcomes, Map<String, List<String>> tables) {}

  /** Returns a pool that hands out one connection again and again. */
  static DataSource poolOf(Connection real) {
    Object lent =
        DriverObject.proxy(
            Connection.class,
            (proxy, method, arguments) ->
                method.getName().equals("close")
                    ? null
                    : DriverCall.invoke(real, method, arguments));
    return (DataSource)
        DriverObject.proxy(
            DataSource.class,
            (proxy, method, arguments) ->
                method.getName().equals("getConnection")
                    ? lent
                    : DriverObject.answerAboutProxy(proxy, method.getName(), arguments));
  }

  /** Checks the rehearsal, and returns the number of races that it has proved. */
  int run() throws SQLException {
    try (Connection pooled = database.connect();
        Connection other = database.connect()) {
      database.refuseToWait(pooled);
      database.refuseToWait(other);
      boolean isSqlite = Dialect.of(other) == Dialect.SQLITE;
      createTables(other);
      Map<String, List<String>> before = read(other);
      int level = pooled.getTransactionIsolation();
      DataSource pool = poolOf(pooled);

      Rehearsal.Result result =
          database.rehearseCall(
              () -> {
                try (Connection connection = database.open(pool)) {
                  return service.call(connection, isSqlite, () -> {});
                }
              });

      assertThat(database.loan.stopReason()).as("%s", service).isNull();
      assertThat(read(other)).as("%s", service).isEqualTo(before);
      assertThat(pooled.getAutoCommit()).as("%s", service).isTrue();
      assertThat(pooled.getTransactionIsolation()).as("%s", service).isEqualTo(level);
      reset(other); // It fails if a lock has stayed.
      List<Race> proved = result.races().stream().filter(race -> race.doubt() == null).toList();
      if (!proved.isEmpty()) {
        Set<String> possible = tablesWithRaces(pooled, other, isSqlite);

        assertThat(possible)
            .as("%s: %s", service, proved)
            .containsAll(proved.stream().map(Race::table).toList());
      }
      return proved.size();
    }
  }

  /** Returns the tables that two accepted calls can leave unlike calls in turn. */
  private Set<String> tablesWithRaces(Connection first, Connection second, boolean isSqlite)
      throws SQLException {
    Run inTurn = runPausedAt(0, first, second, isSqlite);
    Set<String> tables = new TreeSet<>();
    for (int pause = 1; pause <= service.steps().size(); pause++) {
      Run overlap = runPausedAt(pause, first, second, isSqlite);
      if (Set.copyOf(overlap.outcomes).size() == 1
          && overlap.outcomes.get(0).startsWith("returns")) {
        GeneratedService.TABLES.stream()
            .filter(table -> !overlap.tables.get(table).equals(inTurn.tables.get(table)))
            .forEach(tables::add);
      }
    }
    return tables;
  }

  /** Makes the whole second call before a step of the first. If it has to wait, the run is void. */
  private Run runPausedAt(int step, Connection first, Connection second, boolean isSqlite)
      throws SQLException {
    reset(first);
    CompletableFuture<String> ofSecond = new CompletableFuture<>();
    Thread other = new Thread(() -> ofSecond.complete(outcomeOf(second, isSqlite, () -> {})));
    AtomicInteger steps = new AtomicInteger();
    AtomicBoolean hasOverlapped = new AtomicBoolean();
    String outcome =
        outcomeOf(
            first,
            isSqlite,
            () -> {
              if (steps.getAndIncrement() == step) {
                other.start();
                hasOverlapped.set(endsWithoutWaiting(other));
              }
            });
    String secondOutcome = steps.get() > step ? ofSecond.join() : "";
    return new Run(List.of(outcome, hasOverlapped.get() ? secondOutcome : ""), read(first));
  }

  /** H2 ignores its lock timeout if the holder of the lock has had a failed statement. */
  private static boolean endsWithoutWaiting(Thread call) {
    try {
      for (call.join(5); call.isAlive(); call.join(5)) {
        if (Arrays.toString(call.getStackTrace())
            .contains("org.h2.mvstore.tx.Transaction.waitFor")) {
          return false;
        }
      }
      return true;
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private String outcomeOf(Connection connection, boolean isSqlite, GeneratedService.Pause pause) {
    try {
      return service.call(connection, isSqlite, pause);
    } catch (SQLException e) {
      return "throws";
    }
  }

  private void createTables(Connection connection) throws SQLException {
    List<String> statements = new ArrayList<>();
    GeneratedService.TABLES.forEach(table -> statements.add("drop table if exists " + table));
    statements.addAll(
        List.of(
            "create table stock (id int primary key, n int)",
            "create table total (n int)",
            "create table claim (n int primary key)",
            "create table entry (item int, n int"
                + (service.hasForeignKey() ? ", foreign key (item) references stock (id))" : ")")));
    statements.addAll(service.hasTrigger() ? database.trigger() : List.of());
    for (String statement : statements) {
      RehearsalHarness.write(connection, statement);
    }
    reset(connection);
  }

  private static void reset(Connection connection) throws SQLException {
    for (String table : GeneratedService.TABLES) {
      RehearsalHarness.write(connection, "delete from " + table);
    }
    RehearsalHarness.write(connection, "insert into stock values (1, 0), (2, 0)");
    RehearsalHarness.write(connection, "insert into total values (0)");
  }

  private static Map<String, List<String>> read(Connection connection) throws SQLException {
    Map<String, List<String>> tables = new TreeMap<>();
    for (String table : GeneratedService.TABLES) {
      List<String> rows = new ArrayList<>();
      try (Statement statement = connection.createStatement();
          ResultSet result = statement.executeQuery("select * from " + table)) {
        while (result.next()) {
          rows.add(result.getString(1) + '/' + result.getString("n"));
        }
      }
      Collections.sort(rows);
      tables.put(table, rows);
    }
    return tables;
  }
}
