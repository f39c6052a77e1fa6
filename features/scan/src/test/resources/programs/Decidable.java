import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.locks.*;
import java.util.function.*;

/** Safe code that only looks racy, each beside the racy code that it resembles. */
public class Decidable {
  public static class Orders {
    static Map<String, Long> R = new LinkedHashMap<>(4, 1f, true); // candidate: collection-misuse
    private static final Map<String, Long> NAMES = new LinkedHashMap<>(4, 1f, false);
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private final LinkedHashMap<String, String> recent =
        new LinkedHashMap<String, String>(16, 0.75f, false) {
          @Override
          protected boolean removeEldestEntry(Map.Entry<String, String> eldest) {
            return size() > 9;
          }
        };

    public static Long rank(String medal) {
      return R.get(medal) + NAMES.get(medal);
    }

    public String find(String key) {
      lock.readLock().lock();
      try {
        return recent.get(key);
      } finally {
        lock.readLock().unlock();
      }
    }

    public void keep(String key, String value) {
      lock.writeLock().lock();
      try {
        recent.put(key, value);
      } finally {
        lock.writeLock().unlock();
      }
    }
  }

  public static final class Unit {
    private static final Map<String, Unit> BUILT_IN = new HashMap<>();
    private static final Map<String, Unit> ALIASES = new HashMap<>();
    private static final Map<String, Unit> CUSTOM = new ConcurrentHashMap<>();
    private static final List<String> SEEN = new ArrayList<>(); // candidate: collection-misuse
    private static final List<String> ASKED = new ArrayList<>(); // candidate: collection-misuse
    public static final Unit METRE = new Unit("m", true, "metre");

    private Unit(String symbol, boolean builtIn, String alias) {
      enter(symbol, builtIn);
      if (alias != null) {
        ALIASES.put(alias, this);
      }
    }

    private void enter(String symbol, boolean builtIn) {
      if (!builtIn) {
        CUSTOM.put(symbol, this);
        return;
      }
      BUILT_IN.put(symbol, this);
    }

    public static Unit unit(String symbol) {
      Unit known = BUILT_IN.getOrDefault(symbol, ALIASES.get(symbol));
      return known != null ? known : new Unit(symbol, false, null);
    }

    private static boolean check(String name, boolean remember, boolean count) {
      count |= name.isEmpty();
      if (count) {
        ASKED.add(name);
      }
      return remember && SEEN.add(name);
    }

    public static boolean isFree(String name) {
      return check(name, true, false);
    }
  }

  public static class Monitor {
    private static class Probe implements Runnable {
      private int misses;
      private int hits; // candidate: lost-update

      @Override
      public void run() {
        misses++;
        hits++;
      }

      public synchronized int misses() {
        return misses;
      }

      public synchronized int hits() {
        return hits;
      }
    }

    private final Probe probe = new Probe();

    public int hits() {
      return probe.hits();
    }

    public void start(ScheduledExecutorService timer) {
      timer.scheduleWithFixedDelay(probe, 0, 1, TimeUnit.SECONDS);
    }
  }

  public interface Step {
    void visit(int slot);
  }

  public static class Print implements Step {
    public void visit(int slot) {
      System.out.println(slot);
    }
  }

  public static class Warn implements Step {
    public void visit(int slot) {
      System.err.println(slot);
    }
  }

  public static class Ignore implements Step {
    public void visit(int slot) {}
  }

  public static class Slots {
    private final Object lock = new Object();
    private final int[] slots = new int[8];
    private int drained;

    private class Drain implements Step {
      public void visit(int slot) {
        drained += slot;
      }
    }

    public void each(Step step) {
      for (int slot : slots) {
        step.visit(slot);
      }
    }

    public void drain() {
      synchronized (lock) {
        each(new Drain());
      }
    }

    public void skip(int count) {
      synchronized (lock) {
        drained += count;
      }
    }

    public int drained() {
      synchronized (lock) {
        return drained;
      }
    }
  }

  public static class Words {
    private final List<String> kept = new ArrayList<>(); // candidate: collection-misuse
    private final List<String> heard = new ArrayList<>(); // candidate: collection-misuse
    private final List<String> sorted = new ArrayList<>();

    private class Keeper implements Consumer<String> {
      public void accept(String word) {
        kept.add(word);
      }
    }

    private class Listener implements Consumer<String> {
      public void accept(String word) {
        heard.add(word);
      }
    }

    private class Sorter implements Consumer<String> {
      public void accept(String word) {
        sorted.add(word);
      }
    }

    public void keepAll(List<String> words) {
      words.forEach(new Keeper());
    }

    public synchronized void sortAll(List<String> words) {
      words.forEach(new Sorter());
    }

    public synchronized void listen(List<Consumer<String>> listeners) {
      listeners.add(new Listener());
    }

    public synchronized void keep(String word) {
      kept.add(word);
      heard.add(word);
      sorted.add(word);
    }

    public synchronized int count() {
      return kept.size() + heard.size() + sorted.size();
    }
  }

  public static final class Modes {
    enum Kind {
      BUILT_IN,
      CUSTOM
    }

    private static final List<String> BY_KIND = new ArrayList<>();
    private static final List<String> BY_NUMBER = new ArrayList<>();
    private static final List<String> OWN = new ArrayList<>(); // candidate: collection-misuse

    static {
      enter("a", Kind.BUILT_IN, 2);
    }

    private static boolean enter(String name, Kind kind, int mode) {
      if (kind == Kind.BUILT_IN) {
        BY_KIND.add(name);
      } else {
        OWN.add(name);
      }
      if (mode == 2) {
        BY_NUMBER.add(name);
      }
      return BY_KIND.contains(name) || BY_NUMBER.contains(name);
    }

    public static boolean custom(String name) {
      return enter(name, Kind.CUSTOM, 9);
    }
  }

  public static class Sums {
    private int total;
    private int leaked; // candidate: lost-update
    private final IntConsumer sum = new Sum();
    private final IntConsumer leak = new Leak();

    private final class Sum implements IntConsumer {
      public void accept(int x) {
        total += x;
      }
    }

    private final class Leak implements IntConsumer {
      public void accept(int x) {
        leaked += x;
      }
    }

    public synchronized void add(int x) {
      sum.accept(x);
      leak.accept(x);
      total++;
      leaked++;
    }

    public synchronized int get() {
      return total + leaked;
    }

    public IntConsumer leak() {
      return leak;
    }
  }
}
