package dev.redflag.agent.mode.full;

import dev.redflag.agent.lifecycle.Guarded;
import dev.redflag.runtime.shadow.HeapGrowth;
import dev.redflag.runtime.shadow.ShadowRoom;
import dev.redflag.runtime.shadow.ShadowTable;
import dev.redflag.runtime.shadow.Sweeper;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.work.RunningTests;
import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicBoolean;
import jdk.internal.ref.CleanerFactory;

/**
 * Has the runtime's tables swept after collections, and what the heap holds then looked at, in the
 * thread that the JVM has for its own cleaning: no thread of ours can be seen. Each time an object
 * that nobody holds is entered there, which the next collection finds.
 */
final class Sweeping implements Runnable, HeapGrowth.Heap {
  /** Collections that follow one another faster are left to the next one. */
  private static final long PERIOD_NANOS = 1_000_000_000L;

  private final HeapGrowth growth = new HeapGrowth(this);
  private long last = System.nanoTime();

  /** Set if the heap was too full to ask for the next notification. */
  private final AtomicBoolean hasStopped = new AtomicBoolean();

  /** From now on it is swept. Where the JVM has no such thread, insertions alone sweep. */
  void begin() {
    try {
      enter();
      ShadowRoom.watch(this);
    } catch (LinkageError absent) {
      // as it is told: the tables sweep themselves where they grow
    }
  }

  private void enter() {
    CleanerFactory.cleaner().register(new Object(), new Guarded(this));
  }

  @Override
  public void run() {
    try {
      sweep();
      enter();
    } catch (OutOfMemoryError e) {
      hasStopped.set(true);
    }
  }

  private void sweep() {
    Sweeper.stay();
    ShadowTable.renewWhereTaken();
    ShadowRoom.look(this);
    long now = System.nanoTime();
    if (now - last >= PERIOD_NANOS) {
      last = now;
      Sweeper.sweep();
    }
    shadowsGrew();
  }

  /**
   * A collector that promotes the registered object stops notifying the cleaner, just when the heap
   * grows fastest. The program's threads therefore check too.
   */
  @Override
  public void shadowsGrew() {
    ThreadState t = Threads.current();
    boolean outer = t.enterRuntime(); // The atomic variable must not order the program's threads.
    try {
      checkGrowth();
    } finally {
      t.inRuntime = outer;
    }
  }

  private void checkGrowth() {
    if (hasStopped.getAndSet(false)) {
      enter();
    }
    if (RunningTests.isAnyRunning()) {
      growth.checkDuringTest(ShadowRoom.created());
    } else if (RunningTests.haveStarted()) {
      growth.check(ShadowRoom.created());
    } else {
      growth.checkWithoutTests(ShadowRoom.created());
    }
  }

  /** Makes up for a collection that the previous test was spared. */
  void beforeTest() {
    growth.check(ShadowRoom.created());
  }

  @Override
  public long committed() {
    return Runtime.getRuntime().totalMemory();
  }

  @Override
  public long max() {
    return Runtime.getRuntime().maxMemory();
  }

  @Override
  public long used() {
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  @Override
  public boolean collect() {
    WeakReference<Object> held = new WeakReference<>(new Object());
    System.gc();
    return held.get() == null;
  }

  @Override
  public long nanos() {
    return System.nanoTime();
  }
}
