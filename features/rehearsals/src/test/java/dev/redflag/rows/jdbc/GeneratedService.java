package dev.redflag.rows.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** A small method that reads, locks and writes four tables. Its seed decides what it does. */
record GeneratedService(
    int seed,
    List<Step> steps,
    boolean autoCommit,
    int isolation,
    boolean hasTrigger,
    boolean hasForeignKey) {
  static final List<String> TABLES = List.of("entry", "claim", "stock", "total");

  /** In each text, {@code %d} stands for the value that the call has read last. */
  enum Step {
    READ_STOCK("select n from stock where id = 1"),
    READ_TOTAL("select n from total"),
    COUNT_ENTRIES("select count(*) from entry"),
    LOCK_STOCK("select n from stock where id = 1 for update"),
    LOCK_ENTRIES("select n from entry for update"),
    SET_STOCK("update stock set n = %d + 1 where id = 1"),
    SET_TOTAL("update total set n = %d + 1"),
    ADD_TO_STOCK("update stock set n = n + 1 where id = 1"),
    ADD_TO_OTHER_STOCK("update stock set n = n + 1 where id = 2"),
    SET_STOCK_IF_UNCHANGED("update stock set n = n + 1 where id = 1 and n = %d"),
    UPDATE_ENTRIES("update entry set n = n + 1"),
    ADD_ENTRY("insert into entry values (1, %d)"),
    COPY_ENTRY("insert into entry select id, n from stock where id = 1"),
    DELETE_ENTRIES("delete from entry"),
    CLAIM("insert into claim values (%d)"),
    TRY_TO_CLAIM("insert into claim values (1)"),
    REFUSE_UNLESS_ZERO(""),
    COMMIT(""),
    ROLL_BACK("");

    final String text;

    Step(String text) {
      this.text = text;
    }
  }

  /** What the call does before each statement and commit. */
  interface Pause {
    void run() throws SQLException;
  }

  static GeneratedService of(int seed) {
    Random random = new Random(seed * 0x9E3779B97F4A7C15L);
    List<Step> steps = new ArrayList<>();
    for (int i = 1 + random.nextInt(5); i > 0; i--) {
      steps.add(Step.values()[random.nextInt(Step.values().length)]);
    }
    // Most races need a plain query.
    steps.add(random.nextInt(steps.size()), Step.values()[random.nextInt(3)]);
    int[] levels = {
      Connection.TRANSACTION_READ_COMMITTED,
      Connection.TRANSACTION_READ_COMMITTED,
      Connection.TRANSACTION_REPEATABLE_READ,
      Connection.TRANSACTION_REPEATABLE_READ,
      Connection.TRANSACTION_SERIALIZABLE
    };
    return new GeneratedService(
        seed,
        steps,
        random.nextInt(3) == 0,
        levels[random.nextInt(levels.length)],
        random.nextInt(4) == 0,
        random.nextBoolean());
  }

  /**
   * Makes one call, and returns the text of its outcome. It leaves the connection with auto-commit.
   */
  String call(Connection connection, boolean isSqlite, Pause pause) throws SQLException {
    int level = connection.getTransactionIsolation();
    connection.setTransactionIsolation(isSqlite ? level : isolation);
    connection.setAutoCommit(autoCommit);
    try {
      boolean isAccepted = runSteps(connection, isSqlite, pause);
      if (isAccepted && !autoCommit) {
        pause.run();
        connection.commit();
      }
      return "returns " + isAccepted;
    } finally {
      if (!autoCommit) {
        connection.rollback();
      }
      connection.setAutoCommit(true);
      connection.setTransactionIsolation(level);
    }
  }

  private boolean runSteps(Connection connection, boolean isSqlite, Pause pause)
      throws SQLException {
    int value = 0;
    for (Step step : steps) {
      pause.run();
      String text = step.text.formatted(value);
      if (text.startsWith("select")) {
        List<String> row =
            Dialect.firstRow(connection, isSqlite ? text.replace(" for update", "") : text);
        value = row.isEmpty() ? 0 : Integer.parseInt(row.get(0));
      } else if (!text.isEmpty()) {
        if (write(connection, step, text) == 0 && step == Step.SET_STOCK_IF_UNCHANGED) {
          return false;
        }
      } else if (step == Step.REFUSE_UNLESS_ZERO && value != 0) {
        return false;
      } else if (step == Step.COMMIT && !autoCommit) {
        connection.commit();
      } else if (step == Step.ROLL_BACK && !autoCommit) {
        connection.rollback();
      }
    }
    return true;
  }

  private static int write(Connection connection, Step step, String text) throws SQLException {
    try {
      return RehearsalHarness.write(connection, text);
    } catch (SQLException e) {
      boolean isDuplicate =
          String.valueOf(e.getSQLState()).startsWith("23")
              || String.valueOf(e.getMessage()).contains("SQLITE_CONSTRAINT");
      if (step == Step.TRY_TO_CLAIM && isDuplicate) {
        return 0;
      }
      throw e;
    }
  }
}
