package dev.redflag.agent.mode.rows.jdbc;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What a rehearsed call sees as a connection. Its transactions exist only as savepoints. */
final class VirtualConnection implements InvocationHandler {
  final Loan loan;
  final LentDatabase database;

  /** The object that the program holds. */
  final Connection visible;

  private final Loan.Source source;

  /** Null if the program holds a real connection, whose calls are intercepted. */
  private final @Nullable SqlSupplier<Connection> opener;

  private @Nullable Connection successor;

  /** Creates a connection in place of the one that the opener would return. */
  VirtualConnection(Loan loan, Loan.Source source, SqlSupplier<Connection> opener) {
    this.loan = loan;
    this.source = source;
    this.database = source.database();
    this.opener = opener;
    this.visible = (Connection) DriverObject.proxy(Connection.class, this);
  }

  /** Takes the place of a connection that the program has opened before the rehearsal. */
  VirtualConnection(Loan loan, Connection kept) throws SQLException {
    this.loan = loan;
    this.source = loan.borrow(kept);
    this.database = source.database();
    this.opener = null;
    this.visible = kept;
  }

  /**
   * Returns true if the program has kept this object beyond its rehearsal, for example in a pool of
   * its own. It must then act as the real one would.
   */
  boolean hasOutlivedRehearsal() {
    Caller caller = Caller.current();
    return loan.isOver() && (caller == null || !caller.execution.loan.equals(loan));
  }

  private synchronized Connection successor() throws SQLException {
    if (successor == null) {
      successor = opener == null ? visible : opener.get();
    }
    return successor;
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] given)
      throws SQLException {
    @Nullable Object[] arguments = given == null ? new Object[0] : given;
    Object answer = DriverObject.answerAboutProxy(proxy, method.getName(), arguments);
    if (answer != null) {
      return answer;
    }
    return hasOutlivedRehearsal()
        ? DriverCall.invoke(successor(), method, arguments)
        : HookSwitch.withoutHooks(() -> call(method, arguments));
  }

  /** Returns the state of this connection in the current call. */
  Transaction transaction() throws SQLException {
    Caller caller = Caller.current();
    if (caller == null) {
      throw loan.stop("it passes its connection to another thread");
    }
    return caller.transactions.computeIfAbsent(
        visible, key -> new Transaction(caller, source, opener == null));
  }

  private @Nullable Object call(Method method, @Nullable Object[] arguments) throws SQLException {
    Transaction transaction = transaction();
    Object argument = arguments.length == 0 ? null : arguments[0];
    switch (method.getName()) {
      case "commit" -> transaction.commit();
      case "rollback" -> {
        if (argument instanceof Savepoint savepoint) {
          transaction.rollBackTo(savepoint);
        } else {
          transaction.rollback();
        }
      }
      case "close", "abort" -> {
        transaction.isClosed = true;
        transaction.rollback();
      }
      case "setAutoCommit" -> {
        if (Boolean.TRUE.equals(argument)) {
          transaction.commit();
        }
        transaction.autoCommit = Boolean.TRUE.equals(argument);
      }
      case "setTransactionIsolation" ->
          transaction.isolation = (Integer) Objects.requireNonNull(argument);
      case "setReadOnly" -> transaction.readOnly = Boolean.TRUE.equals(argument);
      case "setSchema" -> requireCurrent(argument, database.connection.getSchema());
      case "setCatalog" -> requireCurrent(argument, database.connection.getCatalog());
      default -> {
        // The remaining methods without a result, such as setNetworkTimeout, are hints.
        return method.getReturnType() == void.class ? null : answer(method, arguments, transaction);
      }
    }
    return null;
  }

  private @Nullable Object answer(
      Method method, @Nullable Object[] arguments, Transaction transaction) throws SQLException {
    return switch (method.getName()) {
      case "getAutoCommit" -> transaction.autoCommit;
      case "getTransactionIsolation" -> transaction.isolation;
      case "isReadOnly" -> transaction.readOnly;
      case "isClosed" -> transaction.isClosed;
      case "isValid" -> !transaction.isClosed;
      case "setSavepoint" -> transaction.setSavepoint();
      case "createStatement", "prepareStatement", "prepareCall" ->
          new VirtualStatement(this, method, arguments).visible;
      default -> {
        loan.check();
        yield new DriverObject(database.connection, this, null).call(method, arguments);
      }
    };
  }

  private void requireCurrent(@Nullable Object requested, @Nullable String current)
      throws SQLException {
    if (!String.valueOf(requested).equalsIgnoreCase(String.valueOf(current))) {
      throw loan.stop("it changes the schema of its connection");
    }
  }
}
