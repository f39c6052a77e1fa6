package dev.redflag.rows.jdbc;

import java.lang.ref.WeakReference;
import java.sql.Connection;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;

/** Knows the connections on which each thread has uncommitted work. Safe for several threads. */
final class OpenTransactions {
  private record Use(WeakReference<Connection> connection, WeakReference<Thread> thread) {}

  /** The latest use comes first. A pool's wrapper therefore follows the driver's connection. */
  private final Deque<Use> uses = new ArrayDeque<>();

  /** Notes that the current thread uses a connection in a transaction. */
  synchronized void add(Connection connection) {
    remove(connection);
    uses.addFirst(
        new Use(new WeakReference<>(connection), new WeakReference<>(Thread.currentThread())));
  }

  /** Notes that a transaction has ended. */
  synchronized void remove(Connection connection) {
    uses.removeIf(use -> use.connection.refersTo(connection) || use.connection.refersTo(null));
  }

  synchronized boolean contains(Connection connection) {
    return uses.stream().anyMatch(use -> use.connection.refersTo(connection));
  }

  /** Returns true if no thread has an open transaction. */
  synchronized boolean isEmpty() {
    return uses.stream().allMatch(use -> use.connection.refersTo(null));
  }

  /** Returns the connections of the current thread, the latest first. */
  synchronized List<Connection> ofCurrentThread() {
    return uses.stream()
        .filter(use -> use.thread.refersTo(Thread.currentThread()))
        .map(use -> use.connection.get())
        .filter(Objects::nonNull)
        .toList();
  }
}
