package dev.redflag.explore.runtime.strategy;

import dev.redflag.explore.runtime.model.Point;
import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.Wait;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Wakes the threads that poll, so that they see intermediate states. Without this, a sleep would
 * end only when no other thread can run. A wake-up here passes no deadline of another kind, so no
 * timeout expires because of it.
 */
public final class Pollers {
  /** How long, and how often, threads may stall in one schedule. */
  private static final long STALL_NANOS = 250_000_000;

  private static final int STALLS = 3;

  /** The steps after which busy threads first let a poller run. */
  private static final int FIRST_INTERVAL = 100;

  private long stallNanosLeft = STALL_NANOS;
  private int stallsLeft = STALLS;

  /** The poll that busy threads have woken last, and its wake-ups. */
  private Point poll = Point.NONE;

  private int wakeUps;
  private int busySteps;

  /**
   * Returns true if the main thread or test code sleeps in a polling loop, or inside a library's
   * method. A background thread that sleeps in a loop is more likely to be a timer.
   */
  public static boolean polls(ProgramThread thread) {
    if (!thread.awaits(Wait.Kind.TIME) || (thread.index != 0 && !thread.call.test)) {
      return false;
    }
    Point call = thread.call;
    boolean plainSleep = call.method.startsWith("sleep");
    return !plainSleep || call.inLoop || thread.outerCall.inLoop;
  }

  /** Returns the wake-up of a poller while all ready threads stall, if the budget allows one. */
  @Nullable WakeUp onStall(List<ProgramThread> waiting, long now) {
    ProgramThread poller = next(waiting);
    if (poller == null || stallsLeft == 0 || poller.deadline() - now > stallNanosLeft) {
      return null;
    }
    stallsLeft--;
    stallNanosLeft -= poller.deadline() - now;
    return new WakeUp(poller, WakeUp.Kind.TIMEOUT);
  }

  /**
   * Counts a step of a busy thread, and returns the wake-up of a poller if one is due. The interval
   * doubles with each wake-up of the same poll, so that its own limit is not used up.
   */
  @Nullable WakeUp onBusyStep(List<ProgramThread> waiting, long now) {
    ProgramThread poller = next(waiting);
    if (poller == null) {
      return null;
    } else if (poller.call != poll) {
      poll = poller.call;
      wakeUps = 0;
      busySteps = 0;
    }
    if (++busySteps < (long) FIRST_INTERVAL << wakeUps) {
      return null;
    }
    busySteps = 0;
    boolean brief = ++wakeUps < STALLS && (poller.deadline() - now) * wakeUps <= STALL_NANOS;
    return new WakeUp(poller, brief ? WakeUp.Kind.TIMEOUT : WakeUp.Kind.HASTY);
  }

  /**
   * Returns the thread with the earliest deadline if it polls. Threads of a set-up do not count.
   */
  private static @Nullable ProgramThread next(List<ProgramThread> waiting) {
    ProgramThread first = null;
    for (int i = 0; i < waiting.size(); i++) {
      ProgramThread thread = waiting.get(i);

      if (!thread.isBystander()
          && thread.deadline() < (first == null ? Wait.NEVER : first.deadline())) {
        first = thread;
      }
    }
    return (first != null && polls(first)) ? first : null;
  }
}
