package dev.redflag.runtime.lone;

/** Asks the JVM what a thread is doing. */
public interface ThreadProbe {
  /** The state of a thread, in the distinctions that matter for a lone thread. */
  enum Status {
    /** It runs or is about to, or the JVM does not say. */
    RUNNING,

    /** It is in native code, which is usually a wait for input. */
    NATIVE,

    /** It is in {@code Object.wait} or {@code join}, without a timeout. */
    WAITING,

    /** It is parked by a synchronizer of the JDK, without a timeout. */
    PARKED,

    /** It is parked by a synchronizer of the JDK, with a timeout. */
    PARKED_WITH_TIMEOUT,

    /** It sleeps or waits with a timeout, or other code than the JDK's has parked it. */
    SLEEPING,

    ENDED
  }

  /** Returns the status of a thread, given its id in the JVM. */
  Status status(Thread thread, long id);

  /** Returns the CPU time that a thread has used, or -1 if it is not known. */
  long cpuNanos(Thread thread, long id);
}
