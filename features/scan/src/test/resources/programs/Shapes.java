import java.text.SimpleDateFormat;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Consumer;
import java.util.stream.Collectors;

public class Shapes {
  @interface Service {}

  @interface RequestScope {}

  @interface Bean {}

  @interface EventListener {}

  @interface GuardedBy {}

  public enum Stamp {
    DAY;
    private final SimpleDateFormat format = new SimpleDateFormat(); // candidate: collection-misuse

    public String print(Date date) {
      return format.format(date);
    }
  }

  public static class Single {
    private static final Single INSTANCE = new Single();
    private final Map<String, String> cache = new HashMap<>(); // candidate: collection-misuse

    public static Single getInstance() {
      return INSTANCE;
    }

    public String find(String key) {
      return cache.computeIfAbsent(key, String::trim);
    }
  }

  public static class Configuration {
    @Bean
    public Product product() {
      return new Product();
    }

    @Bean
    @RequestScope
    public Basket basket() {
      return new Basket();
    }

    @Bean
    public Consumer<String> orders(Totals totals) {
      return order -> totals.count();
    }
  }

  public static class Product {
    private int events; // candidate: lost-update

    @EventListener
    public void on(String event) {
      events++;
    }
  }

  @Service
  public static class Totals {
    private int orders; // candidate: lost-update

    public void count() {
      orders++;
    }
  }

  @Service
  @RequestScope
  public static class Cart {
    private int items;

    public void add() {
      items++;
    }
  }

  public static class Basket {
    private int items;

    public void add() {
      items++;
    }
  }

  static class State {
    final List<String> names; // candidate: collection-misuse

    State(List<String> names) {
      this.names = names;
    }
  }

  @Service
  public static class Desk {
    private final Map<String, Integer> hits =
        List.of("a").stream()
            .collect(Collectors.toMap(k -> k, k -> 0, (a, b) -> a, ConcurrentHashMap::new));
    private final State state = new State(new ArrayList<>());
    private final AtomicLong lastUse = new AtomicLong();
    private final Map<String, Long> idle = new HashMap<>(); // candidate: collection-misuse
    private javax.xml.parsers.DocumentBuilder parser; // candidate: collection-misuse
    private int errors; // candidate: lost-update
    private List<String> greeting;
    private Cart cart;
    private Basket basket;

    public void serve(String name, long now) throws Exception {
      hits.merge(name, 1, Integer::sum);
      state.names.add(name);
      cart.add();
      basket.add();
      parser.parse(name);
      idle.put(name, now - lastUse.getAndSet(now));
    }

    public void setGreeting(String text) {
      greeting = List.of(text);
    }

    public int ratio(int a, int b) {
      try {
        return a / b;
      } catch (ArithmeticException e) {
        return errors++;
      }
    }
  }

  public static class MenuAction {
    private static final SimpleDateFormat DAY = new SimpleDateFormat();

    public String perform(java.awt.event.ActionEvent event) {
      return DAY.format(event);
    }
  }

  public static class Declared {
    @GuardedBy private int count; // candidate: lost-update
    @GuardedBy private int inHelper;

    public void add() {
      count++;
    }

    @GuardedBy
    public void helper() {
      inHelper++;
    }
  }

  public static class Copies {
    private List<String> changed = new ArrayList<>(); // candidate: collection-misuse
    private List<String> copied = new ArrayList<>();

    public synchronized void tag(String name) {
      changed.add(name);
      copied = new ArrayList<>(copied);
      copied.add(name);
    }

    public boolean has(String name) {
      List<String> one;
      List<String> other;
      synchronized (this) {
        one = changed;
        other = copied;
      }
      return one.contains(name) || other.contains(name);
    }
  }

  public static class Cells {
    private static final class Cell extends StampedLock {
      int guarded;
      int unguarded; // candidate: lost-update

      void hit() {
        long stamp = writeLock();
        guarded++;
        unlockWrite(stamp);
        unguarded++;
      }
    }

    private static final Cell CELL = new Cell();

    public void visit() {
      CELL.hit();
    }
  }

  public static class OwnLock {
    private final List<String> seen = new LinkedList<>(); // candidate: collection-misuse

    public void remember(String word) {
      if (!seen.contains(word)) {
        synchronized (seen) {
          seen.add(word);
        }
      }
    }

    public void a() {}

    public void b() {}

    public void c() {}

    public void d() {}

    public void e() {}

    public void f() {}
  }

  public static class Shelves {
    private final Map<String, Map<Integer, String>> byRoom =
        new HashMap<>(); // candidate: collection-misuse

    public synchronized Map<Integer, String> of(String room) {
      Map<Integer, String> shelf = byRoom.get(room);
      if (shelf == null) {
        shelf = Collections.synchronizedMap(new TreeMap<>());
        byRoom.put(room, shelf);
      }
      return shelf;
    }
  }

  public static String stock(Shelves shelves) {
    Map<Integer, String> shelf = shelves.of("hall");
    shelf.put(1, "book");
    return shelf.values().iterator().next();
  }

  public static class Verbs {
    private final Map<String, Long> jobs = new HashMap<>(); // candidate: collection-misuse
    private final Set<String> credits = new HashSet<>(); // candidate: collection-misuse, last

    public synchronized void startJob(String id) {
      jobs.put(id, 1L);
      credits.add(id);
    }

    public Long since(String id) {
      return jobs.get(id);
    }

    public boolean useCredit(String id) {
      return credits.contains(id);
    }
  }

  public static class Helped {
    private final Set<String> names = new HashSet<>(); // candidate: collection-misuse, last

    public synchronized void add(String name) {
      if (!has(name)) {
        names.add(name);
      }
    }

    public boolean has(String name) {
      return names.contains(name);
    }
  }
}
