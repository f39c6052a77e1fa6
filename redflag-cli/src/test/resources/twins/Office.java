import java.security.MessageDigest;
import java.text.DecimalFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/** Main code whose names say little about what it does. */
public class Office {
  public @interface PostConstruct {}

  public @interface Scheduled {}

  public static class Post {
    static Post standard = new Post();

    static synchronized Post replace(Post post) {
      Post previous = standard;
      standard = post;
      return previous;
    }

    public static void send() {
      System.out.println("REAL mail");
    }

    public void deliver() {
      send();
    }
  }

  @Shop.Service
  public static class Accounts {
    final Map<String, String> tokens = new HashMap<>();
    final Map<String, Integer> rates = new HashMap<>();
    final Map<String, Visit> visits = new ConcurrentHashMap<>();
    List<String> names;
    int sweeps;
    int row;

    public void resetPassword(String user) {
      tokens.put(user, "");
    }

    @PostConstruct
    public void readRates() {
      rates.put("EUR", 1);
    }

    public void init() {
      names = List.of("ann");
    }

    @Scheduled
    public void sweep() {
      sweeps++;
    }

    public void visit(Runnable pause) {
      Visit visit = visits.computeIfAbsent("ann", user -> new Visit());
      pause.run();
      visit.pages++;
      pause.run();
      visits.remove("ann");
    }

    public int export() {
      row = 0;
      return nextRow();
    }

    private int nextRow() {
      return ++row;
    }
  }

  public static class Visit {
    int pages;
  }

  public static class Invoice {
    static final DecimalFormat DAYS = new DecimalFormat("0");
    String due;

    public void setDueDate(int day) {
      due = DAYS.format(day);
    }
  }

  @Shop.Service
  public record Guide(Shop.Wizard wizard) {
    public void next() {
      wizard.next();
    }
  }

  @Shop.Service
  public record Spool(List<String> queue) {
    public void add() {
      queue.add("mail");
    }
  }

  public static class Functions {
    static final Map<String, Hash> ALL = Map.of("hash", new Hash());
    static final Map<String, String> ALIASES = new HashMap<>();

    public static void register(String alias) {
      ALIASES.put(alias, "hash");
    }

    public static void hash() {
      ALL.get("hash").digest.digest();
    }
  }

  public static class Hash {
    final MessageDigest digest;

    Hash() {
      try {
        digest = MessageDigest.getInstance("SHA-256");
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }
  }

  /** Its own thread reads a plain list. */
  public static class Bell {
    static final List<String> ROOMS = new ArrayList<>();

    public static Thread ring(Semaphore stop) {
      Thread bell =
          new Thread(
              () -> {
                ROOMS.size();
                stop.acquireUninterruptibly();
              });
      bell.start();
      return bell;
    }

    public static void wire() {
      ROOMS.add("hall");
    }
  }

  /** It has no data race. */
  @Shop.Service
  public static class Rooms {
    static volatile long opened;
    final Set<String> taken = ConcurrentHashMap.newKeySet();
    final java.util.concurrent.atomic.AtomicBoolean busy =
        new java.util.concurrent.atomic.AtomicBoolean();
    volatile int tickets;
    volatile int guarded;

    public void claim() {
      while (taken.contains("blue")) {
        Thread.yield();
      }
      taken.add("blue");
      taken.remove("blue");
    }

    public void clean() {
      if (!busy.get() && busy.compareAndSet(false, true)) {
        busy.set(false);
      }
    }

    public int draw() {
      return ++tickets;
    }

    public static void open() {
      opened += 2;
    }

    public synchronized void drawWithLock() {
      guarded++;
    }

    public static void fill(Map<String, String> given) {
      if (!given.containsKey("a")) {
        given.put("a", "b");
      }
    }
  }

  @Shop.Service
  public static class Tickets {
    private int next;

    public void setNext(int first) {
      next = first;
    }

    public int next() {
      return next++;
    }
  }

  public static class Meter {
    int count;

    public synchronized void mark() {
      count++;
    }
  }
}
