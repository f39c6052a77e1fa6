import java.security.MessageDigest;
import java.text.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.*;
import java.util.regex.*;

public class Statics {
  public static class Tools {
    static final NumberFormat MONEY = NumberFormat.getInstance(); // candidate: collection-misuse
    static final DateFormat[] FORMATS = {new SimpleDateFormat()}; // candidate: collection-misuse
    static final DateFormat IN_CALLBACK = new SimpleDateFormat(); // candidate: collection-misuse
    static final DateFormat LOCKED = new SimpleDateFormat();
    static final DateFormat CLONED = new SimpleDateFormat();
    static final ThreadLocal<DateFormat> OWN = ThreadLocal.withInitial(SimpleDateFormat::new);
    static final byte[] BUFFER = new byte[8]; // candidate: array-element
    static final byte[] EMPTY = {};
    static MessageDigest digest; // candidate: collection-misuse
    public static final Function<Date, String> SHOW = date -> IN_CALLBACK.format(date);

    static {
      LOCKED.setLenient(false);
    }

    public static Object money(List<Long> all) {
      return all.stream().map(MONEY::format).toList();
    }

    public static Date parse(String text) throws Exception {
      return FORMATS[0].parse(text);
    }

    public static String locked(Date date) {
      synchronized (LOCKED) {
        return LOCKED.format(date);
      }
    }

    public static String cloned(Date date) {
      return ((DateFormat) CLONED.clone()).format(date);
    }

    public static String own(Date date) {
      return OWN.get().format(date);
    }

    public static void copy(byte[] from) {
      fill(from, BUFFER);
      fill(from, EMPTY);
    }

    public static byte[] hash(byte[] data) {
      return digest.digest(data);
    }

    private static void fill(byte[] from, byte[] to) {
      System.arraycopy(from, 0, to, 0, to.length);
    }
  }

  public interface Cleaner {
    String clean(String text);
  }

  public static class Blanks implements Cleaner {
    private final Matcher matcher =
        Pattern.compile(" ").matcher(""); // candidate: collection-misuse

    public String clean(String text) {
      return matcher.reset(text).replaceAll("");
    }
  }

  public static class Page {
    private static final Cleaner CLEANER = new Blanks();
    private static final Map<String, Integer> TABLE = new HashMap<>();
    private static final Map<String, Integer> SAFE = new ConcurrentHashMap<>();
    private static final Map<String, Integer> CACHE = newCache(); // candidate: collection-misuse
    private static int created; // candidate: lost-update
    private static int printed; // candidate: lost-update
    private static List<String> names; // candidate: lazy-initialization
    private static boolean verbose;
    private static int arguments;

    static {
      define("a");
    }

    public Page() {
      created++;
    }

    public static void main(String[] given) {
      arguments = given.length;
    }

    public static void define(String key) {
      TABLE.put(key, 1);
    }

    public static void setVerbose(boolean on) {
      verbose = on;
    }

    public String title(String text) {
      return verbose ? CLEANER.clean(text) : "" + TABLE.get(text);
    }

    public int length(String key) {
      return SAFE.merge(key, 1, Integer::sum) + CACHE.merge(key, 1, Integer::sum);
    }

    public synchronized void print() {
      printed++;
    }

    public static List<String> names() {
      if (names == null) {
        names = List.of();
      }
      return names;
    }

    private static Map<String, Integer> newCache() {
      return new TreeMap<>();
    }
  }

  public static class Engine {
    private static final Tally EMPTY = new Tally();
    private static String home;
    private String log;

    public static void setHome(String path) {
      home = path;
    }

    public void readProperties(Properties given) {
      setHome(given.getProperty("home"));
    }

    public synchronized void reset() {
      log = null;
    }

    public synchronized void require() {
      initLog();
    }

    private void initLog() {
      log = home;
    }

    public String log() {
      EMPTY.add(0);
      return log;
    }
  }

  public static class Tally {
    private int sum; // candidate: lost-update, last

    public void add(int amount) {
      if (amount > 0) {
        sum += amount;
      }
    }
  }

  public static class Plugins {
    private static final List<String> NAMES =
        new ArrayList<>(); // candidate: collection-misuse, last
    private static String root; // candidate: unordered-access, last

    public static void addPlugin(String name) {
      NAMES.add(name);
    }

    public String open(Properties given) {
      initRoot(given);
      return root + NAMES.get(0);
    }

    private static void initRoot(Properties given) {
      root = given.getProperty("root");
    }
  }
}
