package dev.redflag.rows.jdbc;

import dev.redflag.agent.mode.libraries.Library;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.analysis.finding.GeneratedNames;
import dev.redflag.runtime.thread.Prefixes;
import dev.redflag.twins.shared.Hidden;
import dev.redflag.twins.shared.LibraryObjects;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Lets a rehearsed call use JTA, so that its manager can commit nothing: the only resource of its
 * transaction is a {@link VirtualResource}. Callers have the hooks off.
 */
final class JtaGate {
  static final String SECOND_RESOURCE =
      "its JTA transaction has another resource than one connection of Agroal or an XADataSource";

  /** Narayana, and the classes that only pass calls on to another manager. */
  private static final Prefixes KNOWN_MANAGERS =
      Prefixes.of(
          Narayana.PACKAGE,
          "com.arjuna.ats.jta.cdi.",
          "com.arjuna.ats.jbossatx.jta.",
          "org.jboss.tm.",
          "org.hibernate.",
          "io.quarkus.");

  /** The value of {@code Status.STATUS_NO_TRANSACTION}. */
  private static final int NO_TRANSACTION = 6;

  /** The unknown manager with which the thread has last begun a transaction. */
  private final ThreadLocal<Optional<Object>> unknown = ThreadLocal.withInitial(Optional::empty);

  /** Returns true for a method of JTA that has a hook. */
  static boolean isOfJta(String signature) {
    return signature.startsWith("begin(") || signature.startsWith("enlistResource(");
  }

  /** Throws if a rehearsed call is about to use a manager or a resource that could commit. */
  void check(Object receiver, @Nullable Object[] arguments) {
    Caller caller = Caller.current();
    String type = receiver.getClass().getName();
    boolean isKnown = KNOWN_MANAGERS.match(type) || GeneratedNames.isGenerated(type);
    if (caller == null || JdbcGate.isInOneTimeCode()) {
      if (!isKnown && arguments.length == 0) {
        unknown.set(Optional.of(receiver));
      }
    } else if (!isKnown) {
      throw new IllegalStateException(caller.execution.loan.stop(isUnknown(receiver)));
    } else if (arguments.length > 0) {
      VirtualResource resource = virtualOf(arguments[0]);
      if (resource == null
          || !resource.equals(caller.resources.computeIfAbsent(receiver, key -> resource))) {
        throw new IllegalStateException(caller.execution.loan.stop(SECOND_RESOURCE));
      }
    }
  }

  private static String isUnknown(Object manager) {
    return "Redflag does not know the JTA manager of " + manager.getClass().getName();
  }

  private static @Nullable VirtualResource virtualOf(@Nullable Object resource) {
    if (resource != null
        && Proxy.isProxyClass(resource.getClass())
        && Proxy.getInvocationHandler(resource) instanceof VirtualXaConnection connection) {
      return connection.resource();
    }
    return resource instanceof VirtualResource virtual ? virtual : null;
  }

  /**
   * Returns why the current thread's transaction allows no rehearsal, as a clause, or null.
   *
   * @param hasConnection whether the thread has uncommitted work in a database
   */
  @Nullable String obstacle(boolean hasConnection) {
    Object manager = unknown.get().orElse(null);
    if (manager != null && !Reflective.get(manager, "getStatus").equals(NO_TRANSACTION)) {
      return isUnknown(manager);
    }
    Object transaction = Narayana.transaction();
    return transaction == null ? null : obstacleIn(transaction, hasConnection);
  }

  /** Returns why a transaction of Narayana allows no rehearsal, as a clause, or null. */
  static @Nullable String obstacleIn(Object transaction, boolean hasConnection) {
    OptionalInt resources = Narayana.resourcesOf(transaction);
    if (resources.isEmpty()) {
      return Library.NARAYANA.unsupported();
    }
    return resources.getAsInt() > (hasConnection ? 1 : 0) ? SECOND_RESOURCE : null;
  }

  /** Returns true for a pool of Agroal that enlists its connections. */
  static boolean enlists(Object source) {
    Class<?> agroal = LibraryObjects.find("io.agroal.api.AgroalDataSource");
    if (agroal == null || !agroal.isInstance(source)) {
      return false;
    }
    Object settings =
        Reflective.get(Reflective.get(source, "getConfiguration"), "connectionPoolConfiguration");
    return Reflective.get(settings, "transactionIntegration")
        .getClass()
        .getName()
        .contains("Narayana");
  }

  /** Returns what a call gets from a pool that {@link #enlists}: one connection per transaction. */
  static Connection open(Caller caller, Object key, SqlSupplier<Connection> opener)
      throws SQLException {
    Loan loan = caller.execution.loan;
    Loan.Source source = Narayana.suspended(() -> loan.open(key, () -> unwrap(opener.get())));
    Object transaction = Narayana.transaction();
    VirtualResource resource = transaction == null ? null : caller.resources.get(transaction);
    if (resource == null) {
      resource = new VirtualResource(new VirtualConnection(loan, source, opener));
      if (transaction != null) {
        enlist(transaction, resource);
      }
    } else if (!resource.connection.database.equals(source.database())) {
      throw loan.stop(SECOND_RESOURCE);
    }
    return resource.connection.reopen();
  }

  private static void enlist(Object transaction, VirtualResource resource) throws SQLException {
    try {
      Hidden.reveal(() -> Reflective.call(transaction, "enlistResource", resource));
    } catch (Exception e) { // Such as RollbackException, which is checked.
      throw new SQLException("the connection cannot join its transaction", e);
    }
  }

  /** Agroal's wrapper refuses each call in a transaction that it has not joined. */
  private static Connection unwrap(Connection wrapper) throws SQLException {
    return closingWith(
        wrapper.unwrap(Connection.class),
        // In a transaction, the pool would forget the connection that the test has enlisted.
        () ->
            Narayana.suspended(
                () -> {
                  wrapper.close();
                  return true;
                }));
  }

  /** Returns a view of a connection whose {@code close} closes its owner instead. */
  static Connection closingWith(Connection real, SqlSupplier<Boolean> close) {
    return (Connection)
        DriverObject.proxy(
            Connection.class,
            (proxy, method, arguments) ->
                method.getName().equals("close")
                    ? close.get()
                    : DriverCall.invoke(
                        real, method, arguments == null ? new Object[0] : arguments));
  }
}
