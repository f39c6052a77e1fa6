package dev.redflag.rows.jdbc;

import dev.redflag.agent.mode.libraries.LibraryField;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.twins.shared.Hidden;
import dev.redflag.twins.shared.LibraryObjects;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The JTA transaction of the current thread. Without Narayana, there is none. */
public final class Narayana {
  static final String PACKAGE = "com.arjuna.ats.internal.jta.transaction.arjunacore.";

  /** The values of {@code Status.STATUS_ACTIVE} and {@code Status.STATUS_MARKED_ROLLBACK}. */
  private static final int ACTIVE = 0;

  private static final int MARKED_ROLLBACK = 1;

  private Narayana() {}

  private static @Nullable Object associated() {
    return Hidden.call(
        () -> LibraryObjects.callStatic(PACKAGE + "TransactionImple", "getTransaction"));
  }

  /** Returns the thread's transaction, unless it has begun to complete. */
  static @Nullable Object transaction() {
    Object transaction = associated();
    Object status = transaction == null ? null : Reflective.get(transaction, "getStatus");
    return (status instanceof Integer code && (code == ACTIVE || code == MARKED_ROLLBACK))
        ? transaction
        : null;
  }

  /** Returns true if the current thread has an open transaction. */
  public static boolean isActive() {
    return transaction() != null;
  }

  /**
   * Returns the number of resources that a transaction has enlisted, unless its release hides them.
   */
  static OptionalInt resourcesOf(Object transaction) {
    Object resources = LibraryField.ENLISTED_RESOURCES.of(transaction);
    if (resources instanceof Map<?, ?> map) {
      return OptionalInt.of(map.size());
    }
    // The field is null until the first resource is enlisted.
    return (resources == null
            && !LibraryField.ENLISTED_RESOURCES.isMissingIn(transaction.getClass()))
        ? OptionalInt.of(0)
        : OptionalInt.empty();
  }

  /**
   * Returns what frameworks keep with the thread's transaction, such as the sessions of Quarkus.
   */
  public static List<Object> attachments() {
    Object transaction = transaction();
    return (transaction != null
            && LibraryField.TRANSACTION_ATTACHMENTS.of(transaction) instanceof Map<?, ?> map)
        ? map.values().stream().filter(Objects::nonNull).<Object>map(value -> value).toList()
        : List.of();
  }

  /** Narayana's managers have no state of their own, so a new one serves as the program's. */
  private static Object manager() {
    try {
      String name = PACKAGE + "TransactionManagerImple";
      Class<?> type = Hidden.call(() -> LibraryObjects.find(name));
      return Objects.requireNonNull(type, name).getConstructor().newInstance();
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of Narayana is not supported", e);
    }
  }

  /** Runs work without the thread's transaction, so that a pool enlists nothing in it. */
  static <T> T suspended(SqlSupplier<T> work) throws SQLException {
    if (associated() == null) {
      return work.get();
    }
    Object transaction = Reflective.get(manager(), "suspend");
    try {
      return work.get();
    } finally {
      Reflective.call(manager(), "resume", transaction);
    }
  }

  /**
   * Makes a rehearsed call, and rolls back a transaction that it leaves open.
   *
   * @param joins whether the real call has its caller's transaction; this one gets a new one
   */
  public static CallOutcome around(boolean joins, Supplier<CallOutcome> call) {
    try {
      if (joins) {
        Reflective.call(manager(), "begin");
      }
      CallOutcome outcome = call.get();
      if (joins && outcome.succeeded()) {
        Reflective.call(manager(), "commit");
      }
      return outcome;
    } finally {
      if (isActive()) {
        Reflective.call(manager(), "rollback");
      }
    }
  }
}
