import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.*;

/** Correct programs whose synchronization lies inside the JDK, where no rule describes it. */
class ThroughTheJdk {
  int result;

  void afterACount() throws Exception {
    ThreadPoolExecutor pool = (ThreadPoolExecutor) Executors.newFixedThreadPool(1);
    pool.execute(() -> result = 42);
    while (pool.getCompletedTaskCount() < 1) Thread.sleep(1);
    Stale.check(result == 42);
    pool.shutdown();
  }

  void behindAView(Predicate<Set<String>> isEmpty) throws Exception {
    Set<String> jobs = Collections.newSetFromMap(new ConcurrentHashMap<>());
    jobs.add("job");
    Stale.both(
        () -> {
          result = 42;
          jobs.remove("job");
        },
        () -> {
          while (!isEmpty.test(jobs)) Thread.yield();
          Stale.check(result == 42);
        });
  }

  void behindAnInheritedMethod() throws Exception {
    Map<String, String> jobs = new ConcurrentHashMap<>(Map.of("job", ""));
    Set<Map.Entry<String, String>> entries = jobs.entrySet();
    Map<String, String> view =
        new AbstractMap<>() {
          public Set<Map.Entry<String, String>> entrySet() {
            return entries;
          }
        };
    Stale.both(
        () -> {
          result = 42;
          jobs.remove("job");
        },
        () -> {
          while (!view.isEmpty()) Thread.yield();
          Stale.check(result == 42);
        });
  }

  static void throughASupertype(ToLongFunction<Number> read) throws Exception {
    AtomicLong count = new AtomicLong();
    Stale.both(
        () -> count.setOpaque(1),
        () -> {
          Thread.yield();
          Stale.check(read.applyAsLong(count) <= count.get());
        });
  }

  public static void main(String[] args) throws Exception {
    new ThroughTheJdk().afterACount();
    new ThroughTheJdk().behindAnInheritedMethod();
    new ThroughTheJdk().behindAView(Set::isEmpty);
    new ThroughTheJdk().behindAView(jobs -> new ArrayList<>(jobs).isEmpty());
    throughASupertype(gauge -> gauge.longValue());
    throughASupertype(Number::longValue);
    throughASupertype(gauge -> Long.parseLong("" + gauge));
  }
}

/** Calls on values and unsynchronized collections do not hide a missing volatile. */
class PastPlainCalls {
  int data;
  boolean ready;
  volatile boolean safelyReady;

  public static void main(String[] args) throws Exception {
    PastPlainCalls it = new PastPlainCalls();
    Stale.both(
        () -> {
          it.data = 1;
          if (args.length > 0) it.safelyReady = true;
          else it.ready = true;
        },
        () -> {
          if (args.length > 0 ? it.safelyReady : it.ready) {
            Map<String, PastPlainCalls> byName = new HashMap<>(Map.of("a" + args.length, it));
            for (PastPlainCalls seen : byName.values()) Stale.check(seen.data == 1);
          }
        });
  }
}

/** A call through an interface of the JDK does not hide a bug in the program's own queue. */
class ThroughOwnQueue extends AbstractQueue<String> {
  static int data;
  final boolean fixed;
  String slot;
  volatile String safeSlot;

  ThroughOwnQueue(boolean fixed) {
    this.fixed = fixed;
  }

  public boolean offer(String element) {
    if (fixed) safeSlot = element;
    else slot = element;
    return true;
  }

  public String peek() {
    return fixed ? safeSlot : slot;
  }

  public String poll() {
    throw new UnsupportedOperationException();
  }

  public Iterator<String> iterator() {
    throw new UnsupportedOperationException();
  }

  public int size() {
    return peek() == null ? 0 : 1;
  }

  public static void main(String[] args) throws Exception {
    Queue<String> queue = new ThroughOwnQueue(args.length > 0);
    Stale.both(
        () -> {
          data = 1;
          queue.add("ready");
        },
        () -> Stale.check(queue.peek() == null || data == 1));
  }
}
