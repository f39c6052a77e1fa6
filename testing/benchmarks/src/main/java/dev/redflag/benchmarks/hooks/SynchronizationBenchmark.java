package dev.redflag.benchmarks.hooks;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** What each kind of synchronization costs without contention. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@State(Scope.Thread)
@NullMarked
public class SynchronizationBenchmark {
  private static final AtomicIntegerFieldUpdater<SynchronizationBenchmark> UPDATER =
      AtomicIntegerFieldUpdater.newUpdater(SynchronizationBenchmark.class, "updated");
  private static final VarHandle HANDLE = findHandle();

  private final AtomicInteger counter = new AtomicInteger();
  private final Object monitor = new Object();
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<String, String> map = new ConcurrentHashMap<>(Map.of("key", "value"));
  private final Queue<Object> queue = new LinkedBlockingQueue<>();
  private volatile int flag = 1;
  private int value;
  volatile int updated;
  volatile int handled;

  private static VarHandle findHandle() {
    try {
      return MethodHandles.lookup()
          .findVarHandle(SynchronizationBenchmark.class, "handled", int.class);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(e.getMessage(), e);
    }
  }

  /** Reads a volatile field. */
  @Benchmark
  public int volatileRead() {
    return flag;
  }

  /** Writes a volatile field. */
  @Benchmark
  public void volatileWrite() {
    flag = ++value;
  }

  /** Increments an atomic variable. */
  @Benchmark
  public int atomic() {
    return counter.incrementAndGet();
  }

  /** Increments a field through an updater. */
  @Benchmark
  public int fieldUpdater() {
    return UPDATER.incrementAndGet(this);
  }

  /** Increments a field through a {@code VarHandle}. */
  @Benchmark
  public int varHandle() {
    return (int) HANDLE.getAndAdd(this, 1);
  }

  /** Increments a field under a monitor. */
  @Benchmark
  public int monitor() {
    synchronized (monitor) {
      return ++value;
    }
  }

  /** Increments a field under a lock. */
  @Benchmark
  public int reentrantLock() {
    lock.lock();
    try {
      return ++value;
    } finally {
      lock.unlock();
    }
  }

  /** Looks up a key. */
  @Benchmark
  public @Nullable String concurrentMapGet() {
    return map.get("key");
  }

  /** Passes an element through a queue. */
  @Benchmark
  public @Nullable Object queueHandOver() {
    queue.offer(monitor);
    return queue.poll();
  }
}
