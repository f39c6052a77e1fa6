import java.text.SimpleDateFormat;
import java.util.*;
import java.util.concurrent.ConcurrentHashMap;

public class Post {
  public @interface ThreadSafe {}

  public static class Stamps {
    private static final SimpleDateFormat DAY =
        new SimpleDateFormat("yyyy-MM-dd"); // candidate: collection-misuse
    private static final SimpleDateFormat HOUR = new SimpleDateFormat("HH");
    private static final Map<String, Integer> PRICES = new HashMap<>(Map.of("card", 70));
    private static boolean verbose;

    public static void setVerbose(boolean on) {
      verbose = on;
    }

    public static String day(Date date) {
      return verbose ? date.toString() : DAY.format(date);
    }

    public static synchronized String hour(Date date) {
      return HOUR.format(date);
    }

    public static int price(String kind) {
      return PRICES.get(kind);
    }
  }

  public static class Sorter {
    private final Map<String, String> bags = new HashMap<>(); // candidate: collection-misuse
    private int sorted;

    public synchronized void sort(String town) {
      bags.put(town, "bag");
      count();
    }

    private void count() {
      sorted++;
    }

    public synchronized Collection<String> bags() {
      return bags.values();
    }
  }

  @ThreadSafe
  public static class Counter {
    private final Map<String, Integer> seen = new ConcurrentHashMap<>();
    private int served; // candidate: lost-update

    public void serve(List<String> queue) {
      queue.forEach(name -> seen.put(name, ++served));
    }
  }

  public static class Lockers {
    private int free = 9; // candidate: unordered-access

    public synchronized void take() {
      free--;
    }

    public boolean isFull() {
      return free == 0;
    }
  }

  public static class Letter {
    private final StringBuilder text = new StringBuilder();

    public void write(String line) {
      text.append(line);
    }
  }
}
