package dev.redflag.rows.jdbc;

import dev.redflag.twins.shared.Hidden;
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

  /** Null if the program holds a real connection, whose calls are intercepted. */
  private final @Nullable SqlSupplier<Connection> opener;

  /** Both calls may use a connection that one has opened. A real one has a state per call. */
  private final ConnectionState state;

  private @Nullable Connection successor;

  /** Whether a JTA transaction decides about the commit. */
  private volatile boolean isEnlisted;

  private volatile boolean hadAutoCommit;

  /** Creates a connection in place of the one that the opener would return. */
  VirtualConnection(Loan loan, Loan.Source source, SqlSupplier<Connection> opener) {
    this.loan = loan;

    this.database = source.database();
    this.opener = opener;
    this.state = new ConnectionState(source);
    this.visible = (Connection) DriverObject.proxy(Connection.class, this);
  }

  /** Takes the place of a connection that the program has opened before the rehearsal. */
  VirtualConnection(Loan loan, Connection kept) throws SQLException {
    this.loan = loan;
    Loan.Source source = loan.borrow(kept);
    this.database = source.database();
    this.opener = null;
    this.state = new ConnectionState(source);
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
    if (opener == null) {
      return visible;
    } else if (successor == null) {
      Connection opened = opener.get();
      // A later rehearsal must not take these settings for those of its own call.
      Hidden.call(() -> state.applyTo(opened));
      successor = opened;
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
    if (!hasOutlivedRehearsal()) {
      return Hidden.call(() -> call(method, arguments));
    }
    return (method.getName().equals("isClosed") && wasClosed())
        ? true
        : DriverCall.invoke(successor(), method, arguments);
  }

  /** A program may ask a connection that it has closed whether it needs a new one. */
  private synchronized boolean wasClosed() {
    return state.isClosed && successor == null;
  }

  /** Returns the state of this connection in the current call. */
  Transaction transaction() throws SQLException {
    Caller caller = Caller.current();
    if (caller == null) {
      throw loan.stop("it passes its connection to another thread");
    }
    return caller.transactions.computeIfAbsent(
        visible, key -> new Transaction(caller, this, state, opener == null));
  }

  /** Joins a JTA transaction. Until that completes, closing the connection keeps its work. */
  void enlist() {
    if (!isEnlisted) {
      isEnlisted = true;
      hadAutoCommit = state.autoCommit;
      state.autoCommit = false;
    }
  }

  /** Ends the JTA transaction, and returns true. */
  boolean complete(boolean commits) throws SQLException {
    try {
      if (commits) {
        transaction().commit();
      } else {
        transaction().rollback();
      }
      return true;
    } finally {
      isEnlisted = false;
      state.autoCommit = hadAutoCommit;
    }
  }

  /** Returns the connection as a new handle, after the program may have closed an earlier one. */
  Connection reopen() {
    state.isClosed = false;
    return visible;
  }

  private @Nullable Object call(Method method, @Nullable Object[] arguments) throws SQLException {
    Transaction transaction = transaction();
    ConnectionState settings = transaction.state;
    if (method.getName().matches("set(?!AutoCommit|Savepoint|Schema|Catalog).*")) {
      settings.remember(new Invocation(method, arguments));
    }
    Object argument = arguments.length == 0 ? null : arguments[0];
    if (isEnlisted
        && (method.getName().equals("commit")
            || (method.getName().equals("setAutoCommit") && Boolean.TRUE.equals(argument)))) {
      throw new SQLException("a connection in a JTA transaction cannot commit");
    }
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
        settings.isClosed = true;
        if (!isEnlisted) {
          transaction.rollback();
        }
      }
      case "setAutoCommit" -> {
        settings.autoCommit = Boolean.TRUE.equals(argument);
        if (settings.autoCommit) {
          transaction.commit();
        }
      }
      case "setTransactionIsolation" ->
          settings.isolation = (Integer) Objects.requireNonNull(argument);
      case "setReadOnly" -> settings.readOnly = Boolean.TRUE.equals(argument);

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
      case "getAutoCommit" -> transaction.state.autoCommit;
      case "getTransactionIsolation" -> transaction.state.isolation;
      case "isReadOnly" -> transaction.state.readOnly;
      case "isClosed" -> transaction.state.isClosed;
      case "isValid" -> !transaction.state.isClosed;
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
