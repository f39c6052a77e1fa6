import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.StructuredTaskScope;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** Correct, self-checking uses of the newest APIs. It needs the previews of JDK 25. */
public class NewestApis {
  static final ScopedValue<String> TENANT = ScopedValue.newInstance();

  static class Settings {
    int port;
    volatile String name;
  }

  static final class Monitor extends Settings {}

  static final class OwnLock extends ReentrantLock {}

  public static void main(String[] args) throws Exception {
    scopedValues();
    structuredConcurrency();
    stableValues();
    gatherers();
    System.out.println("all correct");
  }

  static void scopedValues() {
    ScopedValue.where(TENANT, "acme")
        .run(
            () -> {
              ScopedValue.where(TENANT, "globex").run(() -> check("globex", TENANT.get()));
              check("acme", TENANT.get());
            });
    check(false, TENANT.isBound());
  }

  /** Before each fork, the thread uses a kind of object whose fields Redflag has yet to look up. */
  static void structuredConcurrency() throws Exception {
    List<Runnable> firstUses =
        List.of(
            () -> {},
            () -> {
              Monitor monitor = new Monitor();
              synchronized (monitor) {
                monitor.port++;
              }
            },
            () -> new OwnLock().tryLock(),
            () -> new ConcurrentHashMap<>().put(new Settings(), new Object() {}),
            () -> java.nio.ByteBuffer.allocate(8).asIntBuffer().put(1),
            () -> new java.util.TreeMap<>(java.util.Map.of(1, 2)).keySet().iterator().next(),
            () ->
                AtomicReferenceFieldUpdater.newUpdater(Settings.class, String.class, "name")
                    .set(new Settings(), "first"));
    ScopedValue.where(TENANT, "acme")
        .call(
            () -> {
              for (Runnable firstUse : firstUses) {
                try (var scope = StructuredTaskScope.open()) {
                  firstUse.run();
                  var user = scope.fork(() -> TENANT.get());
                  var order = scope.fork(() -> TENANT.get());
                  scope.join();
                  check("acme acme", user.get() + " " + order.get());
                }
              }
              return null;
            });
  }

  /** The reader asks while the value is being computed, and so waits for it. */
  static void stableValues() throws InterruptedException {
    CountDownLatch computing = new CountDownLatch(1);
    Thread[] reader = new Thread[1];
    Supplier<Settings> current =
        StableValue.supplier(
            () -> {
              computing.countDown();
              while (reader[0].getState() != Thread.State.BLOCKED) {
                Thread.yield();
              }
              Settings settings = new Settings();
              settings.port = 8080;
              return settings;
            });
    int[] seen = new int[1];
    reader[0] =
        new Thread(
            () -> {
              try {
                computing.await();
              } catch (InterruptedException e) {
                throw new AssertionError(e);
              }
              seen[0] = current.get().port;
            });
    reader[0].start();
    check(8080, current.get().port);
    reader[0].join();
    check(8080, seen[0]);
  }

  static void gatherers() {
    List<int[]> cells = IntStream.range(0, 3).mapToObj(i -> new int[] {i}).toList();
    List<Integer> doubled =
        cells.stream()
            .gather(Gatherers.mapConcurrent(2, cell -> new int[] {cell[0] *= 2}))
            .map(cell -> cell[0])
            .toList();
    check(List.of(0, 2, 4), doubled);
    check(
        List.of(List.of(0, 2), List.of(4)),
        doubled.stream().gather(Gatherers.windowFixed(2)).toList());
  }

  static void check(Object expected, Object actual) {
    if (!expected.equals(actual)) {
      throw new AssertionError(actual + " instead of " + expected);
    }
  }
}
