package dev.redflag.agent.mode.rows.jdbc;

import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The transactions that one call runs on one of its connections. Each is a savepoint on the lent
 * connection, which is set before its first lock. Callers have the hooks off.
 */
final class Transaction {
  private final Caller caller;
  private final Execution execution;
  private final LentDatabase database;
  private final boolean isKeptByProgram;

  boolean autoCommit;
  int isolation;
  boolean readOnly;
  boolean isClosed;

  private volatile @Nullable Savepoint start;
  private boolean hasBegun;
  private boolean isAborted;

  /** The number of writes that a rollback to the savepoint must leave alone. */
  private int otherWrites;

  private int ownWrites;
  private final Set<Table> inserted = new HashSet<>();
  private final Set<Table> written = new LinkedHashSet<>();

  /** What the other call has committed since this transaction began. */
  private final Set<Table> overtaken = new HashSet<>();

  private boolean hasReadBeyondSnapshot;

  /** Creates the state of a connection, given whether the program had it before the call. */
  Transaction(Caller caller, Loan.Source source, boolean isKeptByProgram) {
    this.caller = caller;
    this.execution = caller.execution;
    this.database = source.database();
    this.isKeptByProgram = isKeptByProgram;
    this.autoCommit = source.autoCommit();
    this.isolation = source.isolation();
  }

  boolean holdsLocks() {
    return start != null;
  }

  /** Executes one statement or one batch, once the schedule allows it. */
  Command.Answer execute(List<Command> commands, Statement real, DriverCall call)
      throws SQLException {
    for (Command command : commands) {
      if (command.sql().kind() == Sql.Kind.OTHER || command.sql().kind() == Sql.Kind.SETTING) {
        throw execution.loan.stop(
            "a statement (" + command.sql().verb() + ") may not be undone by a rollback");
      }
    }
    if (isAborted) {
      throw new SQLException("current transaction is aborted", "25P02");
    }
    boolean locks = commands.stream().anyMatch(command -> command.sql().locks());
    boolean hidesWrites = !autoCommit && database.dialect != Dialect.OTHER;
    Command.Answer answer =
        execution.enter(caller, locks ? null : commands.get(0), locks && hidesWrites);
    try {
      for (Command command : commands) {
        prepareFor(command);
      }
      execution.schedule.setRunning(real);
      answer = answer == null ? new Command.Answer(real, database.execute(call)) : answer;
      execution.onResult(caller, commands, answer);
    } catch (SQLException | RuntimeException e) {
      execution.onFailure();
      isAborted = database.dialect.abortsAfterError();
      if (autoCommit) {
        undo();
      }
      throw e;
    } finally {
      execution.schedule.leave();
    }
    if (autoCommit) {
      commit();
    }
    return answer;
  }

  private void prepareFor(Command command) throws SQLException {
    Sql sql = command.sql();
    hasBegun = true;
    applyIsolation(sql);
    if (sql.locks()) {
      setStart();
    }
    if (sql.writes()) {
      Table table = Table.of(database, sql.table());
      if (!database.tryAddTable(table, sql.table())) {
        throw execution.loan.stop("the table " + table.name() + " has no transactions");
      }
      database.writes++;
      ownWrites++;
      written.add(table);
      if (sql.kind() == Sql.Kind.INSERT || sql.kind() == Sql.Kind.UPSERT) {
        inserted.add(table);
      }
    }
  }

  /** The lent connection shows each commit at once. A stricter level would act differently. */
  private void applyIsolation(Sql sql) {
    Dialect.Isolation level = database.dialect.isolationAt(isolation);
    if (overtaken.isEmpty() || level == Dialect.Isolation.READ_COMMITTED) {
      return;
    }
    boolean meetsCommit = overtaken.stream().anyMatch(sql::mentions);
    boolean conflicts = meetsCommit && sql.locks() && sql.kind() != Sql.Kind.INSERT;
    if ((level == Dialect.Isolation.SERIALIZABLE && sql.locks())
        || (level == Dialect.Isolation.SNAPSHOT && conflicts)) {
      execution.onFailure();
    } else if (sql.writes() && hasReadBeyondSnapshot) {
      execution.hasLeftSnapshot = true;
    }
    hasReadBeyondSnapshot |= meetsCommit && sql.kind() == Sql.Kind.READ;
  }

  private void setStart() throws SQLException {
    if (start == null) {
      database.begin();
      otherWrites = database.writes;
      start = database.connection.setSavepoint();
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
    if (isAborted || start == null) {
      rollback(); // PostgreSQL answers the commit of an aborted transaction with a rollback.
      return;
    }
    execution.enterCommit(caller);
    try {
      database.checkDeferredConstraints();
      caller.inserted.addAll(inserted);
      caller.written.addAll(written);
      execution.onCommit(caller, written, autoCommit);
      reset();
    } catch (SQLException e) {
      execution.onFailure();
      undo();
      throw e;
    } finally {
      execution.schedule.leave();
    }
  }

  void rollback() throws SQLException {
    if (start == null) {
      reset();
      return;
    }
    execution.schedule.enter(caller, () -> true);
    try {
      execution.addStep(caller, "rollback", "");
      undo();
    } finally {
      execution.schedule.leave();
    }
  }

  private void undo() throws SQLException {
    Savepoint savepoint = start;
    if (savepoint != null) {
      if (database.writes != otherWrites + ownWrites) {
        throw execution.loan.stop("it rolls back one of two transactions that have both written");
      }
      rollBackTo(savepoint);
      database.writes = otherWrites;
    }
    reset();
  }

  private void reset() {
    start = null;
    hasBegun = false;
    isAborted = false;
    hasReadBeyondSnapshot = false;
    ownWrites = 0;
    inserted.clear();
    written.clear();
    overtaken.clear();
  }

  /** Sets a savepoint of the program. Like a lock, it keeps the other call out until the commit. */
  Savepoint setSavepoint() throws SQLException {
    execution.enter(caller, null, false);
    try {
      setStart();
      return database.connection.setSavepoint();
    } finally {
      execution.schedule.leave();
    }
  }

  void rollBackTo(Savepoint savepoint) throws SQLException {
    synchronized (database) {
      execution.loan.check();
      database.connection.rollback(savepoint);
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
