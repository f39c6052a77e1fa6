import java.io.*;
import java.lang.invoke.*;
import java.lang.ref.*;
import java.lang.reflect.*;
import java.nio.ByteBuffer;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import java.util.concurrent.locks.*;

/** Uses objects in many ways, drops them, and throws if one of them is not collected. */
public class Dropped {
  static final Map<String, WeakReference<Object>> DROPPED = new TreeMap<>();
  static final Set<String> KEPT = new TreeSet<>();
  static int[] numbers;

  public static class Box implements Runnable, Cloneable {
    public Object value;
    public volatile Object shared;

    public synchronized void run() {
      value = null;
    }

    public Box copy() throws CloneNotSupportedException {
      return (Box) clone();
    }
  }

  /** Each use has its own collection, because the next one may overwrite what keeps an object. */
  public static void main(String[] args) throws Throwable {
    monitors();
    fields();
    arrays();
    collections();
    failedCalls();
    reflection();
    synchronizers();
    threads();
    pools();
    races();
    loaders();
    if (!KEPT.isEmpty()) throw new AssertionError("still reachable: " + KEPT);
  }

  static <T> T watch(String name, T object) {
    DROPPED.put(name, new WeakReference<>(object));
    return object;
  }

  /** Another thread may still be on its way to the place where it waits. */
  static void collect() {
    for (int i = 0; i < 20 && !DROPPED.isEmpty(); i++) {
      System.gc();
      DROPPED.values().removeIf(reference -> reference.get() == null);
      if (!DROPPED.isEmpty()) LockSupport.parkNanos(i * 10_000_000L);
    }
    KEPT.addAll(DROPPED.keySet());
    DROPPED.clear();
  }

  /** The compiler keeps a monitor in a local of its own, which the next variable overwrites. */
  static void monitors() throws Exception {
    synchronized (watch("monitor", new Object())) {
    }
    Object overwritten = null;
    collect();
    watch("synchronized method", new Box()).run();
    collect();
    waitOn(watch("waited on", new Object()), watch("inner monitor", new Object()));
    collect();
  }

  static void waitOn(Object monitor, Object inner) throws Exception {
    synchronized (monitor) {
      monitor.notifyAll();
      monitor.wait(1);
      synchronized (inner) {
      }
    }
  }

  static void fields() throws Exception {
    watch("holder", new Box()).value = watch("value", new Object());
    watch("volatile holder", new Box()).shared = watch("volatile value", new Object());
    collect();
    watch("clone", watch("original", new Box()).copy());
    collect();
    new WeakReference<>(watch("referent", new Object()), watch("queue", new ReferenceQueue<>()));
    collect();
  }

  static void arrays() throws Exception {
    numbers = watch("array of a loop", new int[100]);
    for (int i = 0; i < 100; i++) numbers[i] = i;
    numbers = null;
    collect();
    System.arraycopy(watch("source", new int[9]), 0, watch("target", new int[9]), 0, 9);
    collect();
    Arrays.sort(watch("sorted", new Object[] {watch("sorted element", new String("a"))}));
    collect();
    watch("stream", new ByteArrayOutputStream()).write(watch("written", new byte[9]), 0, 9);
    collect();
    new BufferedInputStream(new ByteArrayInputStream(new byte[9])).read(watch("read", new byte[9]));
    collect();
    watch("buffer", ByteBuffer.wrap(watch("wrapped", new byte[9]))).putInt(1);
    collect();
  }

  static void collections() {
    List<Object> list = watch("list", new ArrayList<>());
    list.add(watch("element", new Object()));
    list.stream().map(Object::hashCode).count();
    list.sort(null);
    list.iterator().next();
    list = null;
    collect();
    Map<Object, Object> map = new HashMap<>();
    map.put(watch("key", new Object()), watch("mapped", new Object()));
    map.entrySet().iterator().next().getValue();
    map.clear();
    collect();
    map = Collections.synchronizedMap(watch("wrapped map", new TreeMap<>()));
    map.computeIfAbsent(watch("computed key", new String("k")), key -> 1);
    map = null;
    collect();
    watch("builder", new StringBuilder()).append(watch("appended", new StringBuffer("a")));
    collect();
    Map<Object, Object> weak = new WeakHashMap<>();
    weak.put(watch("weak key", new Object()), 1);
    collect();
  }

  static void failedCalls() {
    try {
      watch("failed list", new ArrayList<>()).add(1, watch("rejected", new Object()));
    } catch (IndexOutOfBoundsException e) {
      watch("exception", e);
      e = null;
      collect();
    }
    try {
      watch("failed bulk", new ArrayList<>(List.of(1))).removeIf(null);
    } catch (NullPointerException e) {
      collect();
    }
    try {
      watch("failed queue", new ArrayBlockingQueue<Object>(1, true, List.of(1)))
          .add(watch("extra", new Box()));
    } catch (IllegalStateException e) {
      collect();
    }
  }

  static void reflection() throws Throwable {
    Box.class.getMethod("run").invoke(watch("invoked", new Box()));
    collect();
    Box.class.getField("value").set(watch("reflected", new Box()), watch("set", new Object()));
    collect();
    MethodHandles.Lookup lookup = MethodHandles.lookup();
    VarHandle handle = lookup.findVarHandle(Box.class, "value", Object.class);
    handle.compareAndSet(watch("handled", new Box()), null, watch("swapped", new Object()));
    collect();
    lookup
        .findVirtual(List.class, "add", MethodType.methodType(boolean.class, Object.class))
        .invoke(watch("list of a handle", new ArrayList<>()), watch("handle argument", new Box()));
    collect();
  }

  static void synchronizers() throws Exception {
    Lock lock = watch("lock", new ReentrantLock());
    lock.lock();
    watch("condition", lock.newCondition()).awaitNanos(1);
    lock.unlock();
    lock = null;
    collect();
    StampedLock stamped = watch("stamped lock", new StampedLock());
    stamped.validate(stamped.tryOptimisticRead());
    stamped = null;
    collect();
    watch("atomic", new AtomicReference<>()).getAndSet(watch("atomic value", new Object()));
    collect();
    BlockingQueue<Object> queue = new LinkedBlockingQueue<>();
    queue.put(watch("queued", new Box()));
    queue.take();
    collect();
    Map<Object, Object> map = new ConcurrentHashMap<>();
    map.put(watch("shared key", new Object()), watch("shared value", new Object()));
    map.clear();
    collect();
    watch("bulk", new ConcurrentLinkedQueue<>(List.of(1, 2))).toArray();
    collect();
    watch("future", new CompletableFuture<>()).complete(watch("result", new Object()));
    collect();
    ThreadLocal<Object> local = new ThreadLocal<>();
    local.set(watch("thread-local", new Object()));
    local.remove();
    collect();
  }

  static void threads() throws Exception {
    Thread thread = watch("thread", new Thread(watch("its task", new Box())));
    thread.start();
    thread.interrupt();
    thread.join();
    thread = null;
    collect();
  }

  static void pools() throws Exception {
    ScheduledThreadPoolExecutor timers = new ScheduledThreadPoolExecutor(1);
    timers.setRemoveOnCancelPolicy(true);
    Future<?> timer = watch("timer", timers.schedule(new Box(), 1, TimeUnit.HOURS));
    timers.submit(watch("task", new Box())).get();
    Thread[] worker = new Thread[1];
    timers.submit(() -> worker[0] = Thread.currentThread()).get();
    while (worker[0].getState() != Thread.State.TIMED_WAITING) Thread.sleep(1);
    timer.cancel(false);
    timer = null;
    collect();
    timers.shutdown();
    ForkJoinPool pool = new ForkJoinPool(1);
    pool.submit(watch("forked", new Box())).get();
    collect();
    pool.shutdown();
  }

  /** The races are reported only if the detector's options ask for that. */
  static void races() throws Exception {
    if (Boolean.getBoolean("races")) {
      race(watch("raced", new Box()), watch("raced list", new ArrayList<>()));
      collect();
    }
  }

  static void race(Box box, List<Object> list) throws Exception {
    Runnable write =
        () -> {
          box.value = new Object();
          list.clear();
        };
    Thread other = new Thread(write);
    other.start();
    write.run();
    other.join();
  }

  public static class Plugin extends ArrayList<Object> implements Runnable {
    static volatile Object last;

    public void run() {
      synchronized (Plugin.class) {
        add(new Plugin[] {this});
        stream().count();
        last = new HashMap<>(Map.of(new Object(), this));
      }
    }
  }

  static void loaders() throws Exception {
    byte[] bytes;
    try (InputStream in = Dropped.class.getResourceAsStream("Dropped$Plugin.class")) {
      bytes = in.readAllBytes();
    }
    class Loader extends ClassLoader {
      Loader() {
        super(null);
      }

      Class<?> define() {
        return defineClass("Dropped$Plugin", bytes, 0, bytes.length);
      }
    }
    ((Runnable) watch("class loader", new Loader()).define().getConstructor().newInstance()).run();
    collect();
  }
}
