package dev.redflag.rows.jdbc;

import dev.redflag.runtime.thread.Threads;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One of the two calls of an {@link Execution}, with its thread and its transactions. */
final class Caller {
  private static final class Runner extends Thread {
    final Caller caller;

    Runner(Caller caller, Runnable work) {
      super(work, "rehearsed call " + caller.number);
      this.caller = caller;
      setDaemon(true); // A call that stays blocked must not keep the JVM alive.
    }
  }

  /** A statement without its values. */
  record Write(String shape, Sql.Kind kind) {
    boolean inserts() {
      return kind == Sql.Kind.INSERT || kind == Sql.Kind.UPSERT;
    }
  }

  final int number;
  final Execution execution;
  final Thread thread;
  final PausePoints pausePoints;

  /** By the connection that the program sees. */
  final Map<Object, Transaction> transactions =
      Collections.synchronizedMap(new IdentityHashMap<>());

  /** By JTA transaction, its only resource. Only the call's thread uses this map. */
  final Map<Object, VirtualResource> resources = new HashMap<>();

  /** By table, the statements with which the call has changed rows and committed that. */
  final Map<Table, Set<Write>> written = new LinkedHashMap<>();

  /** The conditions of all statements with which the call has asked for a lock. */
  final Set<String> conditions = new HashSet<>();

  /** The queries since the call's last commit of a write. */
  final List<SqlCommand> queries = new ArrayList<>();

  int loggedSteps;
  volatile CallOutcome outcome = CallOutcome.UNFINISHED;
  volatile boolean hasEnded;

  Caller(int number, Execution execution, PausePoints.Place pauseAt, Supplier<CallOutcome> call) {
    this.number = number;
    this.execution = execution;
    this.pausePoints = new PausePoints(pauseAt);
    this.thread = new Runner(this, () -> run(call));
  }

  /** Returns the call that the current thread makes, if it makes one. */
  static @Nullable Caller current() {
    return Thread.currentThread() instanceof Runner runner ? runner.caller : null;
  }

  private void run(Supplier<CallOutcome> call) {
    CallOutcome result = CallOutcome.UNFINISHED;
    try {
      result = call.get();
    } finally {
      Threads.current().inRuntime = true; // The thread runs no more code of the program.
      try {
        for (Transaction transaction : allTransactions()) {
          transaction.endWithCall(result.succeeded());
        }
        outcome = result;
      } catch (SQLException e) {
        outcome = CallOutcome.of(e);
      } finally {
        hasEnded = true;
        execution.schedule.pass(this);
        Threads.current().inRuntime = false;
      }
    }
  }

  List<Transaction> allTransactions() {
    synchronized (transactions) {
      return List.copyOf(transactions.values());
    }
  }

  /** Returns the uncommitted writes and the locks of each transaction that has any. */
  List<HeldLocks> heldLocks() {
    return allTransactions().stream()
        .map(Transaction::held)
        .filter(held -> !held.isEmpty())
        .toList();
  }

  boolean holdsLocks() {
    return !heldLocks().isEmpty();
  }
}
