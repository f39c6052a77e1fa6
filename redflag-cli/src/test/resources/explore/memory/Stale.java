import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.StampedLock;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/**
 * Programs that pass in every order of their threads. The argument "fixed" repairs a broken one.
 */
class Stale {
  static void both(Runnable loader, Runnable main) throws InterruptedException {
    Thread thread = new Thread(loader, "loader");
    thread.start();
    main.run();
    thread.join();
  }

  static void check(boolean condition) {
    if (!condition) {
      throw new AssertionError();
    }
  }
}

class Config {
  static Config instance;
  static volatile Config safeInstance;
  int port;
  long timeout;

  Config load() {
    port = 8080;
    timeout = 30;
    return this;
  }

  static Config get() {
    if (instance == null) {
      synchronized (Config.class) {
        if (instance == null) {
          instance = new Config().load();
        }
      }
    }
    return instance;
  }

  static Config getSafely() {
    if (safeInstance == null) {
      synchronized (Config.class) {
        if (safeInstance == null) {
          safeInstance = new Config().load();
        }
      }
    }
    return safeInstance;
  }

  public static void main(String[] args) throws Exception {
    Runnable use =
        () -> {
          Config config = args.length > 0 ? getSafely() : get();
          Stale.check(config.timeout >= 0 && config.port == 8080);
        };
    Stale.both(use, use);
  }
}

class BehindFlag {
  final double[] data = new double[2];
  boolean ready;
  volatile boolean safelyReady;

  public static void main(String[] args) throws Exception {
    BehindFlag it = new BehindFlag();
    Stale.both(
        () -> {
          it.data[1] = 2.5;
          if (args.length > 0) it.safelyReady = true;
          else it.ready = true;
        },
        () -> Stale.check(!(args.length > 0 ? it.safelyReady : it.ready) || it.data[1] == 2.5));
  }
}

class StopFlag {
  static boolean stop;
  static volatile boolean stopSafely;

  static boolean isRunning() {
    return !stop;
  }

  static long next(long sum) {
    return 31 * sum + 1;
  }

  static long work(boolean fixed) {
    long sum = 0;
    if (fixed) {
      while (!stopSafely) sum = 31 * sum + 1;
      return sum;
    }
    while (isRunning()) sum = next(sum);
    return sum;
  }

  public static void main(String[] args) throws Exception {
    Stale.both(
        () -> work(args.length > 0),
        () -> {
          stop = true;
          stopSafely = true;
        });
  }
}

/** Racy or weakly ordered code that the memory model guarantees to work. */
class Benign {
  static final AtomicIntegerFieldUpdater<Benign> STATE =
      AtomicIntegerFieldUpdater.newUpdater(Benign.class, "state");

  static class Box {
    int value;

    Box(int value) {
      this.value = value;
    }
  }

  record Immutable(int size, Box[] boxes) {}

  final Map<String, Immutable> cache = new HashMap<>();
  volatile int state;
  int hash;
  int data;
  boolean done;
  Object published;

  int hash() {
    int h = hash;
    if (h == 0) {
      hash = h = 42;
    }
    return h;
  }

  void singleCheck() throws Exception {
    Runnable use = () -> Stale.check(hash() == 42 && hash() == 42);
    Stale.both(use, use);
  }

  void finalFieldsBehindAMap() throws Exception {
    Stale.both(
        () -> cache.put("a", new Immutable(1, new Box[] {new Box(7)})),
        () -> {
          Immutable seen = cache.get("a");
          Stale.check(seen == null || (seen.size == 1 && seen.boxes[0].value == 7));
        });
  }

  void finalFieldsOfTheJdk() throws Exception {
    Stale.both(
        () -> {
          published = Stream.of(7).map(Box::new).toList();
          Box captured = new Box(7);
          published = (IntSupplier) () -> captured.value;
          published = new AtomicReference<>(new Box(7));
        },
        () -> {
          Object seen = published;
          Stale.check(!(seen instanceof List<?> list) || ((Box) list.get(0)).value == 7);
          Stale.check(!(seen instanceof IntSupplier lambda) || lambda.getAsInt() == 7);
          Stale.check(!(seen instanceof AtomicReference<?> cell) || ((Box) cell.get()).value == 7);
        });
  }

  void sameValueFromTheJdk() throws Exception {
    int[] cells = new int[1];
    Stale.both(
        () -> cells[0] = 1,
        () -> {
          Arrays.fill(cells, 1);
          Stale.check(cells[0] == 1);
        });
  }

  void loopsOnWeakWrites() throws Exception {
    AtomicIntegerArray flags = new AtomicIntegerArray(2);
    Stale.both(
        () -> {
          flags.setOpaque(1, 1);
          data = 1;
          STATE.lazySet(this, 1);
        },
        () -> {
          while (flags.getOpaque(1) == 0) Thread.onSpinWait();
          while (state == 0) Thread.onSpinWait();
          Stale.check(data == 1);
        });
  }

  void optimisticRead() throws Exception {
    StampedLock lock = new StampedLock();
    Box box = new Box(0);
    Stale.both(
        () -> {
          long stamp = lock.writeLock();
          box.value = 1;
          hash = 1;
          lock.unlockWrite(stamp);
        },
        () -> {
          long stamp = lock.tryOptimisticRead();
          boolean equal = box.value == hash;
          Stale.check(!lock.validate(stamp) || equal);
        });
  }

  void behindASize() throws Exception {
    Map<String, String> map = new ConcurrentHashMap<>();
    Stale.both(
        () -> {
          hash = 1;
          map.put("a", "b");
        },
        () -> Stale.check(map.isEmpty() || hash == 1));
  }

  void loopWithAFence() throws Exception {
    Stale.both(
        () -> done = true,
        () -> {
          while (!done) VarHandle.acquireFence();
        });
  }

  void unparkAfterARelease() throws Exception {
    AtomicBoolean woken = new AtomicBoolean();
    Thread sleeper = Thread.currentThread();
    Stale.both(
        () -> {
          woken.lazySet(true);
          LockSupport.unpark(sleeper);
        },
        () -> {
          while (!woken.get()) LockSupport.park();
        });
  }

  public static void main(String[] args) throws Exception {
    new Benign().singleCheck();
    new Benign().finalFieldsBehindAMap();
    new Benign().finalFieldsOfTheJdk();
    new Benign().sameValueFromTheJdk();
    new Benign().optimisticRead();
    new Benign().behindASize();
    new Benign().unparkAfterARelease();
    new Benign().loopsOnWeakWrites();
    new Benign().loopWithAFence();
  }
}
