package dev.redflag.explore.runtime.hook;

import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.SchedulerLock;
import dev.redflag.explore.runtime.model.Wait;
import dev.redflag.explore.runtime.schedule.Progress;
import dev.redflag.explore.runtime.schedule.Scheduler;
import dev.redflag.explore.runtime.schedule.Turns;
import dev.redflag.explore.runtime.schedule.VirtualClock;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.mode.replay.Operation;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import org.jspecify.annotations.Nullable;

/**
 * Sockets, pipes and selectors. They stay real, but a controlled thread never blocks in them: its
 * descriptors are non-blocking, and where the JDK would poll, the thread waits in the model until
 * the descriptor is ready. This holds as long as every peer is in this JVM.
 */
public final class IoHooks {
  /** What a system call counts as, so that time passes in a loop that keeps trying to read. */
  private static final int ITERATIONS_PER_OPERATION = 1_000;

  /** The JDK's status of an operation that would block. */
  private static final int UNAVAILABLE = -2;

  /** How long a client waits for room in a backlog: about as long as the kernel would try. */
  private static final long BACKLOG_MILLIS = 120_000;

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

    /** Returns true until a descriptor is closed. */
    boolean isOpen(Object descriptor);

    /** Returns true if a buffer has bytes between its position and its limit. */
    boolean hasRemaining(Object buffer);

    /** Frees the port of a socket. Its owner still closes the descriptor. */
    void stopListening(Object descriptor);
  }

  private record Readiness(Descriptors jdk, Object descriptor, int event) implements Wait.Resource {
    @Override
    public boolean isAvailable() {
      ThreadState state = Threads.current();
      boolean outer = state.enterRuntime();
      try {
        return Peers.isAnyForeign() || jdk.isReady(descriptor, event);
      } finally {
        state.inRuntime = outer;
      }
    }

    @Override
    public @Nullable ProgramThread owner() {
      return null;
    }

    @Override
    public boolean awaitsClient() {
      return Peers.listens(descriptor);
    }

    @Override
    public String description() {
      return descriptor instanceof Integer ? "a channel of its selector" : "a socket or a pipe";
    }
  }

  /** Room in the backlog of a port of this JVM. */
  private static final class Backlog implements Wait.Resource {
    private final int port;
    private final Object socket;
    private final long stateOffset;
    private final int connecting;

    /** Whether the last look has found room. Guarded by the scheduler's lock. */
    private boolean hadRoom = true;

    Backlog(int port, Object socket) {
      this.port = port;
      this.socket = socket;
      this.stateOffset = Memory.offset(socket.getClass(), "state");
      this.connecting = Memory.U.getIntVolatile(socket, stateOffset);
    }

    /** The state of the client's socket changes if another thread closes it. */
    private boolean blocks() {
      return Peers.isFull(port) && Memory.U.getIntVolatile(socket, stateOffset) == connecting;
    }

    /**
     * Returns true if the backlog is full, unless a wait has timed out. Another client may have
     * taken the room.
     */
    boolean needsWait() {
      SchedulerLock.lock();
      try {
        boolean timedOut = !hadRoom;
        hadRoom = false;
        return !timedOut && blocks();
      } finally {
        SchedulerLock.unlock();
      }
    }

    @Override
    public boolean isAvailable() {
      hadRoom = !blocks();
      return hadRoom;
    }

    @Override
    public @Nullable ProgramThread owner() {
      return null;
    }

    @Override
    public String description() {
      return "a server to accept a connection";
    }
  }

  private static volatile @Nullable Descriptors descriptors;

  private IoHooks() {}

  public static void install(Descriptors jdk) {
    descriptors = jdk;
  }

  /** Frees the ports of a program that has ended, as the end of its process would. */
  public static void onProgramEnd() {
    Descriptors jdk = descriptors;
    for (Object listener : Peers.forget()) {
      if (jdk != null) {
        jdk.stopListening(listener);
      }
    }
  }

  /** Runs before an operation that would block on a descriptor. */
  public static void onOperation(Object descriptor, boolean writes) {
    Descriptors jdk = descriptors;
    ProgramThread me = PointHooks.controlled();
    if (jdk != null && me != null) {
      Progress.count();
      me.iterations += ITERATIONS_PER_OPERATION;
      ThreadState state = me.detectorState();
      boolean outer = state.enterRuntime();
      try {
        jdk.prepare(descriptor, writes);
      } finally {
        state.inRuntime = outer;
      }
    }
  }

  /**
   * Runs after a channel in blocking mode has written to its descriptor, and returns the result for
   * the JDK. A blocking descriptor takes every byte, so the JDK repeats only a write that took
   * none.
   *
   * @param total holds the number of bytes that this call of the channel has written so far
   * @param complete whether no byte remains
   */
  public static long afterWrite(long result, long[] total, boolean complete) {
    if (result <= 0) {
      return result;
    }
    total[0] += result;
    return complete ? total[0] : UNAVAILABLE;
  }

  /** Runs after a socket has begun to listen. */
  public static void onListen(Object descriptor, int backlog) {
    Peers.onListen(descriptor, portOf(descriptor), backlog);
  }

  /**
   * Runs before a socket connects, and lets the server run if its backlog is full. The kernel would
   * block the thread in real time.
   *
   * @param millis the timeout, or 0. With one, the JDK polls and does not block.
   */
  public static void beforeConnect(int port, int millis, Object socket) {
    ProgramThread me = millis == 0 ? WaitHooks.blocking() : null;
    if (me == null) {
      return;
    }
    Backlog backlog = new Backlog(port, socket);
    while (backlog.needsWait()) {
      if (WaitHooks.tryBlock(
          me, Wait.Kind.RESOURCE, backlog, VirtualClock.toNanos(BACKLOG_MILLIS))) {
        WaitHooks.finish(me);
      }
    }
  }

  /**
   * Runs after a socket has begun to connect.
   *
   * @param port the remote port, or -1 for a datagram or a Unix domain socket
   */
  public static void onConnect(int port) {
    ProgramThread me = PointHooks.controlled();
    SchedulerLock.lock();
    try {
      boolean overflows = Peers.onConnect(port);
      Scheduler scheduler = Turns.schedulerOf(me);
      if (scheduler != null && overflows) {
        scheduler.outside().onRetransmission();
      }
    } finally {
      SchedulerLock.unlock();
    }
  }

  /** Runs after a socket has accepted a connection. */
  public static void onAccept(Object descriptor) {
    int port = portOf(descriptor);
    ProgramThread me = PointHooks.controlled();
    SchedulerLock.lock();
    try {
      boolean own = Peers.onAccept(port);
      Scheduler scheduler = Turns.schedulerOf(me);
      if (scheduler != null && !own) {
        scheduler.referee().markUncontrolled(Peers.CAUSE);
      }
    } finally {
      SchedulerLock.unlock();
    }
  }

  static boolean isOpen(Object descriptor) {
    Descriptors jdk = descriptors;
    return jdk != null && jdk.isOpen(descriptor);
  }

  /** Returns true if a channel has yet to write some bytes of a buffer. */
  public static boolean hasRemaining(@Nullable Object buffer) {
    Descriptors jdk = descriptors;
    return jdk != null && buffer != null && jdk.hasRemaining(buffer);
  }

  private static int portOf(Object descriptor) {
    Descriptors jdk = descriptors;
    ThreadState state = Threads.current();
    boolean outer = state.enterRuntime();
    try {
      return jdk == null ? -1 : jdk.localPort(descriptor);
    } finally {
      state.inRuntime = outer;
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
    if (!Peers.isAnyForeign()) {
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
        scheduler.stall(me, Peers.CAUSE, System.nanoTime());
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
