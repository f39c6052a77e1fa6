import java.security.MessageDigest;
import java.text.DecimalFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The main code of the samples. */
public class Shop {
  public @interface ThreadSafe {}

  public @interface Service {}

  public @interface RequestScoped {}

  @Service
  public @interface Facade {}

  /** Its lock orders any two threads that are not in step. */
  public static class Log {
    private static int lines;

    public static synchronized void line() {
      lines++;
    }
  }

  public static class Prices {
    static final DecimalFormat NET = new DecimalFormat("0");
    static final DecimalFormat GROSS = new DecimalFormat("0");

    public static String show(int price) {
      return format(NET, price) + format(GROSS, price);
    }

    private static String format(DecimalFormat format, int price) {
      return format.format(price);
    }
  }

  public static class Visits {
    static int count;

    public static void add() {
      Log.line();
      count++;
      Log.line();
    }
  }

  public static class Parser {
    static final Parser DEFAULT = new Parser();
    final Basket words = new Basket();
    int position;

    public void parse() {
      position++;
      words.add();
    }

    public static void parseDefault() {
      DEFAULT.parse();
    }
  }

  public static class Lazy {
    static Object inTest;
    static Object inSetUp;
    static Object checkedTwice;

    public static Object forTest() {
      Log.line();
      if (inTest == null) {
        Log.line();
        inTest = new Object();
      }
      Log.line();
      return inTest;
    }

    public static Object forSetUp() {
      if (inSetUp == null) {
        inSetUp = new Object();
      }
      return inSetUp;
    }

    public static Object withLock() {
      Log.line();
      if (checkedTwice == null) {
        synchronized (Lazy.class) {
          if (checkedTwice == null) {
            checkedTwice = new Object();
          }
        }
      }
      Log.line();
      return checkedTwice;
    }
  }

  @ThreadSafe
  public static class Catalog {
    final Map<Integer, String> titles = new HashMap<>();

    public String title(int id) {
      return titles.computeIfAbsent(id, n -> "book " + n);
    }
  }

  @Facade
  public static class Orders {
    int placed;

    public void place() {
      placed++;
    }
  }

  /** It hides the service from the test. */
  public record Counter(Orders orders) {
    public void sell() {
      orders.place();
    }
  }

  @Service
  public static class Reviews {
    final List<String> all = new ArrayList<>();

    public void post(String text) {
      all.add(text);
    }
  }

  public interface Stock {
    int left();
  }

  @Service
  public static class Checkout {
    final Stock stock;
    int lastSeen;

    public Checkout(Stock stock) {
      this.stock = stock;
    }

    public int check() {
      int left = stock.left();
      lastSeen = left;
      return left;
    }
  }

  /** Only a container makes it a singleton. */
  public static class Mailer {
    int sent;

    public void send() {
      sent++;
    }
  }

  public static class Signer {
    final MessageDigest digest;

    public Signer() throws Exception {
      digest = MessageDigest.getInstance("SHA-256");
    }

    public int sign() {
      return digest.digest(new byte[1]).length;
    }
  }

  /** It has no data race, but checks and then acts. */
  @Service
  public static class Seats {
    final Map<String, Object> tickets = new ConcurrentHashMap<>();

    public Object ticketFor(String seat) {
      if (!tickets.containsKey(seat)) {
        tickets.put(seat, new Object());
      }
      return tickets.get(seat);
    }
  }

  /** A list is in the map only while its callers wait. */
  @Service
  public static class Requests {
    final Map<String, List<String>> waiting = new ConcurrentHashMap<>();

    public void ask(Runnable pause) {
      List<String> callers = waiting.computeIfAbsent("price", key -> new ArrayList<>());
      pause.run();
      callers.add("caller");
      pause.run();
      waiting.remove("price");
    }
  }

  public static class Registry {
    static Object ofJupiter;
    static Object ofJunit4;
    static Object ofExcluded;
    static Object guarded;

    public static Object forJupiter() {
      return ofJupiter == null ? (ofJupiter = new Object()) : ofJupiter;
    }

    public static Object forJunit4() {
      return ofJunit4 == null ? (ofJunit4 = new Object()) : ofJunit4;
    }

    public static Object forExcluded() {
      return ofExcluded == null ? (ofExcluded = new Object()) : ofExcluded;
    }

    public static synchronized Object withLock() {
      return guarded == null ? (guarded = new Object()) : guarded;
    }
  }

  // The classes below are correct.

  @Service
  public static class Ledger {
    final List<String> lines = new ArrayList<>();

    public synchronized void book() {
      lines.add("line");
    }
  }

  public static class Clerk {
    Ledger ledger;

    public void work() {
      ledger.book();
    }
  }

  public static class Basket {
    public int items;

    public int add() {
      return ++items;
    }

    public int size() {
      return items;
    }
  }

  @Service
  @RequestScoped
  public static class Wizard {
    int step;

    public int next() {
      return ++step;
    }
  }

  @ThreadSafe
  public static class Till {
    final Basket basket;
    final List<String> receipts;
    int discount;

    public Till(Basket basket, List<String> receipts) {
      this.basket = basket;
      this.receipts = receipts;
    }

    public void setDiscount(int percent) {
      discount = percent;
    }

    public synchronized int sell() {
      return basket.add() - discount;
    }

    public void print() {
      receipts.add("receipt");
    }
  }

  public static class Settings {
    static boolean strict;
    static Basket sample;

    public static void strict(boolean value) {
      strict = value;
    }

    public static void setSample(Basket basket) {
      sample = basket;
    }

    public static int apply() {
      return strict ? sample.add() : 0;
    }
  }
}
