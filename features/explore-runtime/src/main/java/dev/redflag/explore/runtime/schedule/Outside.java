package dev.redflag.explore.runtime.schedule;

import java.util.ArrayList;
import java.util.List;

/**
 * What may still wake a controlled thread from outside: a child process, the garbage collector, or
 * another service of the JVM. Guarded by the scheduler's lock.
 */
public final class Outside {
  /** The real time that a service gets to react after it was started or woken. */
  private static final long SERVICE_NANOS = 20 * VirtualClock.NANOS_PER_MILLI;

  /** The real time that reference queues, cleaners and finalizers get after a collection. */
  private static final long COLLECTOR_NANOS = 300 * VirtualClock.NANOS_PER_MILLI;

  /** The threads that may be waiting for a child process. They outlive a schedule. */
  private static final List<Thread> REAPERS = new ArrayList<>();

  private boolean involved;
  private long reactsUntil;

  /** Notes that a controlled thread starts or wakes a thread that has no model. */
  public void onService(Thread thread) {
    if (thread.getName().startsWith("process reaper") && !REAPERS.contains(thread)) {
      REAPERS.add(thread);
    }
    expectReaction(SERVICE_NANOS);
  }

  /** Notes that a controlled thread has asked for a garbage collection. */
  public void onCollection() {
    expectReaction(COLLECTOR_NANOS);
  }

  /** Notes that the kernel may have dropped a packet, which it sends again in real time. */
  public void onRetransmission() {
    expectReaction(SERVICE_NANOS);
  }

  private void expectReaction(long nanos) {
    long until = System.nanoTime() + nanos;
    reactsUntil = (involved && reactsUntil - until > 0) ? reactsUntil : until;
    involved = true;
  }

  /** Returns true if this schedule has given work to a thread outside control. */
  boolean isInvolved() {
    return involved;
  }

  /** Returns true if a thread outside control has had too little time to react. */
  boolean mayReact() {
    return involved && System.nanoTime() - reactsUntil < 0;
  }

  /** Returns true if a child process is running. */
  boolean hasChildProcess() {
    for (int i = REAPERS.size() - 1; i >= 0; i--) {
      Thread.State state = REAPERS.get(i).getState();
      if (state == Thread.State.TERMINATED) {
        REAPERS.remove(i);
      } else if (state != Thread.State.TIMED_WAITING) { // An idle one awaits its keep-alive time.
        return true;
      }
    }
    return false;
  }
}
