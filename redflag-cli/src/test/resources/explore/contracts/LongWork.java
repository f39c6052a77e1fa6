import java.io.BufferedReader;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Queue;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;

/** Long loops. Usage: {@code LongWork NAME...}. */
public class LongWork {
  static final int JOBS = 60_000;

  static class Job {
    Job below;
  }

  static Job top;
  static volatile int position;
  static volatile boolean done;
  static long attempts;

  public static void main(String[] args) throws Exception {
    for (String name : args) LongWork.class.getDeclaredMethod(name).invoke(null);
  }

  static void twice(Callable<Boolean> step) throws Exception {
    Callable<Void> loop =
        () -> {
          while (step.call()) {}
          return null;
        };
    FutureTask<Void> other = new FutureTask<>(loop);
    new Thread(other).start();
    loop.call();
    other.get();
  }

  static Job jobs() {
    Job first = null;
    for (int i = 0; i < JOBS; i++) {
      Job job = new Job();
      job.below = first;
      first = job;
    }
    return first;
  }

  static synchronized boolean pop() {
    Job job = top;
    if (job != null) top = job.below;
    return job != null;
  }

  static void linkedStack() throws Exception {
    top = jobs();
    twice(LongWork::pop);
  }

  static void lockFreeStack() throws Exception {
    AtomicReference<Job> stack = new AtomicReference<>(jobs());
    twice(
        () -> {
          Job job = stack.get();
          if (job != null) stack.compareAndSet(job, job.below);
          return job != null;
        });
  }

  /** Many threads spin for a lock, which each of them takes once. */
  static void spinnersEndInTurn() throws Exception {
    Semaphore lock = new Semaphore(0);
    CountDownLatch ended = new CountDownLatch(40);
    for (long i = ended.getCount(); i > 0; i--) {
      new Thread(
              () -> {
                while (!lock.tryAcquire()) {}
                for (int look = 0; look < 4; look++) Thread.yield();
                lock.release();
                ended.countDown();
              })
          .start();
    }
    lock.release();
    if (!ended.await(10, TimeUnit.SECONDS)) throw new AssertionError("timed out");
  }

  static void permits() throws Exception {
    Semaphore permits = new Semaphore(JOBS);
    twice(() -> permits.tryAcquire());
  }

  static void queue() throws Exception {
    Queue<String> queue = new ConcurrentLinkedQueue<>(Collections.nCopies(JOBS, "job"));
    twice(() -> queue.poll() != null);
  }

  static void lines() throws Exception {
    BufferedReader in = new BufferedReader(new StringReader("\n".repeat(JOBS)));
    twice(() -> !done && in.readLine() != null);
  }

  static void buffer() {
    ByteBuffer bytes = ByteBuffer.allocate(JOBS);
    while (!done && bytes.hasRemaining()) bytes.get();
  }

  static void table() {
    int[] next = java.util.stream.IntStream.rangeClosed(1, JOBS).toArray();
    while (position != JOBS) position = next[position];
  }

  static void fieldCounter() {
    while (!done && attempts < JOBS) attempts++;
  }

  static void atomicCounter() {
    AtomicInteger count = new AtomicInteger();
    while (count.get() < JOBS) count.incrementAndGet();
  }

  /** Only the schedules in which the other thread comes second have work to do. */
  static void sometimes() throws Exception {
    AtomicBoolean skips = new AtomicBoolean();
    Thread other = new Thread(() -> skips.set(true));
    other.start();
    if (!skips.get()) {
      while (position < 5 * JOBS) position = position + 2 - 1;
    }
    other.join();
  }

  /** Endless: nothing reads the number of attempts. */
  static void retries() {
    SynchronousQueue<String> handoff = new SynchronousQueue<>();
    while (!handoff.offer("job")) {
      attempts++;
      Thread.yield();
    }
  }

  /** Endless: the queue stays empty. */
  static void pollsNothing() {
    Queue<String> queue = new ConcurrentLinkedQueue<>();
    Semaphore mutex = new Semaphore(1);
    while (queue.poll() == null) {
      mutex.acquireUninterruptibly();
      mutex.release();
    }
  }

  /** Endless, but nothing distinguishes it from a long computation. */
  static void missesItsEnd() {
    while (position != 1) position = position + 4 - 2;
  }
}
