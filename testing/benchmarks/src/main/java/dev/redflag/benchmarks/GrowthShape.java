package dev.redflag.benchmarks;

import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Programs whose work is linear in their size, and which make one of Redflag's structures grow. */
@NullMarked
public enum GrowthShape {
  /** One element is in many short-lived lists. */
  LISTENERS(30_000),
  /** One element is in many queues at once. */
  QUEUES(30_000),
  /** Many elements are in one queue at once. */
  BACKLOG(50_000),
  /** One value has many keys. */
  KEYS(50_000),
  /** Each element of an atomic array is a sync object. */
  CELLS(100_000),
  /** One future has many dependents. */
  FUTURES(30_000),
  /** A long schedule fails, and is described. */
  STORY(20_000);

  /** Starts the line with the milliseconds of the work. */
  public static final String RESULT = "growth ";

  private static final Runnable ELEMENT = Thread::onSpinWait;

  private final int size;

  GrowthShape(int size) {
    this.size = size;
  }

  /** Returns the smaller of the two sizes that are compared. */
  public int size() {
    return size;
  }

  /** Runs a shape at a size. The work is in a second thread, so that no access is skipped. */
  public static void main(String[] args) {
    GrowthShape shape = valueOf(args[0]);
    int size = Integer.parseInt(args[1]);
    long start = System.nanoTime();
    CompletableFuture.runAsync(() -> shape.run(size), work -> new Thread(work).start()).join();
    System.out.println(RESULT + (System.nanoTime() - start) / 1_000_000);
  }

  private void run(int count) {
    switch (this) {
      case LISTENERS ->
          repeat(
              count,
              i -> {
                List<Runnable> listeners = new CopyOnWriteArrayList<>();
                listeners.add(ELEMENT);
                listeners.forEach(Runnable::run);
              });
      case QUEUES -> {
        var queues = Stream.generate(ConcurrentLinkedQueue<Runnable>::new).limit(count).toList();
        queues.forEach(queue -> queue.add(ELEMENT));
        queues.forEach(queue -> queue.remove().run());
      }
      case BACKLOG -> {
        Queue<Object> queue = new ConcurrentLinkedQueue<>();
        repeat(count, i -> queue.add(new Object()));
        repeat(count, i -> queue.remove());
      }
      case KEYS -> {
        Map<Integer, Runnable> map = new ConcurrentHashMap<>();
        repeat(count, i -> map.put(i, ELEMENT));
        map.values().forEach(Runnable::run);
      }
      case CELLS -> repeat(count, new AtomicIntegerArray(count)::incrementAndGet);
      case FUTURES -> {
        CompletableFuture<String> source = new CompletableFuture<>();
        var dependents = Stream.generate(() -> source.thenRun(ELEMENT)).limit(count).toList();
        source.complete("done");
        dependents.forEach(CompletableFuture::join);
      }
      case STORY -> {
        AtomicInteger steps = new AtomicInteger();
        repeat(count, i -> steps.incrementAndGet());
        throw new IllegalStateException("the intended failure, after " + steps + " steps");
      }
    }
  }

  private static void repeat(int count, IntConsumer step) {
    for (int i = 0; i < count; i++) {
      step.accept(i);
    }
  }
}
