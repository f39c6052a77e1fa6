package dev.redflag.runtime.thread;

import dev.redflag.runtime.memory.Memory;
import org.jspecify.annotations.NullMarked;

/**
 * What one test has done that concerns other threads. Any thread may set a flag, and none clears
 * one.
 */
@NullMarked
public final class Contacts {
  private static final Class<?> FORK_JOIN_TASK =
      Memory.jdkClass("java.util.concurrent.ForkJoinTask");

  /**
   * The test has started a thread, or given one a task. At its end, sharing an object counts too.
   */
  public volatile boolean usedThread;

  /** The test has woken a thread, written to a socket, or used an object after another thread. */
  public volatile boolean signalled;

  /**
   * Threads that have nothing to do with the test may be ordered after it: through a fence, which
   * names no object, or through the framework and a test that runs beside it.
   */
  public volatile boolean hasStrayEdges;

  /** A thread of one twin has read from a socket what a thread of the other twin has written. */
  public volatile boolean hasConnectedTwins;

  /** Two threads have shared a class of the project. */
  public volatile boolean sharedAClass;

  /**
   * Notes a submitted task. A worker may run a forked one, even if its submitter does this time.
   */
  public void onSubmit(Object task) {
    if (!usedThread && FORK_JOIN_TASK.isInstance(task)) {
      usedThread = true;
    }
  }
}
