package programs;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Another thread changes a collection during a call with a callback. The first argument says what
 * orders the change, and the others name the calls; by default, all are made.
 */
public final class Callbacks {
  private static final List<String> LOG = new ArrayList<>();
  private static final ReentrantLock LOCK = new ReentrantLock();
  private static final AtomicInteger COUNTER = new AtomicInteger();
  private static final ExecutorService POOL = Executors.newSingleThreadExecutor();
  private static volatile boolean flag;

  /** What a callback does to let the change happen. */
  private static Runnable pause;

  private static String order;

  public static void main(String[] args) throws Exception {
    order = args[0];
    Map<String, Runnable> calls = new LinkedHashMap<>();
    calls.put("computeIfAbsent", Callbacks::computeIfAbsent);
    calls.put("compute", Callbacks::compute);
    calls.put("merge", Callbacks::merge);
    calls.put("forEach", Callbacks::forEach);
    calls.put("forEachOfSet", Callbacks::forEachOfSet);
    calls.put("forEachOfView", Callbacks::forEachOfView);
    calls.put("forEachRemaining", Callbacks::forEachRemaining);
    calls.put("removeIf", Callbacks::removeIf);
    calls.put("replaceAll", Callbacks::replaceAll);
    calls.put("replaceAllOfArray", Callbacks::replaceAllOfArray);
    calls.put("sort", Callbacks::sort);
    calls.put("sortStatic", Callbacks::sortStatic);
    calls.put("max", Callbacks::max);
    calls.put("stream", Callbacks::stream);
    calls.put("storedStream", Callbacks::storedStream);
    List<String> names = new ArrayList<>(calls.keySet());
    calls.put("element", Callbacks::element);
    calls.put("otherKey", Callbacks::otherKey);
    calls.put("sortedStream", Callbacks::sortedStream);
    for (String name : args.length > 1 ? Arrays.asList(args).subList(1, args.length) : names) {
      calls.get(name).run();
      System.out.println(name);
    }
    POOL.shutdown();
  }

  static void computeIfAbsent() {
    Map<String, Integer> map = new HashMap<>();
    during(() -> map.computeIfAbsent("a", key -> slowly(1)), () -> map.put("b", 2));
  }

  static void compute() {
    Map<String, Integer> map = new HashMap<>(Map.of("a", 1));
    during(() -> map.compute("a", (key, old) -> slowly(old + 1)), () -> map.put("a", 5));
  }

  static void merge() {
    Map<String, Integer> map = new TreeMap<>(Map.of("a", 1, "b", 2));
    during(() -> map.merge("a", 1, (old, one) -> slowly(old + one)), () -> map.remove("b"));
  }

  static void forEach() {
    List<Integer> list = numbers();
    during(() -> list.forEach(Callbacks::slowly), () -> list.add(4));
  }

  static void forEachOfSet() {
    Set<Integer> set = new HashSet<>(numbers());
    during(() -> set.forEach(Callbacks::slowly), () -> set.add(4));
  }

  static void forEachOfView() {
    Map<String, Integer> map = new HashMap<>(Map.of("a", 1));
    Map<String, Integer> view = Collections.unmodifiableMap(map);
    during(() -> view.values().forEach(Callbacks::slowly), () -> map.put("b", 2));
  }

  static void forEachRemaining() {
    List<Integer> list = numbers();
    during(() -> list.iterator().forEachRemaining(Callbacks::slowly), () -> list.add(4));
  }

  static void removeIf() {
    Deque<Integer> deque = new ArrayDeque<>(numbers());
    during(() -> deque.removeIf(n -> slowly(n) > 9), () -> deque.add(4));
  }

  static void replaceAll() {
    List<Integer> list = numbers();
    during(() -> list.replaceAll(Callbacks::slowly), () -> list.set(0, 4));
  }

  static void replaceAllOfArray() {
    List<Integer> list = Arrays.asList(3, 1, 2);
    during(() -> list.replaceAll(Callbacks::slowly), () -> list.set(0, 4));
  }

  static void sort() {
    List<Integer> list = numbers();
    during(() -> list.sort((a, b) -> slowly(a - b)), () -> list.add(4));
  }

  static void sortStatic() {
    List<Integer> list = numbers();
    during(() -> Collections.sort(list, (a, b) -> slowly(a - b)), () -> list.add(4));
  }

  static void max() {
    List<Integer> list = numbers();
    during(() -> Collections.max(list, (a, b) -> slowly(a - b)), () -> list.add(4));
  }

  static void stream() {
    List<Integer> list = numbers();
    during(() -> list.stream().map(Callbacks::slowly).toList(), () -> list.add(4));
  }

  static void storedStream() {
    Map<String, Integer> map = new HashMap<>(Map.of("a", 1));
    var values = map.values().stream();
    during(() -> values.forEach(Callbacks::slowly), () -> map.put("b", 2));
  }

  static void element() {
    List<Integer> list = numbers();
    during(() -> list.forEach(Callbacks::slowly), () -> list.set(0, 4));
  }

  static void otherKey() {
    Map<String, Integer> map = new HashMap<>(Map.of("a", 1, "b", 2));
    during(() -> map.compute("a", (key, old) -> slowly(old + 1)), () -> map.put("b", 5));
  }

  static void sortedStream() {
    List<Integer> list = numbers();
    during(() -> list.stream().sorted().forEach(Callbacks::slowly), () -> list.add(4));
  }

  private static List<Integer> numbers() {
    return new ArrayList<>(List.of(3, 1, 2));
  }

  private static int slowly(int result) {
    Runnable once = pause;
    pause = null;
    if (once != null) {
      once.run();
    }
    return result;
  }

  private static synchronized void log() {
    LOG.add("line");
  }

  private static void logWithLock() {
    LOCK.lock();
    LOCK.unlock();
  }

  private static void during(Runnable call, Runnable change) {
    switch (order) {
      case "start" -> unrelated(call, change, Callbacks::log, () -> {});
      case "monitor" -> unrelated(call, change, Callbacks::log, Callbacks::log);
      case "lock" -> unrelated(call, change, Callbacks::logWithLock, Callbacks::logWithLock);
      case "counter" -> unrelated(call, change, COUNTER::incrementAndGet, COUNTER::incrementAndGet);
      case "join" -> handOver(call, change, task -> join(start(task)));
      case "future" ->
          handOver(call, change, task -> CompletableFuture.runAsync(task, POOL).join());
      case "latch" -> handOver(call, change, Callbacks::awaitLatch);
      case "flag" -> handOver(call, change, Callbacks::awaitFlag);
      case "mailbox" -> mailbox(call, change);
      case "wait" -> handOver(call, change, Callbacks::awaitMonitor);
      case "condition" -> handOver(call, change, Callbacks::awaitCondition);
      default -> submitOnly(call, change);
    }
  }

  /** Both threads run {@code first} before the change, and {@code last} after it. */
  private static void unrelated(Runnable call, Runnable change, Runnable first, Runnable last) {
    AtomicBoolean inCallback = new AtomicBoolean();
    AtomicBoolean changed = new AtomicBoolean();
    Thread other =
        start(
            () -> {
              spin(inCallback);
              first.run();
              change.run();
              last.run();
              changed.setOpaque(true);
            });
    pause =
        () -> {
          first.run();
          inCallback.setOpaque(true);
          spin(changed);
          last.run();
        };
    tolerate(call);
    join(other);
  }

  /** The worker logs too, so that the callback may learn of the change from a lock first. */
  private static void handOver(Runnable call, Runnable change, Consumer<Runnable> runAndWait) {
    pause =
        () ->
            runAndWait.accept(
                () -> {
                  change.run();
                  log();
                });
    tolerate(call);
  }

  /** The other thread is running already, and only volatile variables connect the two. */
  private static void mailbox(Runnable call, Runnable change) {
    CompletableFuture<Runnable> request = new CompletableFuture<>();
    CompletableFuture<Runnable> done = new CompletableFuture<>();
    Thread other =
        start(
            () -> {
              request.join().run();
              done.complete(change);
            });
    pause =
        () -> {
          request.complete(change);
          done.join();
        };
    tolerate(call);
    join(other);
  }

  private static void submitOnly(Runnable call, Runnable change) {
    AtomicBoolean changed = new AtomicBoolean();
    pause =
        () -> {
          POOL.execute(
              () -> {
                change.run();
                changed.setOpaque(true);
              });
          spin(changed);
        };
    tolerate(call);
  }

  private static void awaitLatch(Runnable task) {
    CountDownLatch done = new CountDownLatch(1);
    runAndLog(task, done::countDown);
    uninterrupted(done::await);
  }

  private static void awaitFlag(Runnable task) {
    flag = false;
    runAndLog(task, () -> flag = true);
    while (!flag) {
      Thread.yield();
    }
  }

  private static void runAndLog(Runnable task, Runnable signal) {
    AtomicBoolean signalled = new AtomicBoolean();
    POOL.execute(
        () -> {
          task.run();
          signal.run();
          signalled.setOpaque(true);
        });
    spin(signalled);
    log();
  }

  private static void awaitMonitor(Runnable task) {
    boolean[] done = {false};
    synchronized (done) {
      POOL.execute(
          () -> {
            task.run();
            synchronized (done) {
              done[0] = true;
              done.notifyAll();
            }
          });
      while (!done[0]) {
        uninterrupted(done::wait);
      }
    }
  }

  private static void awaitCondition(Runnable task) {
    Condition finished = LOCK.newCondition();
    boolean[] done = {false};
    LOCK.lock();
    POOL.execute(
        () -> {
          task.run();
          LOCK.lock();
          done[0] = true;
          finished.signalAll();
          LOCK.unlock();
        });
    while (!done[0]) {
      finished.awaitUninterruptibly();
    }
    LOCK.unlock();
  }

  private static void tolerate(Runnable call) {
    try {
      call.run();
    } catch (ConcurrentModificationException expected) {
      // Most collections notice the change, whatever orders it.
    }
  }

  private static Thread start(Runnable task) {
    Thread thread = new Thread(task);
    thread.start();
    return thread;
  }

  private static void join(Thread thread) {
    uninterrupted(thread::join);
  }

  private static void spin(AtomicBoolean until) {
    while (!until.getOpaque()) {
      Thread.yield();
    }
  }

  private interface Wait {
    void run() throws InterruptedException;
  }

  private static void uninterrupted(Wait wait) {
    try {
      wait.run();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
