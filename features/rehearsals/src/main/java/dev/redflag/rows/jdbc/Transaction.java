package dev.redflag.rows.jdbc;

import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The transactions that one call runs on one of its connections. Each is a savepoint on the lent
 * connection, which is set before its first lock. Callers have the hooks off.
 */
final class Transaction {
  final Caller caller;
  final LentDatabase database;
  final ConnectionState state;

  /** The connection that the program sees. */
  final Object connection;

  private final Execution execution;
  private final boolean isKeptByProgram;

  /** Whether the call had another connection open when it began to use this one. */
  private final boolean isNested;

  /** The start of the transaction, and then the program's own savepoints. */
  private final List<Savepoint> savepoints = new ArrayList<>();

  /** The place at which the call could have paused before the open transaction, if any. */
  PausePoints.@Nullable Place start;

  private volatile HeldLocks held;
  private boolean hasBegun;
  private boolean isAborted;

  /** The number of writes that a rollback to the savepoint must leave alone. */
  private int otherWrites;

  private int ownWrites;
  private final Map<Table, Set<Caller.Write>> written = new LinkedHashMap<>();

  /** What the other call has committed since this transaction began. */
  private final Set<Table> overtaken = new HashSet<>();

  private boolean hasReadBeyondSnapshot;

  /** Creates the state of a connection, given whether the program had it before the call. */
  Transaction(
      Caller caller, VirtualConnection connection, ConnectionState state, boolean isKeptByProgram) {
    this.caller = caller;
    this.execution = caller.execution;
    this.database = connection.database;
    this.connection = connection.visible;
    this.state = state;
    this.isKeptByProgram = isKeptByProgram;
    this.held = new HeldLocks(database);
    this.isNested =
        caller.allTransactions().stream()
            .anyMatch(other -> other.database.equals(database) && !other.state.isClosed);
  }

  HeldLocks held() {
    return held;
  }

  /** Returns true if the next statement is the first of several in a transaction. */
  boolean isAboutToBegin() {
    return !hasBegun && !state.autoCommit;
  }

  /** Returns the tables that the open transaction has changed. */
  Set<Table> writtenTables() {
    return written.keySet();
  }

  /** Executes one statement or one batch, once the schedule allows it. */
  SqlCommand.Answer execute(
      List<SqlCommand> commands, Statement real, SqlSupplier<SqlCommand.Answer> call)
      throws SQLException {
    boolean locks = false;
    for (SqlCommand command : commands) {
      locks |= admit(command.sql()).locks();
    }
    if (isAborted) {
      throw new SQLException("current transaction is aborted", "25P02");
    }
    SqlCommand.Answer answer = execution.enter(this, commands.get(0), locks);
    try {
      for (SqlCommand command : commands) {
        prepareFor(command);
      }
      execution.schedule.setRunning(real);
      answer = answer == null ? run(commands, call) : answer;
      long[] counts =
          locks ? RowCounts.of(answer, commands, database.dialect) : new long[] {RowCounts.UNKNOWN};
      for (int i = 0; i < commands.size(); i++) {
        onResult(commands.get(i), i < counts.length ? counts[i] : RowCounts.UNKNOWN);
      }
      execution.onAnswer(caller, answer, database);
      if (held.isEmpty()) {
        releaseSavepoints();
      }
    } finally {
      execution.schedule.leave();
    }
    if (state.autoCommit) {
      commit();
    }
    return answer;
  }

  /** Stops the rehearsal unless it can undo a statement. */
  private Reach admit(Sql sql) throws SQLException {
    Loan loan = execution.loan;
    if (sql.kind() == Sql.Kind.OTHER || sql.kind() == Sql.Kind.SETTING) {
      throw loan.stop("a statement (" + sql.verb() + ") may not be undone by a rollback");
    }
    Reach reach;
    try {
      reach = database.reachOf(sql);
    } catch (SQLException e) {
      throw loan.stop("the database refused to show its triggers and functions");
    }
    loan.hasUsedSequence = loan.hasUsedSequence || sql.usesSequence();
    String obstacle = reach.obstacle();
    if (obstacle != null) {
      throw loan.stop(obstacle);
    } else if ((reach.locksSession() || reach.unlocksSession())
        && !database.trySessionLock(reach)) {
      throw loan.stop("a rollback does not restore the session locks of the program's connection");
    } else if (reach.locks() && isNested && database.leavesLocks()) {
      throw loan.stop(Loan.LEAVES_LOCKS);
    }
    return reach;
  }

  private void prepareFor(SqlCommand command) throws SQLException {
    Sql sql = command.sql();
    Reach reach = database.reachOf(sql);
    hasBegun = true;
    if (state.readOnly && sql.writes() && database.dialect != Dialect.H2) {
      execution.evidence.addDoubt(
          "it writes on a read-only connection, which the database may refuse");
    }
    applyIsolation(sql, reach);
    execution.beforeStatement(this, command, reach);
    Table table = Table.of(database, sql.table());
    if (sql.writes() && !database.tables.contains(table)) {
      execution.loan.inspect(
          database,
          () -> {
            database.tables.add(table, sql.table());
            return true;
          });
    }
    database.tables.beforeStatement(sql, reach);
    if (reach.locks()) {
      setStart();
    }
  }

  private SqlCommand.Answer run(List<SqlCommand> commands, SqlSupplier<SqlCommand.Answer> call)
      throws SQLException {
    try {
      return database.execute(call);
    } catch (SQLException | RuntimeException e) {
      execution.onFailure(caller, commands);
      if (commands.size() > 1) {
        countWrite();
      }
      // A part of a batch may have been written, and a duplicate key stays locked in some
      // databases.
      if (!savepoints.isEmpty() && (commands.size() > 1 || database.dialect.locksAfterError())) {
        held.addWait(HeldLocks.conditionOf(database, commands.get(0)));
      } else if (held.isEmpty()) {
        releaseSavepoints();
      }
      isAborted = database.dialect.abortsAfterError();
      if (state.autoCommit) {
        undo();
      }
      throw e;
    }
  }

  /** A statement that changes nothing acts as a query if it finds no row, or commits at once. */
  private void onResult(SqlCommand command, long count) throws SQLException {
    Sql sql = command.sql();
    Reach reach = database.reachOf(sql);
    boolean changes = (sql.writes() && count != 0) || reach.writesInFunction();
    boolean locks =
        changes
            || (reach.locks()
                && !state.autoCommit
                && (count != 0 || database.dialect.locksWithoutRow(state.isolation)));
    if (locks && (database.dialect != Dialect.OTHER || (count != 0 && !sql.inserts()))) {
      held.add(command, reach);
    } else if (locks || reach.firesTrigger()) {
      // An unknown database may lock more than rows, and a trigger may run although no row changes.
      held.addUnknown();
    }
    if (changes) {
      countWrite();
    }
    if (changes && sql.writes()) {
      written
          .computeIfAbsent(Table.of(database, sql.table()), key -> new LinkedHashSet<>())
          .add(new Caller.Write(sql.shape(), sql.kind()));
    }
    execution.onResult(this, command, reach, count, locks);
  }

  private void countWrite() {
    database.writes++;
    ownWrites++;
  }

  /** The lent connection shows each commit at once. A stricter level would act differently. */
  private void applyIsolation(Sql sql, Reach reach) {
    Dialect.Isolation level = database.dialect.isolationAt(state.isolation);
    if (overtaken.isEmpty() || level == Dialect.Isolation.READ_COMMITTED) {
      return;
    }
    boolean meetsCommit = overtaken.stream().anyMatch(reach::mentions);
    boolean conflicts = meetsCommit && sql.locks() && sql.kind() != Sql.Kind.INSERT;
    if ((level == Dialect.Isolation.SERIALIZABLE && reach.locks())
        || (level == Dialect.Isolation.SNAPSHOT && conflicts)) {
      execution.evidence.refuse();
    } else if (reach.firesTrigger()) {
      execution.evidence.addDoubt("a trigger may make one call fail at this isolation level");
    } else if (sql.writes()
        && (hasReadBeyondSnapshot || (meetsCommit && !sql.sourceQuery().isEmpty()))) {
      execution.evidence.addDoubt(
          "a call has read rows that its isolation level would have hidden, and has written afterwards");
    }
    hasReadBeyondSnapshot |= meetsCommit && !sql.locks();
  }

  private void setStart() throws SQLException {
    if (savepoints.isEmpty()) {
      otherWrites = database.writes;
      savepoints.add(database.setSavepoint());
    }
  }

  /** Notes that the other call has committed writes. */
  void onOtherCommit(Set<Table> tables) {
    if (hasBegun) {
      overtaken.addAll(tables);
    }
  }

  /** Makes the writes visible to the other call. The real transaction goes on. */
  void commit() throws SQLException {
    if (isAborted || held.isEmpty()) {
      rollback(); // PostgreSQL answers the commit of an aborted transaction with a rollback.
      return;
    }
    execution.enterCommit(caller);
    try {
      database.checkDeferredConstraints();
      written.forEach(
          (table, writes) ->
              caller.written.computeIfAbsent(table, key -> new LinkedHashSet<>()).addAll(writes));
      execution.onCommit(caller, written.keySet(), state.autoCommit);
      reset();
    } catch (SQLException e) {
      execution.evidence.refuse();
      undo();
      throw e;
    } finally {
      execution.schedule.leave();
    }
  }

  void rollback() throws SQLException {
    if (held.isEmpty()) {
      reset();
      return;
    }
    execution.schedule.enter(caller, () -> true);
    try {
      execution.addStep(caller, "rollback", null);
      undo();
    } finally {
      execution.schedule.leave();
    }
  }

  private void undo() throws SQLException {
    if (!held.isEmpty()) {
      if (database.writes == otherWrites + ownWrites) {
        rollBackTo(savepoints.get(0));
        database.writes = otherWrites;
      } else if (execution.isBesideNewRows()) {
        execution.evidence.refuse(); // The other call's writes follow, and must stay.
      } else {
        throw execution.loan.stop("it rolls back one of two transactions that have both written");
      }
    }
    reset();
  }

  private void reset() throws SQLException {
    held = new HeldLocks(database);
    start = null;
    hasBegun = false;
    isAborted = false;
    hasReadBeyondSnapshot = false;
    ownWrites = 0;
    written.clear();
    overtaken.clear();
    releaseSavepoints();
  }

  private void releaseSavepoints() throws SQLException {
    while (!savepoints.isEmpty()) {
      database.release(savepoints.remove(0));
    }
  }

  /** Sets a savepoint of the program. Like a lock, it keeps the other call out until the commit. */
  Savepoint setSavepoint() throws SQLException {
    execution.enter(this, new SqlCommand(Sql.of("savepoint"), Map.of(), null), true);
    try {
      setStart();
      held.addUnknown();
      Savepoint savepoint = database.setSavepoint();
      savepoints.add(savepoint);
      return savepoint;
    } finally {
      execution.schedule.leave();
    }
  }

  void rollBackTo(Savepoint savepoint) throws SQLException {
    execution.loan.check();
    if (Savepoints.exists(savepoint)) {
      database.rollBackTo(savepoint);
    } else if (ownWrites > 0) {
      throw execution.loan.stop("it rolls back a write, and the database cannot nest savepoints");
    }
    isAborted = false;
  }

  /** Ends what the call has left open. Whoever keeps a connection commits after a success. */
  void endWithCall(boolean succeeded) throws SQLException {
    if (isKeptByProgram && succeeded) {
      commit();
    } else {
      rollback();
    }
  }
}
