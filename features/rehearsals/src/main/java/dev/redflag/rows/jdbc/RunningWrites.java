package dev.redflag.rows.jdbc;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * The writes and commits that have passed the gate, and may still run. One that ended during a
 * rehearsal would look like damage. Safe for use by several threads.
 */
final class RunningWrites {
  /** A write that takes longer probably waits for a lock of the test. */
  private static final int MAX_MILLIS = 1_000;

  /** A hook does not see the end of a method, so the stack of the thread must show it. */
  private final Map<Thread, String> methods = Collections.synchronizedMap(new WeakHashMap<>());

  /** Notes that the current thread is inside a method of JDBC. */
  void add(String method) {
    methods.put(Thread.currentThread(), method);
  }

  /** Notes that the current thread waits for the end of a rehearsal instead. */
  void remove() {
    methods.remove(Thread.currentThread());
  }

  /** Waits until the other threads have left their methods. */
  void awaitOthers() {
    remove();
    List<Thread> threads;
    synchronized (methods) {
      threads = List.copyOf(methods.keySet());
    }
    for (Thread thread : threads) {
      for (int waited = 0; waited < MAX_MILLIS && isInside(thread); waited++) {
        LockSupport.parkNanos(1_000_000);
      }
    }
  }

  private boolean isInside(Thread thread) {
    String method = methods.get(thread);
    return Stream.of(thread.getStackTrace())
        .anyMatch(frame -> frame.getMethodName().equals(method));
  }
}
