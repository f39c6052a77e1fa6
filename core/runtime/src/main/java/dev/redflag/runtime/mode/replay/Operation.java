package dev.redflag.runtime.mode.replay;

/** What a thread does in one step. Schedule files contain these names. */
public enum Operation {
  /** Runs the thread's first instructions. */
  START,
  /** Ends the thread, or returns from the test. */
  END,
  /** Enters a monitor. */
  LOCK,
  /** Reads a volatile field, or a plain location that has a data race. */
  READ,
  /** Writes a volatile field, or a plain location that has a data race. */
  WRITE,
  /** Calls a method of a thread, a synchronizer, or a JDK object that has a data race. */
  CALL,
  /** Calls {@code Thread.yield} or {@code Thread.onSpinWait}. */
  YIELD,
  /** Continues a loop that has run for a long time without another step. */
  LOOP,
  /** Continues after a wait, a park, a sleep or blocking I/O. */
  RESUME,
  /** Is the one of several waiting threads that {@code notify} wakes. */
  NOTIFIED,
  /** Ends a sleep or a timed wait at its deadline, although other threads could still run. */
  TIMEOUT,
  /** Returns from a wait although nothing has woken it. */
  SPURIOUS,
  /** Begins a class initializer. */
  INITIALIZE
}
