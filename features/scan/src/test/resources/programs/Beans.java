import java.util.*;
import java.util.concurrent.*;

public class Beans {
  @interface Service {}

  @interface RequestScope {}

  @interface PostConstruct {}

  @interface Scheduled {}

  @interface RacyByDesign {}

  public interface Numbers {
    int next();
  }

  @Service
  public static class Counter implements Numbers {
    private final Map<String, String> loaded = new HashMap<>();
    private int last; // candidate: lost-update
    private int underCallersLock;
    private String user; // candidate: unordered-access
    private String prefix;
    @RacyByDesign private int estimate;

    @PostConstruct
    void prepare() {
      fill("a");
    }

    public void fill(String key) {
      loaded.put(key, key);
    }

    public void setPrefix(String value) {
      prefix = value;
    }

    public void setUser(String value) {
      user = value;
    }

    public int next() {
      estimate++;
      return loaded.containsKey(prefix + user) ? 0 : ++last;
    }

    public void book() {
      underCallersLock++;
    }
  }

  @Service
  public static class Desk {
    private final Map<String, List<String>> lists =
        new ConcurrentHashMap<>(); // candidate: collection-misuse
    private final Map<String, List<String>> atomic = new ConcurrentHashMap<>();
    private Numbers numbers;
    private Counter counter;
    private int rounds;
    private long refreshed; // candidate: unordered-access

    public long serve(String name) {
      counter.setUser(name);
      return numbers.next() + refreshed;
    }

    public synchronized void book() {
      counter.book();
    }

    public void note(String key) {
      lists.computeIfAbsent(key, any -> new ArrayList<>()).add(key);
      atomic.computeIfAbsent(key, any -> new CopyOnWriteArrayList<>()).add(key);
    }

    @Scheduled
    public void tick() {
      rounds++;
      refreshed = System.nanoTime();
    }
  }

  @Service
  public static class Orders {
    private final Map<String, String> open; // candidate: collection-misuse
    private int issued; // candidate: lost-update

    public Orders() {
      this(new HashMap<>());
    }

    private Orders(Map<String, String> open) {
      this.open = open;
    }

    public void place(String id) {
      open.put(id, id);
    }

    public int issue() {
      return ++issued;
    }

    private Runnable continuation() {
      return new Runnable() {
        public void run() {
          issue();
        }
      };
    }

    public synchronized int issueTwo() {
      return issue() + issue();
    }
  }

  @Service
  public static class Tickets {
    private static int underOnlyInstance;

    public synchronized int next() {
      return ++underOnlyInstance;
    }
  }

  public interface Step {
    void setInput(String input);
  }

  public static class First implements Step {
    public void setInput(String input) {}
  }

  public static class Second implements Step {
    public void setInput(String input) {}
  }

  public static class Third implements Step {
    public void setInput(String input) {}
  }

  @Service
  public static class Fourth implements Step {
    private String input; // candidate: unordered-access

    public void setInput(String value) {
      input = value;
    }
  }

  public static void perform(Step step, String input) {
    step.setInput(input);
  }

  @Service
  @RequestScope
  public static class Wizard {
    private int step;

    public int advance() {
      return ++step;
    }
  }
}
