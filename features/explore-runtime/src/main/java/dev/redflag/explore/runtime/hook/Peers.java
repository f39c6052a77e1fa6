package dev.redflag.explore.runtime.hook;

import dev.redflag.explore.runtime.model.SchedulerLock;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds out whether the other end of a socket is in another process, or may come from one. */
public final class Peers {
  /** Why a schedule with a foreign peer is not controlled. */
  public static final String CAUSE = "blocking I/O with another process";

  /** A port on which this JVM has listened. */
  private static final class Port {
    final WeakReference<Object> listener;
    final int backlog;

    /** The connections that this JVM has made to the port, and has not accepted yet. */
    int pending;

    Port(Object listener, int backlog) {
      this.listener = new WeakReference<>(listener);
      this.backlog = backlog;
    }
  }

  /** Guarded by the scheduler's lock. */
  private static final Map<Integer, Port> PORTS = new HashMap<>();

  /** The descriptors of the sockets that have listened. Guarded by the scheduler's lock. */
  private static final List<WeakReference<Object>> LISTENERS = new ArrayList<>();

  private static volatile boolean foreign;

  private Peers() {}

  /** Forgets the peers of a program that has ended, and returns its sockets that still listen. */
  static List<Object> forget() {
    SchedulerLock.lock();
    try {
      List<Object> open = new ArrayList<>();
      for (WeakReference<Object> reference : LISTENERS) {
        Object listener = reference.get();
        if (listener != null && IoHooks.isOpen(listener)) {
          open.add(listener);
        }
      }
      foreign = false;
      LISTENERS.clear();
      return open;
    } finally {
      SchedulerLock.unlock();
    }
  }

  /** Returns true if some descriptor may have its peer in another process. */
  public static boolean isAnyForeign() {
    return foreign;
  }

  static void onListen(Object descriptor, int port, int backlog) {
    SchedulerLock.lock();
    try {
      PORTS.put(port, new Port(descriptor, backlog));
      for (int i = LISTENERS.size() - 1; i >= 0; i--) {
        Object listener = LISTENERS.get(i).get();
        if (listener == null || !IoHooks.isOpen(listener)) {
          LISTENERS.remove(i);
        }
      }
      LISTENERS.add(new WeakReference<>(descriptor));
    } finally {
      SchedulerLock.unlock();
    }
  }

  /**
   * Notes a connection that this JVM makes, and returns true if it exceeds the backlog of one of
   * its own ports. The caller holds the scheduler's lock.
   */
  static boolean onConnect(int number) {
    Port port = number <= 0 ? null : PORTS.get(number);
    if (port == null) {
      foreign = true;
      return false;
    }
    return ++port.pending > port.backlog;
  }

  /**
   * Returns true if a port of this JVM has a full backlog. The caller holds the scheduler's lock.
   */
  static boolean isFull(int number) {
    Port port = PORTS.get(number);
    // Linux queues one connection more than the backlog says.
    Object listener = (port != null && port.pending > port.backlog) ? port.listener.get() : null;
    return listener != null && IoHooks.isOpen(listener);
  }

  /**
   * Notes an accepted connection, and returns true if this JVM has made it. The caller holds the
   * scheduler's lock.
   */
  static boolean onAccept(int number) {
    Port port = PORTS.get(number);
    if (port == null || port.pending == 0) {
      foreign = true;
      return false;
    }
    port.pending--;
    return true;
  }

  /**
   * Returns true if a client could end a wait. The caller holds the scheduler's lock.
   *
   * @param awaited a descriptor, or the number of a selector, which may watch any socket
   */
  @SuppressWarnings("ReferenceEquality")
  static boolean listens(Object awaited) {
    for (int i = 0; i < LISTENERS.size(); i++) {
      Object listener = LISTENERS.get(i).get();
      if (listener != null
          && IoHooks.isOpen(listener)
          && (listener == awaited || awaited instanceof Integer)) {
        return true;
      }
    }
    return false;
  }
}
