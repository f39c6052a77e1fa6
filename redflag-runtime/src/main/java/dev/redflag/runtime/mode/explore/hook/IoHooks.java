package dev.redflag.runtime.mode.explore.hook;

import dev.redflag.runtime.mode.explore.model.Operation;
import dev.redflag.runtime.mode.explore.model.ProgramThread;
import dev.redflag.runtime.mode.explore.model.SchedulerLock;
import dev.redflag.runtime.mode.explore.model.Wait;
import dev.redflag.runtime.mode.explore.schedule.Progress;
import dev.redflag.runtime.mode.explore.schedule.Scheduler;
import dev.redflag.runtime.mode.explore.schedule.Turns;
import dev.redflag.runtime.mode.explore.schedule.VirtualClock;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Sockets, pipes and selectors. They stay real, but a controlled thread never blocks in them: its
 * descriptors are non-blocking, and where the JDK would poll, the thread waits in the model until
 * the descriptor is ready. This holds as long as every peer is in this JVM.
 */
public final class IoHooks {
  private static final String OTHER_PROCESS = "blocking I/O with another process";

  /** The JDK's operations on descriptors, which the boot loader's code cannot name. */
  public interface Descriptors {
    /** Returns the event of a descriptor that has input. */
    int inputEvent();

    /** Returns true if an operation would not block. The descriptor may be an {@link Integer}. */
    boolean isReady(Object descriptor, int event);

    /** Makes a descriptor non-blocking, and has it send without delay if it is about to write. */
    void prepare(Object descriptor, boolean writes);

    /** Returns the port to which a socket is bound, or -1. */
    int localPort(Object descriptor);
  }

  private record Readiness(Descriptors jdk, Object descriptor, int event) implements Wait.Resource {
    @Override
    public boolean isAvailable() {
      ThreadState state = Threads.current();
      boolean outer = state.enterRuntime();
      try {
        return foreign || jdk.isReady(descriptor, event);
      } finally {
        state.inRuntime = outer;
      }
    }

    @Override
    public @Nullable ProgramThread owner() {
      return null;
    }

    @Override
    public String description() {
      return descriptor instanceof Integer ? "a channel of its selector" : "a socket or a pipe";
    }
  }

  private static volatile @Nullable Descriptors descriptors;

  /** The ports on which this JVM has listened. Guarded by the scheduler's lock. */
  private static final BitSet PORTS = new BitSet();

  /** Whether some descriptor may have its peer in another process. */
  private static volatile boolean foreign;

  private IoHooks() {}

  public static void install(Descriptors jdk) {
    descriptors = jdk;
  }

  /** Forgets the peers of a program that has ended. */
  public static void forgetPeers() {
    foreign = false;
  }

  /** Runs before an operation that would block on a descriptor. */
  public static void onOperation(Object descriptor, boolean writes) {
    Descriptors jdk = descriptors;
    ProgramThread me = PointHooks.controlled();
    if (jdk != null && me != null) {
      Progress.count();
      ThreadState state = me.detectorState();
      boolean outer = state.enterRuntime();
      try {
        jdk.prepare(descriptor, writes);
      } finally {
        state.inRuntime = outer;
      }
    }
  }

  /** Runs after a socket has begun to listen. */
  public static void onListen(Object descriptor) {
    Descriptors jdk = descriptors;
    int port = jdk == null ? -1 : jdk.localPort(descriptor);
    SchedulerLock.lock();
    try {
      PORTS.set(Math.max(0, port));
    } finally {
      SchedulerLock.unlock();
    }
  }

  /**
   * Runs after a socket has begun to connect.
   *
   * @param port the remote port, or -1 for a datagram or a Unix domain socket
   */
  public static void onConnect(int port) {
    SchedulerLock.lock();
    try {
      if (port <= 0 || !PORTS.get(port)) {
        foreign = true;
      }
    } finally {
      SchedulerLock.unlock();
    }
  }

  /**
   * Runs before the JDK polls a descriptor, and returns the timeout for the real call.
   *
   * @param event the awaited event, or 0 for input
   * @param millis the timeout; negative for none
   */
  public static long beforePoll(Object descriptor, int event, long millis) {
    Descriptors jdk = descriptors;
    ProgramThread me = millis == 0 ? null : WaitHooks.blocking();
    if (jdk == null || me == null) {
      return millis;
    }
    int wanted = event == 0 ? jdk.inputEvent() : event;
    if (!foreign) {
      long nanos = millis < 0 ? Long.MAX_VALUE : VirtualClock.toNanos(millis);
      if (WaitHooks.tryBlock(
          me, Wait.Kind.RESOURCE, new Readiness(jdk, descriptor, wanted), nanos)) {
        WaitHooks.finish(me);
      }
      return 0;
    }
    SchedulerLock.lock();
    try {
      Scheduler scheduler = Turns.schedulerOf(me);
      if (scheduler != null) {
        scheduler.stall(me, OTHER_PROCESS, System.nanoTime());
      }
    } finally {
      SchedulerLock.unlock();
    }
    Turns.dispatch(null);
    return millis;
  }

  /** Runs after the JDK has polled, and lets a thread that has lost its turn wait for it. */
  public static void afterPoll() {
    ProgramThread me = PointHooks.controlled();
    if (me != null && me.status == ProgramThread.Status.STALLED) {
      Turns.step(me, Operation.RESUME, null, null);
      Turns.checkExit(me, true);
    }
  }
}
