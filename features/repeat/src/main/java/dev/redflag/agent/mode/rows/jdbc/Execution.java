package dev.redflag.agent.mode.rows.jdbc;

import dev.redflag.analysis.rows.RowRace;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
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
   */

  /** What an execution needs to know about the rehearsed method. */
  public interface Subject {
    /** Returns a call with its own arguments. Another thread makes it. */
    Supplier<CallOutcome> newCall();

    /** Returns the innermost stack frame of main code in the current thread. */
    String location();

    /** Returns true if reports may show the values of parameters and columns. */
    boolean showsValues();

    /** Returns false under a debugger. */
    boolean hasTimeLimits();
  }

  /** A step for the report, and its text if it is a query that the report may leave out. */
  record Logged(RowRace.Step step, String query) {}

  private static final int MAX_LOGGED = 2_000;
  private static final int NEVER = -1;

  final Loan loan;
  final CallSchedule schedule;
  final Caller first;
  final Caller second;
  final List<Logged> log = new ArrayList<>();

  /** By statement, how often an update or a delete has found no row. */
  final Map<String, Integer> misses = new HashMap<>();

  /** The tables that were written, after the first call if they run in turn, and after both. */
  final Map<Table, TableImage> afterFirst = new HashMap<>();

  final Map<Table, TableImage> afterBoth = new HashMap<>();

  /** Whether a call has written after reading rows that its snapshot would not have had. */
  boolean hasLeftSnapshot;

  /** Whether the second call has read while the first had released a lock but not committed. */
  boolean hasReadBeforeCommit;

  private final Subject subject;
  private final int pauseAt;
  private final Map<Object, Command.Answer> answers = new ConcurrentHashMap<>();
  private volatile CompletableFuture<Boolean> lastCommit = CompletableFuture.completedFuture(true);
  private int pausePoints;
  private boolean hasReadBeforePause;
  private boolean wasRefused;

  private Execution(Loan loan, Subject subject, int pauseAt) {
    this.loan = loan;
    this.subject = subject;
    this.pauseAt = pauseAt;
    this.schedule = new CallSchedule(loan, subject.hasTimeLimits());
    this.first = new Caller(1, this, subject.newCall());
    this.second = new Caller(2, this, subject.newCall());
  }

  /**
   * Overlaps two calls, and rolls them back. If the first call does not pause, there is no second.
   *
   * @param pauseAt the index of the first call's {@linkplain #pausePoints pause point}
   * @throws SQLException if the rehearsal was stopped
   */
  static Execution overlapping(Loan loan, Subject subject, int pauseAt) throws SQLException {
    Execution execution = new Execution(loan, subject, pauseAt);
    execution.play(execution::overlap);
    return execution;
  }

  /** Makes two calls in turn, and rolls them back. */
  static Execution inTurn(Loan loan, Subject subject) throws SQLException {
    Execution execution = new Execution(loan, subject, NEVER);
    execution.play(execution::alternate);
    return execution;
  }

  private void play(SqlSupplier<Boolean> calls) throws SQLException {
    try {
      if (calls.get()) {
        readTables(afterBoth);
      }
    } finally {
      for (Caller caller : List.of(first, second)) {
        if (!caller.hasEnded) {
          loan.stop("a call did not end");
          caller.thread.interrupt();
        }
        awaitEnd(caller);
      }
    }
    loan.rollBack();
  }

  /** Returns true if the tables are worth reading. */
  private boolean overlap() throws SQLException {
    first.thread.start();
    give(first, null);
    if (first.hasEnded) {
      join(first);
      second.hasEnded = true;
      return false;
    }
    second.thread.start();
    while (!first.hasEnded || !second.hasEnded) {
      give(second, first);
      give(first, second);
    }
    join(first);
    join(second);
    return mayDiffer();
  }

  private boolean alternate() throws SQLException {
    for (Caller caller : List.of(first, second)) {
      readTables(afterFirst);
      caller.thread.start();
      while (!caller.hasEnded) {
        give(caller, null);
      }
      join(caller);
    }
    return true;
  }

  private void give(Caller caller, @Nullable Caller rival) throws SQLException {
    HookSwitch.withoutHooks(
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

  private void readTables(Map<Table, TableImage> images) throws SQLException {
    for (Table table : written()) {
      images.put(table, read(table));
    }
  }

  TableImage read(Table table) throws SQLException {
    TableImage image = table.database().read(table);
    if (image == null) {
      throw loan.stop("a table that it writes has more than " + TableImage.MAX_ROWS + " rows");
    }
    return image;
  }

  /** Returns the tables in which a call has committed a write. */
  Set<Table> written() {
    Set<Table> tables = new LinkedHashSet<>(first.written);
    tables.addAll(second.written);
    return tables;
  }

  /**
   * Returns the number of places at which the first call could pause: before its first lock, and
   * before the first lock of each later transaction that follows a query.
   */
  int pausePoints() {
    return pausePoints;
  }

  /** Returns false if the overlap was equivalent to calls in turn, or the database prevented it. */
  boolean mayDiffer() {
    return hasReadBeforePause
        && !wasRefused
        && first.outcome.succeeded()
        && second.outcome.succeeded()
        && !written().isEmpty();
  }

  private Caller otherThan(Caller caller) {
    return caller.equals(first) ? second : first;
  }

  /**
   * Waits until a call may execute a statement. The call must then leave the schedule.
   *
   * @param query the statement if it takes no lock
   * @param hidesWrites whether the other call could still read the old rows afterwards
   * @return the answer to use, if the query must not see the other call's uncommitted writes
   */
  Command.@Nullable Answer enter(Caller caller, @Nullable Command query, boolean hidesWrites)
      throws SQLException {
    Caller other = otherThan(caller);
    boolean isFirstLock = query == null && !caller.holdsLocks();
    boolean pauses = isFirstLock && caller.equals(first) && reachesPause();
    if (pauses) {
      schedule.pass(caller);
    }
    schedule.enter(
        caller, () -> !other.holdsLocks() || (query != null && answers.containsKey(query.key())));
    if (pauses && hidesWrites && !other.hasEnded) {
      prepareAnswers();
    } else if (query != null && other.holdsLocks()) {
      hasReadBeforeCommit = true;
      return answers.remove(query.key());
    }
    return null;
  }

  private boolean reachesPause() {
    boolean hasRead = first.queries.stream().anyMatch(query -> query.sql().kind() == Sql.Kind.READ);
    if (pausePoints > 0 && !hasRead) {
      return false;
    }
    boolean pauses = pausePoints++ == pauseAt;
    hasReadBeforePause |= pauses && hasRead;
    return pauses;
  }

  private void prepareAnswers() {
    for (Command query : first.queries) {
      SqlSupplier<Command.Answer> again = query.again();
      try {
        if (again != null) {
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

  /** Records a statement or a batch that has succeeded. */
  void onResult(Caller caller, List<Command> commands, Command.Answer answer) throws SQLException {
    long[] counts = VirtualStatement.updateCountsOf(answer);
    for (int i = 0; i < commands.size(); i++) {
      Command command = commands.get(i);
      Sql sql = command.sql();
      if (sql.writes() && i < counts.length && counts[i] == 0) {
        misses.merge(sql.bare(), 1, Integer::sum);
      } else if (sql.kind() == Sql.Kind.LOCK) {
        HookSwitch.withHooks(lastCommit::join); // A row lock may also protect the program's state.
      } else if (!sql.locks()) {
        caller.queries.add(command);
      }
      if (sql.kind() != Sql.Kind.VALUE) {
        addStep(
            caller,
            command.text(subject.showsValues()),
            sql.kind() == Sql.Kind.READ ? sql.bare() : "");
      }
    }
  }

  /** Records that the database has refused a statement, or would have at a stricter level. */
  void onFailure() {
    wasRefused = true;
  }

  void onCommit(Caller caller, Set<Table> tables, boolean isImplicit) throws SQLException {
    answers.clear();
    caller.queries.clear();
    otherThan(caller).allTransactions().forEach(other -> other.onOtherCommit(tables));
    CompletableFuture<Boolean> commit = new CompletableFuture<>();
    HookSwitch.withHooks(() -> commit.complete(true));
    lastCommit = commit;
    if (!isImplicit) {
      addStep(caller, "commit", "");
    }
  }

  /** Adds a step to the report, given its text if it is a query that the report may leave out. */
  void addStep(Caller caller, String sql, String query) {
    if (log.size() < MAX_LOGGED) {
      log.add(new Logged(new RowRace.Step(caller.number, sql, subject.location()), query));
    }
  }
}
