package dev.redflag.rows.jdbc;

import dev.redflag.analysis.finding.RowRace;
import dev.redflag.rows.jdbc.PausePoints.Place;
import dev.redflag.twins.shared.Hidden;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Two calls of one method, which overlap or run in turn, and what they have left in the tables. */
public final class Execution {
  /*
   * The calls share one real transaction, so each sees all that the other has written. Two real
   * connections at READ COMMITTED would see the same, because of this invariant:
   *
   *   While one call has uncommitted writes or locks, the other executes no statement.
   *
   * The first call pauses before it takes a lock, and the second then runs as far as it can. That
   * is not far if the first holds a lock of the program. The first may release that lock before it
   * commits, and the second would then read the old rows. So the first call's queries are executed
   * once more before it writes, and the second call may take those answers until the commit.
   *
   * The first call may also pause with new rows that it has not committed. Such an execution counts
   * only if no statement of the second call could see those rows, or would wait for their locks.
   */

  /** What an execution needs to know about the rehearsed method. */
  public interface Subject {
    /** Returns a call with its own arguments. Another thread makes it. */
    Supplier<CallOutcome> newCall();

    /**
     * Undoes what the latest two calls have left in the program's memory, and returns the call that
     * evicts what they have cached, if they have.
     */
    default @Nullable Supplier<CallOutcome> undoMemory() {
      return null;
    }

    /** Returns the random keys of the call's arguments. */
    default List<String> randomKeys() {
      return List.of();
    }

    /** Sets whether each later call replaces those keys with its own. */
    default void setRenewsKeys(boolean renews) {}

    /** Returns the innermost stack frame of main code in the current thread. */
    String location();

    /** Returns true if reports may show the values of parameters and columns. */
    boolean showsValues();

    /** Returns false under a debugger. */
    boolean hasTimeLimits();
  }

  /** A step for the report, and what it reads if it is a query. */
  record Logged(RowRace.Step step, @Nullable Reach query) {}

  /** A query of the first call before its pause. */
  record Check(SqlCommand command, Reach reach) {}

  static final String INSIDE_WRITES =
      "it reads after a write of the same transaction, where two calls on one connection cannot overlap";

  private static final int MAX_LOGGED = 1_000;

  final Loan loan;
  final CallSchedule schedule;
  final Caller first;
  final Caller second;
  final List<Logged> log = new ArrayList<>();

  final RowEvidence evidence = new RowEvidence();
  final List<Check> checks = new ArrayList<>();

  /** What one call alone has done to the tables, and what both have done. */
  final Map<Table, TableImage.Change> afterOne = new HashMap<>();

  final Map<Table, TableImage.Change> afterBoth = new HashMap<>();

  /** Whether the second call has read while the first had released a lock but not committed. */
  boolean hasReadBeforeCommit;

  private final Subject subject;
  private final List<SqlCommand> refusedInserts = new ArrayList<>();

  private final Map<Object, SqlCommand.Answer> answers = new ConcurrentHashMap<>();
  private volatile CompletableFuture<Boolean> lastCommit = CompletableFuture.completedFuture(true);
  private boolean isBesideNewRows;

  /** The result sets of the first call, in a database where an open one keeps writers out. */
  private final List<ResultSet> cursors = new ArrayList<>();

  private Execution(Loan loan, Subject subject, Place pauseAt) {
    this(loan, subject, pauseAt, subject::newCall);
  }

  private Execution(
      Loan loan, Subject subject, Place pauseAt, Supplier<Supplier<CallOutcome>> calls) {
    this.loan = loan;
    this.subject = subject;
    this.schedule = new CallSchedule(loan, subject.hasTimeLimits());
    this.first = new Caller(1, this, pauseAt, calls.get());
    this.second = new Caller(2, this, Place.NONE, calls.get());
  }

  /**
   * Overlaps two calls, and rolls them back. If the first call neither pauses nor writes, there is
   * no second.
   *
   * @param pauseAt one of the first call's {@link PausePoints}
   * @param readsAfterOne whether to read the tables that only the second call has written, when it
   *     has ended
   * @throws SQLException if the rehearsal was stopped
   */
  static Execution overlapping(Loan loan, Subject subject, Place pauseAt, boolean readsAfterOne)
      throws SQLException {
    Execution execution = new Execution(loan, subject, pauseAt);
    return execution.tryPlay(() -> execution.overlap(readsAfterOne))
        ? execution
        : overlapping(loan, subject, pauseAt, readsAfterOne);
  }

  /** Makes two calls in turn, and rolls them back. */
  static Execution inTurn(Loan loan, Subject subject) throws SQLException {
    Execution execution = new Execution(loan, subject, Place.NONE);
    return execution.tryPlay(execution::alternate) ? execution : inTurn(loan, subject);
  }

  /** Returns false if the changes were read against a wrong image, which happens once per table. */
  private boolean tryPlay(SqlSupplier<Boolean> calls) throws SQLException {
    try {
      if (calls.get()) {
        readTables(written(), afterBoth);
      }
    } finally {
      for (Caller caller : List.of(first, second)) {
        if (!caller.hasEnded) {
          loan.stop("a call did not end");
          caller.thread.interrupt();
        }
        awaitEnd(caller);
      }
      Supplier<CallOutcome> eviction = subject.undoMemory();
      if (eviction != null) {
        new Execution(loan, subject, Place.NONE, () -> eviction).evict();
      }
    }
    boolean isCorrected = loan.rollBack();
    return !isCorrected || afterBoth.isEmpty();
  }

  /**
   * Makes only the first call, which evicts. What a cache's writer or listener writes is thus
   * rolled back, and it is refused if the rehearsal was stopped.
   */
  private void evict() throws SQLException {
    first.thread.start();
    try {
      while (!first.hasEnded) {
        give(first, null);
      }
    } finally {
      awaitEnd(first);
    }
    if (!first.outcome.succeeded()) {
      loan.hasStaleCache = true;
      loan.stop("a cache could not be evicted: the eviction " + first.outcome.text());
    }
  }

  /** Returns true if the tables are worth reading. */
  private boolean overlap(boolean readsAfterOne) throws SQLException {
    first.thread.start();
    give(first, null);
    if (first.hasEnded && first.written.isEmpty()) {
      join(first);
      second.hasEnded = true;
      return false;
    }
    Set<Table> ofFirst = new HashSet<>(first.written.keySet());
    first.allTransactions().forEach(transaction -> ofFirst.addAll(transaction.writtenTables()));
    second.thread.start();
    give(second, first);
    if (readsAfterOne && second.hasEnded) {
      readTables(
          second.written.keySet().stream().filter(table -> !ofFirst.contains(table)).toList(),
          afterOne);
    }

    while (!first.hasEnded || !second.hasEnded) {
      give(first, second);
      give(second, first);
    }
    join(first);
    join(second);
    if (!first.pausePoints.excludes(second.conditions)) {
      evidence.addGap(INSIDE_WRITES);
    }
    return mayDiffer();
  }

  private boolean alternate() throws SQLException {
    for (Caller caller : List.of(first, second)) {
      readTables(written(), afterOne);
      caller.thread.start();
      while (!caller.hasEnded) {
        give(caller, null);
      }
      join(caller);
    }
    return true;
  }

  private void give(Caller caller, @Nullable Caller rival) throws SQLException {
    Hidden.call(
        () -> {
          schedule.run(caller, rival != null && !rival.hasEnded);
          return true;
        });
  }

  private void join(Caller caller) throws SQLException {
    awaitEnd(caller);
    loan.check();
  }

  /** Orders the test after a call. One that was stopped gets a second to release its locks. */
  private static void awaitEnd(Caller caller) {
    boolean wasInterrupted = Thread.interrupted();
    try {
      caller.thread.join(caller.hasEnded ? 0 : 1_000);
    } catch (InterruptedException e) {
      wasInterrupted = true;
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void readTables(Collection<Table> tables, Map<Table, TableImage.Change> changes)
      throws SQLException {
    for (Table table : tables) {
      changes.put(table, loan.inspect(table.database(), () -> table.image().readChange()));
    }
  }

  /** Returns the tables in which a call has committed a write. */
  Set<Table> written() {
    Set<Table> tables = new LinkedHashSet<>(first.written.keySet());
    tables.addAll(second.written.keySet());
    return tables;
  }

  /**
   * Returns false if the overlap was equivalent to calls in turn, or if the database or the program
   * has refused one call.
   */
  boolean mayDiffer() {
    return first.pausePoints.hasPaused()
        && !evidence.wasRefused()
        && first.outcome.succeeded()
        && first.outcome.equals(second.outcome)
        && !Collections.disjoint(first.written.keySet(), second.written.keySet());
  }

  /**
   * Returns true if one call has succeeded, and the other was refused an insert with a random key
   * that both got as an argument. Two requests would each have drawn their own.
   */
  boolean hasSharedRandomKey() {
    return first.outcome.succeeded() != second.outcome.succeeded()
        && subject.randomKeys().stream()
            .anyMatch(key -> refusedInserts.stream().anyMatch(insert -> insert.hasString(key)));
  }

  /** Returns true if the first call has read a table, before its pause if it had one. */
  boolean hasChecked(Table table) {
    return checks.stream().anyMatch(check -> check.reach().mentions(table));
  }

  /** Returns true if the first call has paused with rows that it had not committed. */
  boolean isBesideNewRows() {
    return isBesideNewRows;
  }

  private Caller otherThan(Caller caller) {
    return caller.equals(first) ? second : first;
  }

  /**
   * Waits until a call may execute a statement. The call must then leave the schedule.
   *
   * @return the answer to use, if a query must not see the other call's uncommitted writes
   */
  SqlCommand.@Nullable Answer enter(Transaction transaction, SqlCommand command, boolean locks)
      throws SQLException {
    Caller caller = transaction.caller;
    Caller other = otherThan(caller);
    boolean pauses = pausesBefore(transaction, command, locks);
    if (pauses) {
      isBesideNewRows = caller.holdsLocks();
      checkCursors();
      schedule.pass(caller);
    }
    // Calls that share a connection see each other's uncommitted writes in production too.
    boolean mayTakeAnswer = !locks && !other.transactions.containsKey(transaction.connection);
    schedule.enter(
        caller,
        () ->
            !other.holdsLocks()
                || isBesideNewRows
                || (mayTakeAnswer && answers.containsKey(command.key())));
    if (isBesideNewRows) {
      return null;
    } else if (pauses && locks && !other.hasEnded) {
      if (!transaction.state.autoCommit && transaction.database.dialect.hasIndependentReaders()) {
        prepareAnswers();
      }
    } else if (other.holdsLocks()) {
      hasReadBeforeCommit = true;
      return answers.remove(command.key());
    }
    return null;
  }

  private static boolean pausesBefore(Transaction transaction, SqlCommand command, boolean locks) {
    Caller caller = transaction.caller;
    if (locks) {
      return caller.pausePoints.tryPause(command.sql(), caller.heldLocks(), transaction.start);
    } else if (transaction.isAboutToBegin() && !caller.holdsLocks()) {
      transaction.start = caller.pausePoints.onTransaction();
      return caller.pausePoints.tryPause(transaction.start);
    }
    return false;
  }

  private void checkCursors() throws SQLException {
    for (ResultSet cursor : cursors) {
      if (!cursor.isClosed()) {
        evidence.addDoubt("a result set is still open, which may keep other writers out of SQLite");
      }
    }
  }

  private void prepareAnswers() {
    for (SqlCommand query : first.queries) {
      SqlSupplier<SqlCommand.Answer> again = query.again();
      try {
        if (again != null && !query.sql().locks()) {
          answers.put(query.key(), again.get());
        }
      } catch (SQLException e) {
        return; // Without an answer, the second call waits for the commit.
      }
    }
  }

  /** Waits until a call may commit. It must then leave the schedule. */
  void enterCommit(Caller caller) throws SQLException {
    if (!answers.isEmpty() && caller.equals(first)) {
      schedule.pass(caller);
    }
    schedule.enter(caller, () -> true);
  }

  /** Checks that a statement would run alike on a second connection. */
  void beforeStatement(Transaction transaction, SqlCommand command, Reach reach)
      throws SQLException {
    Caller caller = transaction.caller;
    if (reach.locks()) {
      caller.conditions.add(HeldLocks.conditionOf(transaction.database, command));
    }
    if (isBesideNewRows && !evidence.wasRefused()) {
      for (HeldLocks held : otherThan(caller).heldLocks()) {
        if (caller.equals(first) || !held.isInvisibleTo(command.sql(), reach, loan)) {
          evidence.addGap(INSIDE_WRITES);
          evidence.refuse();
        }
      }
    }
  }

  /**
   * Records a statement that has succeeded.
   *
   * @param count the number of rows that it has written or locked; negative if that is unknown
   * @param locks whether it holds a lock now
   */
  void onResult(Transaction transaction, SqlCommand command, Reach reach, long count, boolean locks)
      throws SQLException {
    Caller caller = transaction.caller;
    Sql sql = command.sql();
    evidence.addResult(sql, reach, count, transaction.database.dialect);
    if (sql.inserts() && count == 0) {
      refuseBesideNewRows(caller);
    }
    boolean reads = !locks && (sql.kind() != Sql.Kind.VALUE || !reach.function().isEmpty());
    if (locks && !sql.writes()) {
      Hidden.reveal(lastCommit::join); // A row lock may also protect the program's state.
    } else if (!locks) {
      caller.queries.add(command);
    }
    if (reads) {
      caller.pausePoints.onRead();
      if (caller.equals(first) && !first.pausePoints.hasPaused() && checks.size() < MAX_LOGGED) {
        checks.add(new Check(command, reach));
      }
    }
    if (reads || locks) {
      addStep(caller, command, reads ? reach : null);
    }
  }

  /** Notes the results that a statement has handed to the program. */
  void onAnswer(Caller caller, SqlCommand.Answer answer, LentDatabase database) {
    if (database.dialect == Dialect.SQLITE
        && caller.equals(first)
        && answer.result() instanceof ResultSet cursor) {
      cursors.add(cursor);
    }
  }

  /** Records that the database has refused a statement. */
  void onFailure(Caller caller, List<SqlCommand> commands) {
    evidence.addFailure(commands.get(0).sql());
    commands.stream().filter(command -> command.sql().inserts()).forEach(refusedInserts::add);
    refuseBesideNewRows(caller);
  }

  /** An insert that meets an uncommitted key would wait for the other call's commit. */
  private void refuseBesideNewRows(Caller caller) {
    if (otherThan(caller).holdsLocks()) {
      evidence.refuse();
    }
  }

  void onCommit(Caller caller, Set<Table> tables, boolean isImplicit) throws SQLException {
    answers.clear();
    caller.queries.clear();
    otherThan(caller).allTransactions().forEach(other -> other.onOtherCommit(tables));
    CompletableFuture<Boolean> commit = new CompletableFuture<>();
    Hidden.reveal(() -> commit.complete(true));
    lastCommit = commit;
    if (!isImplicit) {
      addStep(caller, "commit", null);
    }
  }

  private void addStep(Caller caller, SqlCommand command, @Nullable Reach query) {
    if (hasRoomFor(caller)) {
      addStep(caller, command.text(subject.showsValues()), query);
    }
  }

  /** Adds a step to the report, given what it reads if it is a query. */
  void addStep(Caller caller, String sql, @Nullable Reach query) {
    if (hasRoomFor(caller)) {
      caller.loggedSteps++;
      log.add(new Logged(new RowRace.Step(caller.number, sql, subject.location()), query));
    }
  }

  private static boolean hasRoomFor(Caller caller) {
    return caller.loggedSteps < MAX_LOGGED;
  }
}
